package barnabas.management.messages;

import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import java.util.Map;
import java.util.Set;

/**
 * The parameters of {@code /api/topics/TOPIC/messages}.
 *
 * @param partition -1 for all
 * @param from the first offset, or {@link #LATEST} for the last messages, or {@link #EARLIEST}
 * @param before the last messages are those below this offset
 * @param limit the most messages to return
 * @param filter a text that a key, a value or a header must contain, in any case; empty for all messages
 * @param bytes how much of each key, value and header is returned
 */
record MessagesQuery(int partition, long from, long before, int limit, String filter, int bytes) {
    static final long LATEST = -1;
    static final long EARLIEST = -2;
    static final int LIMIT_DEFAULT = 50;
    static final int LIMIT_MAX = 500;
    static final int BYTES_DEFAULT = 1024;
    static final int BYTES_MAX = 1 << 20;
    static final int FILTER_CHARS_MAX = 200;

    private static final Set<String> KNOWN = Set.of("partition", "offset", "before", "limit", "filter", "bytes");

    /** @throws Refusal if a parameter is unknown or wrong */
    static MessagesQuery parse(Map<String, String> parameters) {
        for (String name : parameters.keySet()) {
            if (!KNOWN.contains(name)) {
                throw Refusal.badRequest(
                        "There is no parameter '" + name + "'. Use before, bytes, filter, limit, offset or partition.");
            }
        }
        int partition = (int) Parameters.number(parameters, "partition", 0, Integer.MAX_VALUE, -1);
        long from = from(parameters);
        if (from >= 0 && partition < 0) {
            throw Refusal.badRequest("The parameter offset needs the parameter partition.");
        }
        if (parameters.containsKey("before") && (partition < 0 || from != LATEST)) {
            throw Refusal.badRequest("The parameter before needs the parameter partition, and excludes an offset.");
        }
        String filter = parameters.getOrDefault("filter", "");
        if (filter.length() > FILTER_CHARS_MAX) {
            throw Refusal.badRequest("The filter is too long. The limit is " + FILTER_CHARS_MAX + " characters.");
        }
        return new MessagesQuery(
                partition,
                from,
                Parameters.number(parameters, "before", 0, Long.MAX_VALUE, Long.MAX_VALUE),
                (int) Parameters.number(parameters, "limit", 1, LIMIT_MAX, LIMIT_DEFAULT),
                filter,
                (int) Parameters.number(parameters, "bytes", 1, BYTES_MAX, BYTES_DEFAULT));
    }

    private static long from(Map<String, String> parameters) {
        return switch (parameters.getOrDefault("offset", "latest")) {
            case "latest" -> LATEST;
            case "earliest" -> EARLIEST;
            default -> Parameters.number(parameters, "offset", 0, Long.MAX_VALUE, LATEST);
        };
    }
}
