package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.journal.PartitionEvent.BatchAppended;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecentBatchesTest {
    private static final int MUCH = 1 << 20;

    private final FeedMemory memory = new FeedMemory(MUCH);
    private final RecentBatches recent = new RecentBatches(memory);

    /** A batch with one record. */
    private static BatchAppended at(long offset) {
        ByteBuffer created = RecordBatches.leaderChange(offset, 1, 0, 1, Set.of(1));
        ByteBuffer bytes = ByteBuffer.allocate(created.remaining()).put(created).flip();
        return new BatchAppended(bytes, BatchHeader.read(bytes, 0));
    }

    private static int size() {
        return at(0).batch().remaining();
    }

    private void keep(long from, long to) {
        for (long offset = from; offset < to; offset++) {
            recent.add(at(offset));
        }
    }

    private static ByteBuffer joined(BatchAppended... batches) {
        ByteBuffer all = ByteBuffer.allocate(batches.length * size());
        for (BatchAppended batch : batches) {
            all.put(batch.batch().duplicate());
        }
        return all.flip();
    }

    @Test
    void aFollowerGetsAllBatchesThatAreWritten() {
        keep(5, 9);

        assertThat(recent.read(5, MUCH, 8)).isEqualTo(joined(at(5), at(6), at(7)));
        assertThat(recent.read(7, MUCH, 8)).isEqualTo(joined(at(7)));
        assertThat(recent.read(8, MUCH, 8)).isNull();
    }

    @Test
    void severalBatchesStayWithinTheLimitButOneMayExceedIt() {
        keep(5, 9);

        assertThat(recent.read(5, 2 * size(), 9)).isEqualTo(joined(at(5), at(6)));
        assertThat(recent.read(5, 1, 9)).isEqualTo(joined(at(5)));
    }

    @Test
    void aFollowerThatLagsBehindNeedsTheLog() {
        keep(5, 9);
        recent.dropCommitted(7);

        assertThat(recent.read(6, MUCH, 9)).isNull();
        assertThat(recent.read(7, MUCH, 9)).isEqualTo(joined(at(7), at(8)));
    }

    @Test
    void memoryIsFreeAgainWhenTheBatchesAreCommittedOrTheLeaderEnds() {
        keep(5, 9);
        recent.dropCommitted(7);
        assertThat(memory.used()).isEqualTo(2L * size());

        recent.clear();
        assertThat(memory.used()).isZero();
    }

    @Test
    void withoutMemoryNothingIsKeptAndLaterBatchesAreKeptAgain() {
        RecentBatches small = new RecentBatches(new FeedMemory(2L * size()));
        small.add(at(5));
        small.add(at(6));
        small.add(at(7));
        assertThat(small.read(5, MUCH, 8)).isNull();

        small.add(at(8));
        assertThat(small.read(8, MUCH, 9)).isEqualTo(joined(at(8)));
    }

    @Test
    void aSmallPartOfALargeRequestDoesNotKeepTheRequestInMemory() {
        ByteBuffer request = ByteBuffer.allocate(100 * size());
        BatchAppended batch = at(5);
        request.put(7, batch.batch(), 0, size());
        recent.add(new BatchAppended(request.slice(7, size()), batch.header()));

        assertThat(memory.used()).isEqualTo(size());
        assertThat(recent.read(5, MUCH, 6)).isEqualTo(joined(batch));
    }
}
