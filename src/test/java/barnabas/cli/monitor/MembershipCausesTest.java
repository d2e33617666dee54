package barnabas.cli.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.StoredEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembershipCausesTest {
    private static final long ELECTED_MS = 100_000;
    private static final String SILENT = "broker 2, the former leader, does not answer";
    private static final String HANDED_OVER = "broker 2 handed over the leadership";

    /** The cause of an election of broker 1 after broker 2. */
    private static String explain(String cause, StoredEvent... changes) {
        Event elected = Event.of(EventKind.LEADER_ELECTED, ELECTED_MS, cause).with("before", 2);
        return MembershipCauses.explain(new StoredEvent(1, 1, elected), List.of(changes))
                .event()
                .cause();
    }

    private static Event change(EventKind kind, long afterMs) {
        return Event.of(kind, ELECTED_MS + afterMs, "").with("of", "broker 2");
    }

    private static StoredEvent seen(EventKind kind, long afterMs) {
        return new StoredEvent(1, 1, change(kind, afterMs));
    }

    private static StoredEvent left(String member, long afterMs) {
        return new StoredEvent(1, 1, change(EventKind.BROKER_LEFT, afterMs).with("member", member));
    }

    @Test
    void aDeadLeaderIsUnreachableThoughItIsDownedSoonAfter() {
        assertThat(explain(SILENT, seen(EventKind.BROKER_DOUBTED, 150), left("down", 1900)))
                .isEqualTo(SILENT + "; membership: broker 2 is unreachable");
    }

    @Test
    void aDepartureIsNamedWhetherItsGossipArrivesBeforeOrAfterTheElection() {
        assertThat(explain(HANDED_OVER, seen(EventKind.BROKER_JOINED, -8000), left("leaving", 300)))
                .endsWith("; membership: broker 2 is leaving");
        assertThat(explain(SILENT, seen(EventKind.BROKER_DOUBTED, -5000), left("down", -3000)))
                .endsWith("; membership: broker 2 was downed");
    }

    @Test
    void aTransferIsNotBlamedOnEventsThatAreOverOrComeLater() {
        assertThat(explain(HANDED_OVER, left("down", -9000), seen(EventKind.BROKER_JOINED, -6000)))
                .isEqualTo(HANDED_OVER);
        assertThat(explain(HANDED_OVER, left("down", -11_000), left("leaving", 3000)))
                .isEqualTo(HANDED_OVER);
        assertThat(explain(HANDED_OVER, seen(EventKind.BROKER_DOUBTED, 500))).isEqualTo(HANDED_OVER);
    }

    @Test
    void eventsOfOtherBrokersAndAboutOthersDoNotCount() {
        Event doubted = change(EventKind.BROKER_DOUBTED, 0);
        assertThat(explain(
                        SILENT, new StoredEvent(1, 3, doubted), new StoredEvent(2, 1, doubted.with("of", "broker 3"))))
                .isEqualTo(SILENT);
    }
}
