package barnabas.management.events;

import barnabas.model.BrokerId;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The position in a stream of events, as the id of a server-sent event. It contains the last sequence number of each
 * broker: {@code 1:345,2:17}.
 */
final class EventsCursor {
    private static final Pattern PART = Pattern.compile("(\\d{1,9}):(\\d{1,18})");

    private EventsCursor() {}

    static String format(Map<BrokerId, Long> sequences) {
        return sequences.entrySet().stream()
                .map(entry -> entry.getKey().value() + ":" + entry.getValue())
                .collect(Collectors.joining(","));
    }

    /** Ignores parts that it does not understand. */
    static Map<BrokerId, Long> parse(String id) {
        Map<BrokerId, Long> sequences = new TreeMap<>();
        Matcher part = PART.matcher(id);
        while (part.find()) {
            sequences.put(new BrokerId(Integer.parseInt(part.group(1))), Long.parseLong(part.group(2)));
        }
        return sequences;
    }
}
