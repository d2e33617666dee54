package barnabas.cli.monitor;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.StoredEvent;
import java.util.List;
import java.util.Optional;

/**
 * Finds the membership event behind an election. The new leader cannot name it when it is elected, because Akka's
 * gossip may reach it only afterwards. Only the new leader's own events count, so all times are of one clock.
 */
final class MembershipCauses {
    /** A member that is downed and does not hand over is replaced after 3 s (rule F9), or later on a busy machine. */
    static final long BEFORE_MS = 10_000;

    /** A member is unreachable at most 0.7 s after its link is silent, and a stopping one leaves within a second. */
    private static final long AFTER_MS = 2_000;

    private MembershipCauses() {}

    /**
     * Adds the membership event to the cause of an election. Other events, and other elections, stay as they are.
     *
     * @param brokerEvents the events about brokers, in order of time
     */
    static StoredEvent explain(StoredEvent stored, List<StoredEvent> brokerEvents) {
        Event event = stored.event();
        String before = event.details().get("before");
        if (event.kind() != EventKind.LEADER_ELECTED || before == null) {
            return stored;
        }
        String former = "broker " + before;
        List<Event> about = brokerEvents.stream()
                .filter(other -> other.broker() == stored.broker())
                .map(StoredEvent::event)
                .filter(other -> former.equals(other.details().get("of")))
                .toList();
        Optional<Event> last = within(about, event.timeMs() - BEFORE_MS, event.timeMs()).stream()
                .reduce((earlier, later) -> later);
        Optional<Event> next = within(about, event.timeMs() + 1, event.timeMs() + AFTER_MS).stream()
                .findFirst();
        return last.flatMap(change -> describe(change, event))
                .or(() -> next.flatMap(change -> describe(change, event)))
                .map(what -> withCause(stored, event.cause() + "; membership: " + former + " " + what))
                .orElse(stored);
    }

    private static List<Event> within(List<Event> events, long fromMs, long toMs) {
        return events.stream()
                .filter(event -> event.timeMs() >= fromMs && event.timeMs() <= toMs)
                .toList();
    }

    /** Empty if this change cannot have caused the election. */
    private static Optional<String> describe(Event change, Event election) {
        if (change.kind() == EventKind.BROKER_LEFT) {
            return Optional.of(
                    switch (change.details().getOrDefault("member", "")) {
                        case "leaving" -> "is leaving";
                        case "down" -> "was downed";
                        default -> "was removed"; // reported by a broker of 0.1.0
                    });
        }
        // A leader that hands over and dies a moment later was not replaced because of its death.
        boolean silent = election.cause().endsWith("does not answer");
        return change.kind() == EventKind.BROKER_DOUBTED && silent ? Optional.of("is unreachable") : Optional.empty();
    }

    private static StoredEvent withCause(StoredEvent stored, String cause) {
        Event old = stored.event();
        return new StoredEvent(
                stored.sequence(),
                stored.broker(),
                new Event(
                        old.timeMs(),
                        old.kind(),
                        old.topic(),
                        old.partition(),
                        old.group(),
                        cause,
                        old.tookMs(),
                        old.details()));
    }
}
