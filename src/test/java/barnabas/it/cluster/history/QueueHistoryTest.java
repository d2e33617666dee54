package barnabas.it.cluster.history;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.history.QueueHistory.Delivery;
import barnabas.it.cluster.history.QueueHistory.Job;
import barnabas.it.cluster.history.QueueHistory.Place;
import barnabas.it.cluster.history.QueueHistory.Rules;
import barnabas.it.cluster.history.QueueHistory.Times;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.junit.jupiter.api.Test;

class QueueHistoryTest {
    private static final int LIMIT = 3;
    private static final Rules PLAIN = new Rules(LIMIT, false, false, false);
    private static final Job FIRST = job(0, "a", 0);
    private static final Job SECOND = job(1, "a", 0);

    private QueueHistory history = new QueueHistory(new Rules(LIMIT, true, true, true));

    private static Job job(long offset, String key, long dueMs) {
        return new Job(new Place(0, offset), key, "v" + offset, dueMs);
    }

    /** Received at this time, acknowledged one later, and answered two later. */
    private void delivered(Job job, int count, AcknowledgeType type, boolean isConfirmed, long at) {
        history.delivered(new Delivery(job, count, at, type, isConfirmed, new Times(0, at, at, at + 1, at + 2)));
    }

    private void confirmed(Job job, AcknowledgeType type, long at) {
        delivered(job, 1, type, true, at);
    }

    private Set<Anomaly> anomalies(Job... log) {
        return history.check(List.of(log)).keySet();
    }

    @Test
    void releasesCrashesAndUnknownOutcomesAreNoAnomalies() {
        confirmed(FIRST, RELEASE, 10);
        delivered(FIRST, 2, null, false, 20);
        delivered(FIRST, 2, ACCEPT, false, 30);
        confirmed(FIRST, REJECT, 40);
        history.deadLetter(FIRST.place(), 2);
        delivered(SECOND, 1, ACCEPT, false, 50);
        assertThat(anomalies(FIRST, SECOND)).isEmpty();
    }

    @Test
    void aPausedLeaderMaySendARecordThatHasEndedMeanwhile() {
        confirmed(FIRST, ACCEPT, 10);
        confirmed(SECOND, ACCEPT, 20);
        delivered(FIRST, 1, ACCEPT, false, 30);
        assertThat(anomalies(FIRST, SECOND)).isEmpty();
    }

    @Test
    void twoConfirmedEndsAreFoundEvenAtTheSameTime() {
        confirmed(FIRST, ACCEPT, 10);
        confirmed(FIRST, ACCEPT, 10);
        assertThat(anomalies(FIRST)).containsExactly(Anomaly.DELIVERED_AFTER_END);
    }

    @Test
    void aConfirmedReleaseAfterTheEndIsFound() {
        confirmed(FIRST, ACCEPT, 10);
        confirmed(FIRST, RELEASE, 20);
        assertThat(anomalies(FIRST)).containsExactly(Anomaly.DELIVERED_AFTER_END);
    }

    @Test
    void aDeliveryToAConsumerThatJoinedAfterTheEndIsFound() {
        confirmed(FIRST, ACCEPT, 10);
        history.delivered(new Delivery(FIRST, 1, 30, null, false, new Times(20, 30, 30, 31, 32)));
        assertThat(anomalies(FIRST)).containsExactly(Anomaly.DELIVERED_AFTER_END);
    }

    @Test
    void aRecordThatWasNeverDeliveredOrOnlyReleasedIsLost() {
        assertThat(anomalies(FIRST)).containsExactly(Anomaly.LOST_JOB);
        confirmed(FIRST, RELEASE, 10);
        assertThat(anomalies(FIRST)).containsExactly(Anomaly.LOST_JOB);
    }

    @Test
    void anAcceptanceThatWasNotAppliedExcusesNoLoss() {
        delivered(FIRST, 1, ACCEPT, false, 10);
        confirmed(FIRST, RELEASE, 20);
        assertThat(anomalies(FIRST)).containsExactly(Anomaly.LOST_JOB);
    }

    @Test
    void rejectedAndExhaustedRecordsNeedADeadLetter() {
        confirmed(FIRST, REJECT, 10);
        delivered(SECOND, LIMIT, RELEASE, true, 20);
        assertThat(history.check(List.of(FIRST, SECOND)))
                .containsOnlyKeys(Anomaly.LOST_DEAD_LETTER)
                .allSatisfy((anomaly, examples) -> assertThat(examples).hasSize(2));
        history.deadLetter(FIRST.place(), 1);
        history.deadLetter(SECOND.place(), LIMIT);
        assertThat(anomalies(FIRST, SECOND)).isEmpty();
    }

