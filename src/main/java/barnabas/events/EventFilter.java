package barnabas.events;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which entries of the event log a query returns.
 *
 * @param topic null for events of all topics and of none
 * @param partition -1 for all partitions
 * @param group null for all consumer groups
 * @param user the user who has caused the events, with or without {@code User:}; null for all events
 * @param kinds empty for all kinds
 * @param sinceMs excludes earlier events, by the clocks of their brokers
 * @param after if 0 or more, selects the first {@code limit} events after this sequence number; if negative, the last
 *     {@code limit} events
 * @param limit at least 1
 */
public record EventFilter(
        @Nullable String topic,
        int partition,
        @Nullable String group,
        @Nullable String user,
        Set<EventKind> kinds,
        long sinceMs,
        long after,
        int limit) {
    public EventFilter {
        kinds = Set.copyOf(kinds);
    }

    /** Selects the last events. */
    public static EventFilter last(int limit) {
        return new EventFilter(null, -1, null, null, Set.of(), 0, -1, limit);
    }

    /** The same filter, for the first events after {@code sequence}. */
    public EventFilter after(long sequence) {
        return new EventFilter(topic, partition, group, user, kinds, sinceMs, sequence, limit);
    }

    /** The same filter, without earlier events. */
    public EventFilter since(long ms) {
        return new EventFilter(topic, partition, group, user, kinds, ms, after, limit);
    }

    public boolean matches(StoredEvent stored) {
        Event event = stored.event();
        return stored.sequence() > after
                && event.timeMs() >= sinceMs
                && (kinds.isEmpty() || kinds.contains(event.kind()))
                && (topic == null || topic.equals(event.topic()))
                && (partition < 0 || partition == event.partition())
                && (group == null || group.equals(event.group()))
                && (user == null || event.isBy(user));
    }
}
