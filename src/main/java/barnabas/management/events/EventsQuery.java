package barnabas.management.events;

import barnabas.events.EventFilter;
import barnabas.events.EventKind;
import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.model.BrokerId;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of {@code /api/events}.
 *
 * @param broker the broker whose events are requested, null for all brokers
 */
record EventsQuery(EventFilter filter, @Nullable BrokerId broker, boolean follow) {
    static final int LIMIT_DEFAULT = 100;
    static final int LIMIT_MAX = 1000;

    private static final Set<String> KNOWN =
            Set.of("topic", "partition", "group", "user", "kind", "since", "limit", "broker", "follow");

    /** @throws Refusal if a parameter is unknown or wrong */
    static EventsQuery parse(Map<String, String> parameters) {
        for (String name : parameters.keySet()) {
            if (!KNOWN.contains(name)) {
                throw Refusal.badRequest("There is no parameter '" + name + "'. Use one of: "
                        + KNOWN.stream().sorted().collect(Collectors.joining(", ")) + ".");
            }
        }
        boolean follow = parameters.containsKey("follow") && !"false".equals(parameters.get("follow"));
        String topic = parameters.get("topic");
        int partition = (int) Parameters.number(parameters, "partition", 0, Integer.MAX_VALUE, -1);
        if (partition >= 0 && topic == null) {
            throw Refusal.badRequest("The parameter partition needs the parameter topic.");
        }
        int broker = (int) Parameters.number(parameters, "broker", 0, Integer.MAX_VALUE, -1);
        EventFilter filter = new EventFilter(
                topic,
                partition,
                parameters.get("group"),
                parameters.get("user"),
                kinds(parameters.get("kind")),
                since(parameters.get("since")),
                -1,
                (int) Parameters.number(parameters, "limit", 1, LIMIT_MAX, LIMIT_DEFAULT));
        return new EventsQuery(filter, broker < 0 ? null : new BrokerId(broker), follow);
    }

    /** The same query, restricted to events from {@code ms} on. */
    EventsQuery since(long ms) {
        return new EventsQuery(filter.since(ms), broker, follow);
    }

    private static Set<EventKind> kinds(@Nullable String labels) {
        Set<EventKind> kinds = new HashSet<>();
        for (String label : labels == null ? new String[0] : labels.split(",", -1)) {
            kinds.add(EventKind.of(label)
                    .orElseThrow(() -> Refusal.badRequest("kind=" + label + ": it must be one of "
                            + Arrays.stream(EventKind.values())
                                    .map(EventKind::label)
                                    .collect(Collectors.joining(", "))
                            + ".")));
        }
        return kinds;
    }

    /** Parses an instant, in ISO 8601 or in milliseconds. */
    private static long since(@Nullable String text) {
        if (text == null) {
            return 0;
        }
        try {
            return text.matches("\\d{1,15}")
                    ? Long.parseLong(text)
                    : Instant.parse(text).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw Refusal.badRequest(
                    "since=" + text + ": it must be an instant such as 2026-01-31T12:00:00Z, or milliseconds.");
        }
    }
}
