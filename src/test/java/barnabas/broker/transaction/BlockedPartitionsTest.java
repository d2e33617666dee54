package barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.broker.transaction.BlockedPartitions.Blocked;
import barnabas.log.producer.ProducerStates.Active;
import barnabas.model.PartitionId;
import barnabas.partition.Replica.Snapshot;
import barnabas.transaction.EndRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Rule X43. A coordinator lets transactions be open for 20 minutes at most. */
class BlockedPartitionsTest {
    private static final PartitionId ORDERS = new PartitionId("orders", 0, new Uuid(1, 1));

    private final BlockedPartitions partitions = new BlockedPartitions(Duration.ofMinutes(20));

    private static Snapshot at(long lastStableOffset, long highWatermark) {
        return at(lastStableOffset, highWatermark, true);
    }

    private static Snapshot at(long lastStableOffset, long highWatermark, boolean leading) {
        return new Snapshot(7, leading, leading, highWatermark, 0, highWatermark, 0, highWatermark, lastStableOffset);
    }

    private List<Blocked> look(int minute, Snapshot orders) {
        return partitions.update(
                Map.of(ORDERS, orders), Duration.ofMinutes(minute).toMillis());
    }

    private static Active producer(long id, long transactionStart) {
        return new Active(id, (short) 3, 9, 0, transactionStart, -1, 80);
    }

    @Test
    void onlyLeadersWithUndecidedRecordsAreExamined() {
        assertThat(BlockedPartitions.isBehind(at(40, 41))).isTrue();
        assertThat(BlockedPartitions.isBehind(at(41, 41))).isFalse();
        assertThat(BlockedPartitions.isBehind(at(40, 41, false))).isFalse();
    }

    @Test
    void aPartitionIsBlockedWhenATransactionIsOpenForTooLong() {
        assertThat(look(0, at(40, 100))).isEmpty();
        assertThat(look(19, at(50, 200))).isEmpty();
        assertThat(look(20, at(99, 300))).containsExactly(new Blocked(ORDERS, 7, 100, 0));
    }

    @Test
    void aPartitionWhoseTransactionsEndIsNotBlocked() {
        look(0, at(40, 100));
        assertThat(look(20, at(100, 200)))
                .as("all early transactions have ended")
                .isEmpty();
        assertThat(look(39, at(150, 300))).isEmpty();
        assertThat(look(40, at(150, 300))).hasSize(1);
        partitions.update(Map.of(), 0);
        assertThat(look(41, at(150, 300)))
                .as("no transaction was open meanwhile")
                .isEmpty();
    }

    @Test
    void onlyTransactionsThatWereOpenFromTheBeginningAreSuspects() {
        Active first = producer(1, 40);
        Active second = producer(2, 99);
        assertThat(new Blocked(ORDERS, 7, 100, 0).suspects(List.of(first, second, producer(3, 100), producer(4, -1))))
                .containsExactly(first, second);
    }

    @Test
    void theMarkerHasTheEpochOfTheRecordsAndRequiresThatNothingHasChanged() {
        assertThat(new Blocked(ORDERS, 7, 100, 0).abortRequest(producer(1, 40)))
                .isEqualTo(new EndRequest(1, (short) 3, false, 0, false, EndRequest.UNKNOWN, 7, 80));
    }

    @Test
    void aHangingTransactionIsReportedOnce() {
        look(0, at(40, 100));
        assertThat(partitions.markReported(ORDERS, producer(1, 40))).isTrue();
        assertThat(partitions.markReported(ORDERS, producer(2, 50))).isTrue();
        look(5, at(40, 100));
        assertThat(partitions.markReported(ORDERS, producer(1, 40))).isFalse();
    }
}
