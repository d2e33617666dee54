package barnabas.client;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.client.consume.Chunk;
import barnabas.client.net.ManualLoop;
import barnabas.records.RecordCursor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class OwnedPartitionTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final PartitionFeed feed = new PartitionFeed(
            ORDERS, new Inbox<>(), new SourceCommits(new ManualLoop(), "g", null), new PartitionLease(), 20);

    private static Chunk chunk(long from, long lastTimestamp) {
        return new Chunk(ORDERS, new RecordCursor(ByteBuffer.allocate(0), from, List.of(), true), 1, 30, lastTimestamp);
    }

    /** The offsets 4 to 9 are fetched, and 4 to 7 are emitted. */
    private OwnedPartition halfRead(boolean committable) {
        OwnedPartition partition = new OwnedPartition(feed, committable);
        partition.onLocated(4);
        partition.onFetched(chunk(4, 60_000), 10);
        feed.claim(7);
        return partition;
    }

    @Test
    void aCommittablePartitionResumesAfterItsLastCommitOrWhereItBegan() {
        OwnedPartition partition = halfRead(true);
        assertThat(partition.resumesAt()).isEqualTo(4);
        partition.onCommitted(6);
        assertThat(partition.resumesAt()).isEqualTo(6);
    }

    @Test
    void aPlainPartitionResumesAfterItsLastEmittedRecordAndWaitsForNothing() {
        OwnedPartition partition = halfRead(false);
        assertThat(partition.resumesAt()).isEqualTo(8);
        assertThat(partition.isSettled()).isTrue();
    }

    @Test
    void aPartitionIsSettledWhenAllEmittedRecordsAreCommitted() {
        OwnedPartition partition = halfRead(true);
        partition.onCommitted(7);
        assertThat(partition.isSettled()).isFalse();
        partition.onCommitted(8);
        assertThat(partition.isSettled()).isTrue();
    }

    @Test
    void aClosedLeaseAwaitsOnlyWhatATransactionHasAccepted() {
        OwnedPartition partition = halfRead(true);
        feed.lease().accept(6);
        partition.closeLease();
        assertThat(partition.isSettled()).isFalse();
        partition.onCommitted(6);
        assertThat(partition.isSettled()).isTrue();
    }

    @Test
    void theEndIsReachedWhenTheChunkThatCrossesItIsRead() {
        OwnedPartition partition = halfRead(false);
        partition.onChunkFinished();
        assertThat(partition.isReadToItsEnd()).isFalse();
        partition.onFetched(chunk(10, 0), 25);
        assertThat(partition.isReadToItsEnd()).isFalse();
        partition.onChunkFinished();
        assertThat(partition.isReadToItsEnd()).isTrue();
    }

    @Test
    void theLagIncludesRecordsThatAreFetchedButNotEmitted() {
        assertThat(halfRead(false).lag()).isEqualTo(22);
    }

    @Test
    void aResetIsTooFarIfItExceedsOneOfTheThresholds() {
        OwnedPartition partition = halfRead(false);
        var limits = OffsetResetProtectionSettings.Disabled()
                .withOffsetThreshold(5)
                .withTimeThreshold(Duration.ofSeconds(10));

        assertThat(partition.isResetTooFar(chunk(0, 0), limits))
                .as("switched off")
                .isFalse();
        limits = limits.withEnable(true);
        assertThat(partition.isResetTooFar(chunk(5, 50_000), limits)).isFalse();
        assertThat(partition.isResetTooFar(chunk(4, 50_000), limits)).isTrue();
        assertThat(partition.isResetTooFar(chunk(5, 49_999), limits)).isTrue();
        assertThat(partition.isResetTooFar(chunk(10, 0), limits))
                .as("old records, but no reset")
                .isFalse();
    }
}
