package barnabas.queue;

import static barnabas.queue.Acknowledgement.Type.ACCEPT;
import static barnabas.queue.Acknowledgement.Type.REJECT;
import static barnabas.queue.Acknowledgement.Type.RELEASE;
import static barnabas.queue.QueueFixture.JOBS;
import static barnabas.queue.QueueFixture.say;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.Test;

/** Order per key, back-off, delays, dead records and bounds (rules Q22 to Q33). */
class OrderAndTimeTest {
    private final QueueFixture queue = new QueueFixture(new QueueLimits(20, 5, 30, 4, 1024, 4096, 10));

    @Test
    void theNextRecordOfAKeyComesWhenTheEndOfThePreviousOneIsSaved() {
        queue.set(settings -> settings.order = true);
        queue.appendKeys(7, 7, 8, Span.NO_KEY, Span.NO_KEY);
        assertThat(queue.fetch("a", 10)).isEqualTo("0#1 2-4#1");
        queue.acknowledge("a", say(ACCEPT, 0, 0));
        long waiting = queue.beginFetch("b", 10);
        assertThat(queue.response(waiting)).isNull();

        queue.commit();
        assertThat(queue.delivered(waiting)).isEqualTo("1#1");
    }

    @Test
    void theNextLeaderReadsTheKeysBeforeItLocks() {
        queue.set(settings -> settings.order = true);
        queue.appendKeys(7, 7, 8, 8);
        queue.fetch("a", 10);
        queue.confirm("a", say(ACCEPT, 2, 2));
        queue.elect();

        assertThat(queue.fetch("b", 10)).isEqualTo("0#1 3#1");
    }

    @Test
    void theBackOffDoublesUpToItsMaximumAndSurvivesTheLeader() {
        queue.set(settings -> settings.backoffMs = 1000);
        queue.append(1);
        queue.fetch("a", 1);
        for (long waitMs : new long[] {1000, 2000, 4000, 4000}) {
            queue.confirm("a", say(RELEASE, 0, 0));
            queue.elect();
            long ticket = queue.beginFetch("a", 1);
            queue.pass(waitMs - 1);
            assertThat(queue.response(ticket)).isNull();
            queue.pass(1);
            assertThat(queue.delivered(ticket)).startsWith("0#");
        }
    }

    @Test
    void delayedRecordsComeByTheirTimesAlsoFromTheNextLeader() {
        queue.set(settings -> settings.delayHeaders = true);
        queue.appendDelayed(3000, 1000, 2000);
        queue.append(1);
        assertThat(queue.fetch("a", 10)).isEqualTo("3#1");
        queue.pass(1000);
        assertThat(queue.fetch("a", 10)).isEqualTo("1#1");
        queue.confirm("a", say(ACCEPT, 1, 1), say(ACCEPT, 3, 3));
        queue.elect();
        long ticket = queue.beginFetch("a", 10);
        queue.pass(999);
        assertThat(queue.response(ticket)).isNull();
        queue.pass(1);

        assertThat(queue.delivered(ticket)).isEqualTo("2#1");
        assertThat(queue.records().delayed()).isOne();
    }

    @Test
    void aDoubtedClockReleasesNoDelayedRecordButSwitchingOffDoes() {
        queue.set(settings -> settings.delayHeaders = true);
        queue.appendDelayed(100);
        queue.trustsClock = false;
        queue.pass(1000);
        assertThat(queue.fetch("a", 1)).isEmpty();

        queue.set(settings -> settings.delayHeaders = false);
        assertThat(queue.fetch("a", 1)).isEqualTo("0#1");
    }

    @Test
    void aGroupsDelayHoldsBackEachBatch() {
        queue.set(settings -> settings.delayMs = 1500);
        queue.append(2);
        queue.pass(1000);
        queue.append(2);
        long ticket = queue.beginFetch("a", 10);
        queue.pass(499);
        assertThat(queue.response(ticket)).isNull();

        queue.pass(1);
        assertThat(queue.delivered(ticket)).isEqualTo("0-1#1");
    }

