package barnabas.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule W2. */
class UsageHistoryTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final TopicIdPartition ORDERS = new TopicIdPartition(new Uuid(7, 1), 0);
    private static final Usage.Disk DISK = new Usage.Disk(1000, 400, 500);
    private static final long MINUTE_MS = 60_000;

    private final UsageHistory history = new UsageHistory();
    private MetadataImage image = Clusters.EMPTY.replay(new MetadataRecord.TopicCreated(
            ORDERS.topicId(), "orders", List.of(new PartitionImage(0, List.of(ONE, TWO))), Map.of()));
    private long nowMs;
    private BrokerId leader = ONE;
    private int epoch = 1;
    private long written = 1_000_000;

    private static UsageReport report(int epoch, long bytes, long written) {
        return new UsageReport(DISK, Map.of(ORDERS, new UsageReport.Led(epoch, bytes, 0, written, 2 * written, 0, 0)));
    }

    private void round(Map<BrokerId, UsageReport> reports) {
        nowMs += MINUTE_MS;
        history.add(reports, image, nowMs);
    }

    /** Consumers read twice what producers write. */
    private void minutes(int minutes, long bytesPerSecond) {
        for (int minute = 0; minute < minutes; minute++) {
            written += 60 * bytesPerSecond;
            round(Map.of(leader, report(epoch, 77, written)));
        }
    }

    private Usage.Partition orders() {
        return Objects.requireNonNull(history.usage().partitions().get(ORDERS));
    }

    private void assertRate(double bytesIn) {
        assertThat(orders().bytesIn()).isCloseTo(bytesIn, within(0.001));
        assertThat(orders().bytesOut()).isCloseTo(2 * bytesIn, within(0.001));
    }

    @Test
    void theRatesAreShownAtOnceAndPlannedWithAfterThirtyMinutes() {
        minutes(30, 100); // the first report only gives the counters to begin with
        assertThat(orders().bytes()).isEqualTo(77);
        assertRate(100);
        assertThat(orders().trustedBytesIn()).isZero();
        minutes(1, 100);
        assertThat(orders().trustedBytesIn()).isEqualTo(orders().bytesIn());
        assertRate(100);
    }

    @Test
    void aBurstIsSpreadOverThirtyMinutesAndThenForgotten() {
        minutes(40, 100);
        minutes(1, 3100);
        assertRate(200);
        minutes(60, 100);
        assertRate(100);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1L << 40})
    void theRatesSurviveANewLeaderWhateverItsCountersAre(long counted) {
        minutes(40, 100);
        leader = TWO;
        epoch++;
        written = counted;
        minutes(1, 100);
        assertRate(100);
        minutes(30, 100);
        assertRate(100);
    }

    @Test
    void leadersThatChangeOftenAddUpToThirtyMinutes() {
        for (int change = 0; change < 3; change++) {
            epoch++;
            minutes(11, 100);
        }
        assertRate(100);
    }

    @Test
    void countersThatBeginAnewInTheSameEpochGiveNoNegativeRate() {
        minutes(40, 100);
        written = 0;
        minutes(2, 100);
        assertRate(100);
    }

    @Test
    void aPartitionThatBeginsAnewWithALowerEpochIsFollowed() {
        minutes(1, 100);
        round(Map.of(ONE, report(0, 5, 0)));
        assertThat(orders().bytes()).isEqualTo(5);
    }

    @Test
    void missedRoundsChangeNeitherSizeNorRates() {
        minutes(40, 100);
        for (int minute = 0; minute < 45; minute++) {
            written += 60 * 100;
            round(Map.of());
        }
        assertThat(orders().bytes()).isEqualTo(77);
        assertRate(100);
        minutes(1, 100);
        assertRate(100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofTwoLeadersInOneRoundTheNewerCounts(boolean newerFirst) {
        Map<BrokerId, UsageReport> both = new LinkedHashMap<>();
        both.put(ONE, newerFirst ? report(5, 50, 0) : report(4, 40, 0));
        both.put(TWO, newerFirst ? report(4, 40, 0) : report(5, 50, 0));
        round(both);
        assertThat(orders().bytes()).isEqualTo(50);
    }

    @Test
    void aDeletedTopicIsForgottenEvenIfItIsStillReported() {
        minutes(1, 100);
        Usage before = history.usage();
        image = image.replay(new MetadataRecord.TopicDeleted(ORDERS.topicId()));
        minutes(1, 100);
        assertThat(history.usage().partitions()).isEmpty();
        assertThat(before.partitions()).containsOnlyKeys(ORDERS);
    }

    @Test
    void aDiskIsDroppedAfterThreeRoundsWithoutIt() {
        minutes(1, 100);
        round(Map.of());
        round(Map.of(ONE, new UsageReport(null, Map.of())));
        assertThat(history.usage().disks()).isEqualTo(Map.of(ONE, DISK));
        round(Map.of());
        assertThat(history.usage().disks()).isEmpty();
    }
}
