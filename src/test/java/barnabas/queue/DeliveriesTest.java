package barnabas.queue;

import static barnabas.queue.Acknowledgement.Type.ACCEPT;
import static barnabas.queue.Acknowledgement.Type.RELEASE;
import static barnabas.queue.Acknowledgement.Type.RENEW;
import static barnabas.queue.QueueFixture.JOBS;
import static barnabas.queue.QueueFixture.say;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.LastDeliveryHint;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Sessions, locks and saves (rules Q2 to Q4 and Q11 to Q21). */
class DeliveriesTest {
    private static final ShareRequest.Fetch FETCH =
            new ShareRequest.Fetch(List.of(JOBS), List.of(), 10, 1000, 500, true, LastDeliveryHint.NONE);

    private final QueueFixture queue = new QueueFixture(QueueLimits.DEFAULT);

    @Test
    void waitingFetchesGetRecordsInTheOrderOfTheirArrival() {
        long first = queue.beginFetch("a", 2);
        long second = queue.beginFetch("b", 2);
        long third = queue.beginFetch("c", 2);
        queue.append(3);

        assertThat(queue.delivered(first)).isEqualTo("0-1#1");
        assertThat(queue.delivered(second)).isEqualTo("2#1");
        assertThat(queue.response(third)).isNull();
    }

    @Test
    void aFetchGetsTheRestOfItsBatchUpToItsFairPartOfTheLocks() {
        queue.set(settings -> settings.locks = 100);
        queue.fetch("idle", 1);
        queue.append(15);
        queue.append(80);

        assertThat(queue.delivered(queue.send("a", FETCH))).isEqualTo("0-14#1");
        assertThat(queue.delivered(queue.send("a", FETCH))).isEqualTo("15-64#1");
    }

    @Test
    void aSlowRecordHoldsOneLockAndNoOtherRecord() {
        queue.set(settings -> settings.locks = 100);
        queue.append(1000);
        queue.fetch("slow", 1);
        for (int first = 1; first < 1000 - 50; first += 50) {
            assertThat(queue.fetch("fast", 50)).isEqualTo(first + "-" + (first + 49) + "#1");
            assertThat(queue.confirm("fast", say(ACCEPT, first, first + 49))).isEqualTo(Errors.NONE);
        }

        assertThat(queue.stored.startOffset()).isZero();
        assertThat(queue.stored.unfinished()).isOne();
    }

    @Test
    void anAcknowledgementIsConfirmedByASaveThatBeganAfterIt() {
        queue.append(3);
        queue.fetch("a", 1);
        queue.fetch("b", 1);
        queue.commit();
        long first = queue.acknowledge("a", say(ACCEPT, 0, 0));
        long second = queue.beginFetch("b", 1, say(ACCEPT, 1, 1));
        queue.endSave(Errors.NONE);

        assertThat(queue.acknowledged(first)).isEqualTo(Errors.NONE);
        assertThat(queue.response(second)).isNull();
        assertThat(queue.records().locked()).isZero();
        queue.endSave(Errors.NONE);
        assertThat(queue.delivered(second)).isEqualTo("2#1");
    }

    @Test
    void aConfirmationDoesNotWaitForMoreRecords() {
        queue.append(1);
        queue.fetch("a", 1);
        long ticket = queue.beginFetch("a", 1, say(ACCEPT, 0, 0));
        queue.commit();

        assertThat(queue.acknowledged(ticket)).isEqualTo(Errors.NONE);
    }

