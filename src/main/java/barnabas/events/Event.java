package barnabas.events;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the broker's event log, such as an election, for its operators. Long texts are cut off, so that events
 * stay small.
 *
 * @param timeMs when it happened, by the broker's clock
 * @param topic the topic concerned, or null
 * @param partition the partition concerned, or -1
 * @param group the consumer group concerned, or null
 * @param cause why it happened, as text for people
 * @param tookMs how long it took, or -1 if that has no meaning
 * @param details further values by name, at most {@value #DETAILS_MAX}
 */
public record Event(
        long timeMs,
        EventKind kind,
        @Nullable String topic,
        int partition,
        @Nullable String group,
        String cause,
        long tookMs,
        Map<String, String> details) {
    static final int CAUSE_CHARS_MAX = 400;
    static final int NAME_CHARS_MAX = 256;
    static final int DETAILS_MAX = 10;

    /** The detail that has the principal of the {@link Requester}. */
    static final String BY = "by";

    private static final int NO_PARTITION = -1;
    private static final long NO_TIME = -1;

    public Event {
        topic = topic == null ? null : cut(topic, NAME_CHARS_MAX);
        group = group == null ? null : cut(group, NAME_CHARS_MAX);
        cause = cut(cause, CAUSE_CHARS_MAX);
        Map<String, String> few = new TreeMap<>();
        details.forEach((name, value) -> {
            if (few.size() < DETAILS_MAX) {
                few.put(name, cut(value, NAME_CHARS_MAX));
            }
        });
        details = Collections.unmodifiableMap(few);
    }

    /** An event that concerns the whole broker. {@link #at} and {@link #ofGroup} name a topic or a consumer group. */
    public static Event of(EventKind kind, long timeMs, String cause) {
        return new Event(timeMs, kind, null, NO_PARTITION, null, cause, NO_TIME, Map.of());
    }

    public Event at(String ofTopic) {
        return at(ofTopic, NO_PARTITION);
    }

    public Event at(String ofTopic, int ofPartition) {
        return new Event(timeMs, kind, ofTopic, ofPartition, group, cause, tookMs, details);
    }

    public Event ofGroup(String named) {
        return new Event(timeMs, kind, topic, partition, named, cause, tookMs, details);
    }

    public Event took(long ms) {
        return new Event(timeMs, kind, topic, partition, group, cause, Math.max(0, ms), details);
    }

    public Event with(String name, Object value) {
        Map<String, String> more = new TreeMap<>(details);
        more.put(name, value.toString());
        return new Event(timeMs, kind, topic, partition, group, cause, tookMs, more);
    }

    /** Names the user who has caused the event, and the user's address. */
    public Event by(Requester requester) {
        return with(BY, requester.principal()).with("address", requester.address());
    }

    /** The principal of the user who has caused the event; null if the event names none. */
    @Nullable String principal() {
        return details.get(BY);
    }

    /** Whether this user has caused the event. The name may be given with or without {@code User:}. */
    boolean isBy(String user) {
        return cut(user, NAME_CHARS_MAX).equals(principal())
                || cut(KafkaPrincipal.USER_TYPE + ":" + user, NAME_CHARS_MAX).equals(principal());
    }

    private static String cut(String text, int chars) {
        if (text.length() <= chars) {
            return text;
        }
        // Half a surrogate pair cannot be encoded in UTF-8, and requests for events would fail.
        int end = Character.isHighSurrogate(text.charAt(chars - 2)) ? chars - 2 : chars - 1;
        return text.substring(0, end) + "…";
    }
}
