package barnabas.management.messages;

import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.management.http.Times;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of {@code /api/topics/TOPIC/messages}.
 *
 * @param partition -1 for all
 * @param from the first offset, or {@link #LATEST} for the last messages, or {@link #EARLIEST}
 * @param timeMs if not null, each partition is read from its first record with this timestamp or a later one
 * @param before the last messages are those below this offset
 * @param cursor if not null, it has the offset of each partition, in place of {@code before} or {@code from}
 * @param limit the most messages to return
 * @param filter a text that a key, a value or a header must contain, in any case; empty for all messages
 * @param bytes how much of each key, value and header is returned
 */
record MessagesQuery(
        int partition,
        long from,
        @Nullable Long timeMs,
        long before,
        @Nullable Cursor cursor,
        int limit,
        String filter,
        int bytes) {
    static final long LATEST = -1;
    static final long EARLIEST = -2;
    static final int LIMIT_DEFAULT = 50;
    static final int LIMIT_MAX = 500;
    static final int BYTES_DEFAULT = 1024;
    static final int BYTES_MAX = 1 << 20;
    static final int FILTER_CHARS_MAX = 200;

    private static final Set<String> KNOWN =
            Set.of("partition", "offset", "time", "before", "older", "newer", "limit", "filter", "bytes");

    /** @throws Refusal if a parameter is unknown or wrong */
    static MessagesQuery parse(Map<String, String> parameters) {
        for (String name : parameters.keySet()) {
            if (!KNOWN.contains(name)) {
                throw Refusal.badRequest("There is no parameter '" + name
                        + "'. Use before, bytes, filter, limit, newer, offset, older, partition or time.");
            }
        }
        int partition = (int) Parameters.number(parameters, "partition", 0, Integer.MAX_VALUE, -1);
        String time = parameters.get("time");
        if (time != null && parameters.containsKey("offset")) {
            throw Refusal.badField("time", "Give a time or an offset, not both.");
        }
        Cursor cursor = cursor(parameters);
        long from = time == null && !parameters.containsKey("newer") ? from(parameters) : EARLIEST;
        if (from >= 0 && partition < 0) {
            throw Refusal.badField("partition", "The parameter offset needs the parameter partition.");
        }
        if (parameters.containsKey("before") && (partition < 0 || from != LATEST)) {
            throw Refusal.badRequest("The parameter before needs the parameter partition, and excludes an offset.");
        }
        String filter = parameters.getOrDefault("filter", "");
        if (filter.length() > FILTER_CHARS_MAX) {
            throw Refusal.badField(
                    "filter", "The filter is too long. The limit is " + FILTER_CHARS_MAX + " characters.");
        }
        return new MessagesQuery(
                partition,
                from,
                time == null ? null : Times.parseMs("time", time),
                Parameters.number(parameters, "before", 0, Long.MAX_VALUE, Long.MAX_VALUE),
                cursor,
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

    private static @Nullable Cursor cursor(Map<String, String> parameters) {
        String name = parameters.containsKey("older") ? "older" : "newer";
        String text = parameters.get(name);
        if (text == null) {
            return null;
        }
        if (Stream.of("older", "newer", "offset", "time", "before")
                        .filter(parameters::containsKey)
                        .count()
                > 1) {
            throw Refusal.badField(name, "Give only one of older, newer, offset, time and before.");
        }
        return Cursor.decode(name, text);
    }

    /** Where the query begins in a partition: below this offset if it asks for the last messages, and else at it. */
    long border(int ofPartition) {
        if (cursor != null) {
            return cursor.offset(ofPartition);
        }
        return from == LATEST ? before : Math.max(0, from);
    }

    /** The offset from which a partition is read forwards. A query for the last messages covers all before them. */
    long first(int ofPartition, Gathering.Log log) {
        if (timeMs != null) {
            return log.clamp(Objects.requireNonNullElse(log.atTime(), log.end()));
        }
        return from == LATEST ? log.start() : log.clamp(border(ofPartition));
    }

    /** The offset below which a partition is read. */
    long end(int ofPartition, Gathering.Log log) {
        return from == LATEST ? log.clamp(border(ofPartition)) : log.end();
    }
}