    @Test
    void aDeadLetterOfARecordWithAttemptsLeftIsFound() {
        history.deadLetter(FIRST.place(), LIMIT - 1);
        assertThat(anomalies(FIRST)).contains(Anomaly.WRONG_DEAD_LETTER);
    }

    @Test
    void aDeadLetterOfAnAcceptedRecordIsFound() {
        confirmed(FIRST, ACCEPT, 10);
        history.deadLetter(FIRST.place(), LIMIT);
        assertThat(anomalies(FIRST)).containsExactly(Anomaly.WRONG_DEAD_LETTER);
    }

    @Test
    void twoRecordsOfAKeyThatAreLockedTogetherAreFound() {
        delivered(FIRST, 1, ACCEPT, false, 10);
        confirmed(SECOND, ACCEPT, 10);
        assertThat(anomalies(FIRST, SECOND)).containsExactly(Anomaly.KEY_OVERTAKEN);
    }

    @Test
    void anExhaustedRecordThatCameAgainAfterTheNextOfItsKeyIsFound() {
        confirmed(SECOND, ACCEPT, 10);
        delivered(FIRST, LIMIT, RELEASE, true, 20);
        history.deadLetter(FIRST.place(), LIMIT);
        assertThat(anomalies(FIRST, SECOND)).containsExactly(Anomaly.KEY_OVERTAKEN);
    }

    @Test
    void otherKeysAndDelayedRecordsMayBeOvertakenButHideNoOvertaking() {
        Job delayed = job(1, "a", 25);
        Job other = job(2, "b", 0);
        Job last = job(3, "a", 0);
        confirmed(last, ACCEPT, 10);
        confirmed(other, ACCEPT, 20);
        confirmed(FIRST, ACCEPT, 20);
        confirmed(delayed, ACCEPT, 30);
        assertThat(history.check(List.of(FIRST, delayed, other, last)).get(Anomaly.KEY_OVERTAKEN))
                .singleElement()
                .asString()
                .startsWith(FIRST.toString());
    }

    @Test
    void aDeliveryBeforeItsTimeIsFound() {
        Job delayed = job(0, "a", 11);
        confirmed(delayed, ACCEPT, 10);
        assertThat(anomalies(delayed)).containsExactly(Anomaly.EARLY_DELIVERY);
    }

    @Test
    void aDeliveredRecordThatIsNotInTheLogIsFound() {
        confirmed(new Job(FIRST.place(), "a", "truncated", 0), ACCEPT, 10);
        assertThat(anomalies(FIRST)).containsExactly(Anomaly.PHANTOM);
    }

    @Test
    void aGroupWithoutSettingsNeedsNoOrderNoDelayAndEventsInPlaceOfDeadLetters() {
        history = new QueueHistory(PLAIN);
        Job delayed = job(1, "a", 1000);
        confirmed(delayed, ACCEPT, 10);
        confirmed(FIRST, REJECT, 20);
        assertThat(anomalies(FIRST, delayed)).containsExactly(Anomaly.LOST_DEAD_LETTER);
        history.dropped(0, 0, 0);
        assertThat(anomalies(FIRST, delayed)).isEmpty();
    }

    @Test
    void aLateAcknowledgementOfAFinishedRecordMayBeConfirmedButALaterDeliveryIsFound() {
        history.delivered(new Delivery(FIRST, 1, 10, ACCEPT, true, new Times(0, 10, 10, 30, 31)));
        delivered(FIRST, 2, ACCEPT, true, 20);
        assertThat(anomalies(FIRST)).isEmpty();

        delivered(FIRST, 2, ACCEPT, true, 40);
        assertThat(anomalies(FIRST)).containsExactly(Anomaly.DELIVERED_AFTER_END);
    }

    @Test
    void aLastDeliveryBesideAnotherRecordIsFound() {
        Job other = job(1, "b", 0);
        delivered(FIRST, LIMIT, ACCEPT, true, 10);
        confirmed(other, ACCEPT, 10);

        assertThat(anomalies(FIRST, other)).containsExactly(Anomaly.LAST_DELIVERY_NOT_ALONE);
    }
}
