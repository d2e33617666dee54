package barnabas.queue;

import static barnabas.queue.QueueFixture.JOBS;
import static barnabas.queue.QueueFixture.say;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules Q24, Q40 and Q42. */
class FailedRecordsTest {
    private static final int RANGES_MAX = 2;

    private final QueueFixture queue = new QueueFixture(new QueueLimits(20, 5, 30, 4, 1024, 4096, RANGES_MAX));

    /** Takes the next record, and answers until it has ended. */
    private void end(long offset, Acknowledgement.Type type) {
        queue.set(settings -> settings.deliveries = 2);
        for (int left = type == Acknowledgement.Type.RELEASE ? 2 : 1; left > 0; left--) {
            queue.fetch("a", 1);
            queue.confirm("a", say(type, offset, offset));
        }
        queue.pass(5000);
        queue.commit();
    }

    private void fail(long offset) {
        end(offset, Acknowledgement.Type.RELEASE);
    }

    private void request(int max, boolean discards) {
        queue.run(() -> queue.deliveries.redeliver(-1, JOBS, new RedeliveryRequest.Failed(max, discards)));
        queue.commit();
    }

    private List<OffsetRange> failed() {
        return SavedRecords.of(queue.stored).failed();
    }

    @Test
    void withoutASettingTheSecondDeliveryComesAtOnceAndTheOthersTakeMoreThanAMinute() {
        queue.set(settings -> settings.backoffMs = -1);
        QueueSettings settings = queue.settings.build();

        assertThat(IntStream.rangeClosed(1, 6).mapToLong(settings::backoffAfterMs))
                .containsExactly(0L, 10_000L, 20_000L, 40_000L, 60_000L, 60_000L);
    }

    @Test
    void aFailedRecordOutlastsItsLeaderAndHoldsNothingUp() {
        queue.append(3);
        fail(0);
        fail(1);
        end(2, Acknowledgement.Type.REJECT);

        assertThat(failed()).containsExactly(new OffsetRange(0, 1));
        assertThat(queue.stored.startOffset()).isEqualTo(3);
        assertThat(queue.stored.unfinished()).isZero();
        assertThat(queue.dropped).map(QueueStep.Dropped::kept).containsExactly(true, true, false);

        queue.elect();
        request(10, false);

        assertThat(failed()).isEmpty();
        assertThat(SavedRecords.of(queue.stored).open())
                .containsExactly(new SavedRange(0, 1, SavedRange.State.AVAILABLE, 0, 0));
    }

    @Test
    void aRecordThatFailsAgainDoesNotKeepTheOthersWaiting() {
        queue.append(2);
        fail(0);
        fail(1);
        request(1, false);
        fail(0);

        request(1, false);

        assertThat(failed()).containsExactly(new OffsetRange(0, 0));
    }

    @Test
    void atTheLimitThePartitionWaitsUntilRecordsAreDiscarded() {
        queue.append(4);
        fail(0);
        end(1, Acknowledgement.Type.ACCEPT);
        fail(2);

        assertThat(queue.fetch("a", 1)).isEmpty();
        assertThat(queue.notices).singleElement().asString().contains("PARTITION_FULL", "2 ranges of failed records");

        request(1, true);

        assertThat(failed()).containsExactly(new OffsetRange(2, 2));
        assertThat(queue.fetch("a", 1)).startsWith("3");
    }

    @Test
    void retentionEndsFailedRecordsWithAnEvent() {
        queue.append(2);
        fail(0);
        fail(1);

        queue.logStart = 1;
        queue.fetch("a", 1);
        queue.commit();

        assertThat(failed()).containsExactly(new OffsetRange(1, 1));
        assertThat(queue.notices).singleElement().asString().contains("RECORDS_EXPIRED", "1 offsets below 1");
    }

    @Test
    void belowFeatureLevelSixNothingNewIsStored() {
        queue.set(settings -> settings.keepsFailed = false);
        queue.append(1);
        fail(0);

        assertThat(queue.stored.base().remaining()).isZero();
        assertThat(queue.dropped).map(QueueStep.Dropped::kept).containsExactly(false);
    }
}
