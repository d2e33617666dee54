package barnabas.queue;

import static barnabas.queue.Acknowledgement.Type.ACCEPT;
import static barnabas.queue.Acknowledgement.Type.RELEASE;
import static barnabas.queue.QueueFixture.say;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.LastDeliveryHint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule Q39. Offset 0 is on its last delivery, member a holds offset 1, and member b offset 2. */
class LastDeliveriesTest {
    private final QueueFixture queue = new QueueFixture(QueueLimits.DEFAULT);

    @BeforeEach
    void failOnce() {
        queue.set(settings -> settings.deliveries = 2);
        queue.append(10);
        queue.fetch("a", 2);
        queue.fetch("b", 1);
        queue.confirm("a", say(RELEASE, 0, 0));
    }

    @Test
    void oneBusyMemberIsDrainedWhileTheOthersGoOn() {
        assertThat(queue.fetch("a", 2)).isEmpty();
        assertThat(queue.fetch("b", 2)).isEqualTo("3-4#1");

        queue.confirm("a", say(ACCEPT, 1, 1));

        assertThat(queue.fetch("a", 2)).isEqualTo("0#2");
    }

    @Test
    void theDrainEndsAtOnceWhenAnIdleMemberTakesTheRecord() {
        long drained = queue.beginFetch("a", 1);

        assertThat(queue.fetch("idle", 5)).isEqualTo("0#2");

        assertThat(queue.delivered(drained)).isEqualTo("3#1");
    }

    @Test
    void aMemberWithRecordsOfOtherBrokersIsAskedToDrainAndGetsTheRecordWhenItAccepts() {
        queue.hint = LastDeliveryHint.DECLINE;
        long chosen = queue.beginFetch("source", 1);
        long other = queue.beginFetch("other source", 1);

        assertThat(queue.delivered(chosen)).isEmpty();
        assertThat(queue.response(chosen).hint()).isEqualTo(LastDeliveryHint.DRAIN);
        assertThat(queue.delivered(other)).isEqualTo("3#1");
        assertThat(queue.response(other).hint()).isEqualTo(LastDeliveryHint.WAITING);
        queue.hint = LastDeliveryHint.REQUEST;
        assertThat(queue.fetch("source", 1)).isEqualTo("0#2");
        assertThat(queue.fetch("late source", 1)).isEmpty();
    }

    @Test
    void anotherMemberIsDrainedIfTheChosenOneFallsSilent() {
        queue.hint = LastDeliveryHint.DECLINE;
        queue.fetch("silent", 1);
        queue.pass(2000);

        assertThat(queue.response(queue.beginFetch("next", 1)).hint()).isEqualTo(LastDeliveryHint.DRAIN);
    }

    @Test
    void aMemberWithALongJobIsRelievedByAnother() {
        long drained = queue.beginFetch("a", 1);
        queue.pass(5000);

        assertThat(queue.fetch("b", 1)).isEmpty();

        assertThat(queue.delivered(drained)).isEqualTo("3#1");
    }

    @Test
    void noSourceIsCalledWhileAllLocksAreTaken() {
        queue.set(settings -> settings.locks = 2);
        queue.hint = LastDeliveryHint.DECLINE;
        long ticket = queue.beginFetch("source", 1);

        queue.run(() -> queue.deliveries.stopWaiting(ticket));

        assertThat(queue.response(ticket).hint()).isEqualTo(LastDeliveryHint.NONE);
    }
}