    @Test
    void withoutACoordinatorAnAcknowledgementFailsAfterFiveSecondsAndIsSavedLater() {
        queue.append(1);
        queue.fetch("a", 1);
        long ticket = queue.acknowledge("a", say(ACCEPT, 0, 0));
        queue.endSave(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(queue.saves).isEmpty();
        queue.run(queue.deliveries::onCoordinatorFound);
        assertThat(queue.saves).hasSize(1);
        queue.pass(5000);

        assertThat(queue.acknowledged(ticket)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        queue.commit();
        assertThat(queue.stored.startOffset()).isOne();
    }

    @Test
    void wrongAcknowledgementsChangeNothing() {
        queue.append(10);
        queue.fetch("a", 5);
        queue.fetch("b", 5);
        Acknowledgement.Batch valid = say(ACCEPT, 0, 1);

        assertThat(Stream.of(
                        say(ACCEPT, 1, 2),
                        say(ACCEPT, 4, 3),
                        new Acknowledgement.Batch(2, 4, List.of()),
                        new Acknowledgement.Batch(2, 4, List.of((byte) 1, (byte) 1)),
                        new Acknowledgement.Batch(2, 2, List.of((byte) 5)),
                        new Acknowledgement.Batch(2, 2, List.of((byte) -1))))
                .allSatisfy(
                        wrong -> assertThat(queue.confirm("a", valid, wrong)).isEqualTo(Errors.INVALID_REQUEST));
        assertThat(Stream.of(say(ACCEPT, 4, 5), say(ACCEPT, 20, 20), say(ACCEPT, 2, Long.MAX_VALUE)))
                .allSatisfy(
                        wrong -> assertThat(queue.confirm("a", valid, wrong)).isEqualTo(Errors.INVALID_RECORD_STATE));
        assertThat(queue.confirm("a", say(ACCEPT, -1, 0))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(Acknowledgement.validate(List.of(say(RENEW, 0, 0)), false).error())
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(queue.records().locked()).isEqualTo(10);
    }

    @Test
    void aRenewalRestartsTheLockWithoutASave() {
        queue.append(2);
        queue.fetch("a", 2);
        queue.pass(20_000);

        assertThat(queue.acknowledged(queue.acknowledge("a", say(RENEW, 0, 0)))).isEqualTo(Errors.NONE);
        assertThat(queue.saves).isEmpty();
        queue.pass(10_000);
        assertThat(queue.fetch("b", 2)).isEqualTo("1#2");
    }

    @Test
    void theLocksOfAMemberEndWithItsConnectionButNotWithAReplacedSession() {
        queue.append(2);
        queue.fetch("a", 2);
        queue.send("a", ShareRequest.OPENS, FETCH);
        assertThat(queue.fetch("b", 2)).isEmpty();

        queue.disconnect("a");
        assertThat(queue.fetch("b", 2)).isEqualTo("0-1#2");
        assertThat(queue.sessions).isOne();
    }

    @Test
    void theEpochsOfASessionCountUp() {
        queue.fetch("a", 1);

        assertThat(errorOf(queue.send("a", 2, FETCH))).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        assertThat(errorOf(queue.send("b", 1, FETCH))).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
        assertThat(errorOf(queue.send("b", 0, FETCH, say(ACCEPT, 0, 0)))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(errorOf(queue.send("a", -1, FETCH))).isEqualTo(Errors.NONE);
        assertThat(errorOf(queue.send("a", 1, FETCH))).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
    }

    @Test
    void sessionsBeyondTheLimitOrFullOfUnknownPartitionsAreRefusedAfterTheirWait() {
        queue.sessionsMax = 1;
        List<TopicIdPartition> unknown = IntStream.rangeClosed(1, 1001)
                .mapToObj(number -> new TopicIdPartition(QueueFixture.TOPIC, number))
                .toList();
        long greedy =
                queue.send("a", new ShareRequest.Fetch(unknown, List.of(), 1, 1, 500, false, LastDeliveryHint.NONE));
        queue.fetch("b", 1);
        long late = queue.send("c", FETCH);
        assertThat(queue.response(late)).isNull();
        queue.pass(500);

        assertThat(List.of(errorOf(greedy), errorOf(late))).containsOnly(Errors.SHARE_SESSION_LIMIT_REACHED);
    }

    private Errors errorOf(long ticket) {
        return queue.response(ticket).outcome().error();
    }

    @Test
    void aSessionThatHasLostThePermissionNeitherGetsNorAcknowledgesRecords() {
        queue.append(2);
        queue.fetch("a", 1);
        queue.mayRead = false;
        long ticket = queue.beginFetch("a", 1, say(ACCEPT, 0, 0));

        assertThat(queue.partition(ticket).error()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(queue.acknowledged(ticket)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(queue.delivered(ticket)).isEmpty();
        assertThat(queue.records().locked()).isOne();
    }

    @Test
    void aTopicThatTheBrokerLearnsOfWhileAFetchWaitsNeedsThePermissionToo() {
        queue.mayRead = false;
        queue.knowsTopic = false;
        long ticket = queue.beginFetch("a", 1);

        queue.knowsTopic = true;
        queue.append(1);
        queue.pass(100);

        assertThat(queue.delivered(ticket)).isEmpty();
        assertThat(queue.partition(ticket).error()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void recordsThatAResponseDoesNotHaveComeAgainWithoutAnAttempt() {
        queue.append(6);
        queue.readsEndAt = 2;
        assertThat(queue.fetch("a", 6)).isEqualTo("0-1#1");
        queue.readsEndAt = Long.MAX_VALUE;
        long neverSent = queue.beginFetch("b", 6);
        queue.run(() -> queue.deliveries.cancel(neverSent, "b"));
        queue.disconnect("b");

        assertThat(queue.fetch("c", 6)).isEqualTo("2-5#1");
    }

    @Test
    void aRecordComesAloneOnItsLastDeliveryAndThenNeverAgain() {
        queue.set(settings -> settings.deliveries = 2);
        queue.append(3);
        queue.fetch("a", 2);
        queue.confirm("a", say(RELEASE, 0, 1));

        assertThat(queue.fetch("a", 3)).isEqualTo("0#2");
        queue.confirm("a", say(RELEASE, 0, 0));
        assertThat(queue.fetch("a", 3)).isEqualTo("1#2");
        assertThat(queue.fetch("a", 3)).as("while it has a last delivery").isEmpty();
        assertThat(queue.fetch("b", 3)).isEqualTo("2#1");
    }

    @Test
    void theNextLeaderDeliversWhatWasLockedAndKeepsTheAttempts() {
        queue.append(4);
        queue.fetch("a", 4);
        queue.confirm("a", say(ACCEPT, 1, 1), say(RELEASE, 2, 2));
        queue.elect();

        assertThat(queue.fetch("b", 4)).isEqualTo("0#1 2#2 3#1");
        assertThat(queue.confirm("a", say(ACCEPT, 0, 0))).isEqualTo(Errors.INVALID_RECORD_STATE);
    }

    @Test
    void aFormerLeaderAnswersAtOnceAndStillConfirmsTheSaveUnderWay() {
        queue.append(2);
        queue.fetch("a", 1);
        queue.fetch("b", 1);
        long waiting = queue.beginFetch("c", 1);
        queue.commit();
        queue.pass(100);
        long saving = queue.acknowledge("a", say(ACCEPT, 0, 0));
        long unsent = queue.acknowledge("b", say(ACCEPT, 1, 1));
        queue.leads = false;
        queue.elect();

        assertThat(queue.partition(waiting).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(queue.acknowledged(unsent)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        queue.commit();
        assertThat(queue.acknowledged(saving)).isEqualTo(Errors.NONE);
        assertThat(queue.memoryBytes).isZero();
    }

    @Test
    void aLeaderLocksOnlyWhileItHasALease() {
        queue.append(1);
        queue.hasLease = false;
        long ticket = queue.beginFetch("a", 1);
        queue.pass(100);
        assertThat(queue.response(ticket)).isNull();

        queue.hasLease = true;
        queue.pass(20);
        assertThat(queue.delivered(ticket)).isEqualTo("0#1");
        assertThat(queue.partition(ticket).error()).isEqualTo(Errors.NONE);
    }

    @Test
    void aLeaderThatMissedAResetNoticesItWhenAMemberComesBesideTheSessionOfAFormerOne() {
        queue.append(1);
        queue.fetch("a", 1);
        queue.confirm("a", say(ACCEPT, 0, 0));
        queue.stored = ShareState.at(0, 99);
        long ticket = queue.beginFetch("b", 1);
        queue.endSave(Errors.FENCED_STATE_EPOCH);

        assertThat(queue.delivered(ticket)).isEqualTo("0#1");
    }

    @Test
    void deletedRecordsAreCountedAndLockedOnesCanStillBeAccepted() {
        queue.append(10);
        queue.fetch("a", 3);
        queue.confirm("a", say(RELEASE, 0, 0));
        queue.logStart = 8;

        assertThat(queue.fetch("b", 10)).isEqualTo("8-9#1");
        assertThat(queue.confirm("a", say(ACCEPT, 1, 2))).isEqualTo(Errors.NONE);
        assertThat(queue.notices)
                .singleElement()
                .satisfies(notice -> assertThat(notice.cause()).startsWith("6 offsets below 8"));
    }

    @Test
    void aGroupHoldsNothingFiveMinutesAfterItsLastSession() {
        queue.append(1);
        queue.fetch("a", 1);
        queue.disconnect("a");
        queue.pass(1000);
        queue.commit();
        queue.pass(290_000);
        assertThat(queue.deliveries.isEmpty()).isFalse();

        queue.pass(10_000);
        assertThat(queue.deliveries.isEmpty()).isTrue();
        assertThat(queue.memoryBytes).isZero();
    }

    @Test
    void aSessionServesAnyConnectionOfItsUserAndEndsWithTheOneThatOpenedIt() {
        queue.append(2);
        queue.fetch("a", 2);
        long waiting = queue.beginFetch("a", 1);
        queue.usesOtherConnection = true;

        assertThat(queue.confirm("a", say(ACCEPT, 0, 0))).isEqualTo(Errors.NONE);
        assertThat(queue.delivered(waiting)).isEmpty();
        queue.run(() -> queue.deliveries.onDisconnected(-1, SessionEnd.BY_MEMBER));
        queue.user = "User:eve";
        assertThat(errorOf(queue.acknowledge("a", say(ACCEPT, 1, 1)))).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
        assertThat(queue.records().locked()).isOne();
        queue.disconnect("a");
        assertThat(queue.records().locked()).isZero();
    }

    /** Rules Q19 and C7. */
    @Test
    void aConnectionThatTheBrokerClosesForAReferralCostsNoAttempt() {
        queue.append(1);
        queue.fetch("a", 1);
        queue.run(() -> queue.deliveries.onDisconnected("a".hashCode(), SessionEnd.BY_REFERRAL));

        assertThat(queue.fetch("b", 1)).isEqualTo("0#1");
        queue.disconnect("b");
        assertThat(queue.fetch("c", 1)).isEqualTo("0#2");
    }

    @Test
    void aRepeatedAcknowledgementIsSkippedButWaitsForTheSave() {
        queue.append(10);
        queue.fetch("a", 10);
        queue.acknowledge("a", say(ACCEPT, 0, 1));

        long repeated = queue.acknowledge("a", say(ACCEPT, 0, 1));

        assertThat(queue.response(repeated)).isNull();
        assertThat(queue.confirm("a", say(ACCEPT, 0, 3))).isEqualTo(Errors.NONE);
        assertThat(queue.acknowledged(repeated)).isEqualTo(Errors.NONE);
        assertThat(queue.stored.startOffset()).isEqualTo(4);
    }

    @Test
    void aDeletedTopicIsAnErrorOnlyForASessionThatHasNeverSeenIt() {
        long old = queue.send("a", FETCH);
        queue.knowsTopic = false;
        queue.elect();
        long late = queue.send("b", FETCH);
        queue.pass(500);

        assertThat(queue.partition(old).error()).isEqualTo(Errors.NONE);
        assertThat(queue.partition(late).error()).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
    }

    /** Rule Q40. */
    @Test
    void recordsWithoutDeadLettersShareAnEventAndStayDeadUntilItIsReported() {
        queue.append(4);
        queue.fetch("a", 4);
        for (int offset = 0; offset < 4; offset++) {
            queue.confirm("a", say(Acknowledgement.Type.REJECT, offset, offset));
        }
        assertThat(queue.stored.unfinished()).isEqualTo(3);

        queue.elect();
        queue.fetch("a", 1);
        queue.commit();

        assertThat(queue.dropped)
                .map(each -> each.records().stream().map(DeadRecord::offset).toList())
                .containsExactly(List.of(0L), List.of(1L, 2L, 3L));
        assertThat(queue.stored.unfinished()).isZero();
    }

    /** Rule Q13. */
    @Test
    void aFetchIsRefusedIfNoLeaseComesInTime() {
        queue.append(1);
        queue.hasLease = false;
        long ticket = queue.beginFetch("a", 1);

        queue.pass(60_000);

        assertThat(queue.partition(ticket).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