    @Test
    void aHeaderIsDecimalTextAndAnAbsoluteTimeWins() {
        assertThat(dueMs("at", "500", "after", "7")).isEqualTo(500);
        assertThat(dueMs("at", "soon", "after", " 7\r\n")).isEqualTo(107);
        assertThat(dueMs("later", "7")).isEqualTo(Span.NO_TIME);
        assertThat(Stream.of("", "-1", "1.5", "1e3", "9".repeat(19), "٣"))
                .allSatisfy(text -> assertThat(dueMs("after", text)).isEqualTo(RecordFacts.BAD_TIME));
    }

    private static long dueMs(String... namesAndValues) {
        List<Header> headers = new ArrayList<>();
        for (int at = 0; at < namesAndValues.length; at += 2) {
            headers.add(new RecordHeader(
                    "barnabas.deliver." + namesAndValues[at], namesAndValues[at + 1].getBytes(StandardCharsets.UTF_8)));
        }
        return RecordFacts.dueMs(100, headers);
    }

    @Test
    void aRecordIsSavedAsDeadAndStaysSoUntilItsLetterIsWritten() {
        queue.set(settings -> settings.deadLetters = "dlq.jobs");
        queue.append(1);
        queue.fetch("a", 1);
        queue.acknowledge("a", say(REJECT, 0, 0));
        assertThat(queue.letters).isEmpty();
        queue.commit();
        queue.run(() -> queue.deliveries.onLettersWritten(queue.letters.remove(0), 0, "the topic is missing"));
        assertThat(queue.notices).extracting(QueueStep.Notice::cause).containsExactly("the topic is missing");
        queue.elect();
        assertThat(queue.fetch("a", 1)).isEmpty();

        QueueStep.Letters again = queue.letters.remove(0);
        assertThat(again.records()).containsExactly(new DeadRecord(0, 1, DeadCause.REJECTED));
        queue.run(() -> queue.deliveries.onLettersWritten(again, 1, null));
        queue.commit();
        assertThat(queue.stored.unfinished()).isZero();
    }

    @Test
    void aRecordThatIsSentBackHasNoAttempts() {
        queue.append(2);
        queue.fetch("a", 2);
        queue.confirm("a", say(RELEASE, 0, 0));
        queue.fetch("a", 1);
        queue.confirm("a", say(REJECT, 0, 0));
        queue.run(() -> queue.deliveries.redeliver(-1, JOBS, new RedeliveryRequest.Offsets(List.of(0L, 1L))));

        assertThat(queue.fetch("b", 2)).isEqualTo("0#1");
    }

    @Test
    void theCursorWaitsAtTheLimitOfOpenRecordsAndSaysSoOnce() {
        queue.set(settings -> settings.backoffMs = 60_000);
        queue.append(100);
        assertThat(queue.fetch("a", 100)).isEqualTo("0-19#1");
        queue.confirm("a", say(RELEASE, 0, 19));

        assertThat(queue.fetch("a", 100)).isEmpty();
        assertThat(queue.notices)
                .extracting(QueueStep.Notice::kind)
                .containsExactly(QueueStep.Notice.Kind.PARTITION_FULL);
    }

    @Test
    void theCursorWaitsAtTheLimitOfDelayedRecords() {
        queue.set(settings -> settings.delayHeaders = true);
        queue.appendDelayed(LongStream.range(1000, 1040).toArray());

        assertThat(queue.fetch("a", 100)).isEmpty();
        assertThat(queue.records().cursor()).isEqualTo(30);
    }

    @Test
    void withoutMemoryAGroupStillGetsAFewRecords() {
        queue.memoryMax = 0;
        queue.append(100);

        assertThat(queue.fetch("a", 100)).isEqualTo("0-4#1");
    }
}
