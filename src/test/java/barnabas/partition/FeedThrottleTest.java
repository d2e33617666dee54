package barnabas.partition;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** The replication throttles of KIP-73. */
class FeedThrottleTest {
    private static final PartitionId ORDERS = new PartitionId("orders", 0, new Uuid(7, 7));
    private static final PartitionId BILLS = new PartitionId("bills", 0, new Uuid(8, 8));
    private static final BrokerId TWO = new BrokerId(2);
    private static final BrokerId THREE = new BrokerId(3);

    private final Map<BrokerId, Long> followers = new HashMap<>();
    private long leader = FeedThrottle.UNLIMITED;
    private final Map<PartitionId, Long> balancer = new HashMap<>();
    private final FeedThrottle throttle = new FeedThrottle(new FeedThrottle.Rates() {
        @Override
        public long leader(PartitionId partition) {
            return leader;
        }

        @Override
        public long follower(PartitionId partition, BrokerId to) {
            return followers.getOrDefault(to, FeedThrottle.UNLIMITED);
        }

        @Override
        public long balancer(PartitionId partition) {
            return balancer.getOrDefault(partition, FeedThrottle.UNLIMITED);
        }
    });

    @Test
    void withoutALimitNoFollowerIsThrottled() {
        assertThat(throttle.take(ORDERS, TWO, 1 << 20, 0)).isEqualTo(1 << 20);
        assertThat(throttle.take(ORDERS, TWO, 1 << 20, 0)).isEqualTo(1 << 20);
    }

    @Test
    void theLimitOfALeaderAppliesToAllItsFollowersTogether() {
        leader = 1000;
        assertThat(throttle.take(ORDERS, TWO, 700, 0)).isEqualTo(700);
        assertThat(throttle.take(ORDERS, THREE, 700, 0)).isEqualTo(300);
        assertThat(throttle.take(ORDERS, TWO, 700, 0)).isZero();
        assertThat(throttle.take(ORDERS, TWO, 700, 500)).isEqualTo(500);
    }

    @Test
    void theLimitOfAFollowerAppliesToThisFollowerOnly() {
        followers.put(TWO, 1000L);
        assertThat(throttle.take(ORDERS, TWO, 5000, 0)).isEqualTo(1000);
        assertThat(throttle.take(ORDERS, TWO, 5000, 0)).isZero();
        assertThat(throttle.take(ORDERS, THREE, 5000, 0)).isEqualTo(5000);
    }

    @Test
    void afterABatchThatIsLargerThanTheLimitTheNextOneWaitsLonger() {
        leader = 1000;
        int taken = throttle.take(ORDERS, TWO, 1 << 20, 0);
        throttle.sent(ORDERS, TWO, taken, 3000, 0);
        assertThat(throttle.take(ORDERS, TWO, 1 << 20, 1000)).isZero();
        assertThat(throttle.take(ORDERS, TWO, 1 << 20, 2000)).isZero();
        assertThat(throttle.take(ORDERS, TWO, 1 << 20, 2500)).isEqualTo(500);
    }

    @Test
    void bytesThatWereNotSentDoNotCount() {
        leader = 1000;
        int taken = throttle.take(ORDERS, TWO, 1000, 0);
        throttle.sent(ORDERS, TWO, taken, 0, 0);
        assertThat(throttle.take(ORDERS, TWO, 1000, 0)).isEqualTo(1000);
    }

    @Test
    void anIdleFollowerSavesUpAtMostOneSecond() {
        leader = 1000;
        throttle.take(ORDERS, TWO, 1000, 0);
        assertThat(throttle.take(ORDERS, TWO, 5000, 60_000)).isEqualTo(1000);
    }

    @Test
    void fractionsOfAByteAddUp() {
        leader = 10;
        assertThat(throttle.take(ORDERS, TWO, 10, 0)).isEqualTo(10);
        for (int ms = 1; ms < 100; ms++) {
            assertThat(throttle.take(ORDERS, TWO, 10, ms)).isZero();
        }
        assertThat(throttle.take(ORDERS, TWO, 10, 100)).isEqualTo(1);
    }

    @Test
    void bytesSentWithoutALimitDoNotCountForALaterLimit() {
        leader = 1000;
        throttle.take(ORDERS, TWO, 1000, 0);

        leader = FeedThrottle.UNLIMITED;
        int taken = throttle.take(ORDERS, TWO, 1 << 20, 0);
        throttle.sent(ORDERS, TWO, taken, 0, 0);
        leader = 1000;
        assertThat(throttle.take(ORDERS, TWO, 1000, 0)).as("nothing was saved").isZero();

        leader = FeedThrottle.UNLIMITED;
        throttle.take(ORDERS, TWO, 1 << 20, 0);
        leader = 1000;
        assertThat(throttle.take(ORDERS, TWO, 1000, 1000))
                .as("earlier bytes do not count")
                .isEqualTo(1000);
    }

    @Test
    void aLimitThatIsSetLaterAppliesFromThenOn() {
        leader = 1 << 30;
        throttle.take(ORDERS, TWO, 100, 0);
        followers.put(TWO, 1_000_000L);
        assertThat(throttle.take(ORDERS, TWO, 5_000_000, 10)).isEqualTo(1_000_000);
        assertThat(throttle.take(ORDERS, TWO, 5_000_000, 1010)).isEqualTo(1_000_000);
    }

    @Test
    void theBalancersLimitAppliesToAllItsMovesTogether() {
        balancer.put(ORDERS, 1000L);
        balancer.put(BILLS, 1000L);

        assertThat(throttle.take(ORDERS, TWO, 700, 0)).isEqualTo(700);
        throttle.sent(ORDERS, TWO, 700, 600, 0);
        assertThat(throttle.take(BILLS, THREE, 700, 0)).isEqualTo(400);
        assertThat(throttle.take(ORDERS, TWO, 700, 500)).isEqualTo(500);
    }

    @Test
    void theBalancersLimitAndKafkasAreCountedSeparatelyAndBothApply() {
        leader = 1000;
        balancer.put(ORDERS, 300L);

        assertThat(throttle.take(ORDERS, TWO, 5000, 0)).isEqualTo(300);
        assertThat(throttle.take(BILLS, TWO, 5000, 0)).isEqualTo(700);

        assertThat(throttle.take(BILLS, TWO, 900, 1000)).isEqualTo(900);
        assertThat(throttle.take(ORDERS, TWO, 5000, 1000)).isEqualTo(100);
    }

    @Test
    void aHighRateIsSavedUpFor40MillisecondsOnly() {
        balancer.put(ORDERS, 50_000_000L);

        assertThat(throttle.take(ORDERS, TWO, 50_000_000, 0)).isEqualTo(2_000_000);
        assertThat(throttle.take(ORDERS, TWO, 50_000_000, 20)).isEqualTo(1_000_000);
        assertThat(throttle.take(ORDERS, TWO, 50_000_000, 60_000)).isEqualTo(2_000_000);
    }
}
