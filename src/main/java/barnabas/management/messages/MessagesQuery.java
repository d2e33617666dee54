package barnabas.management.messages;

import barnabas.management.http.Parameters;
import barnabas.management.http.Refusal;
import barnabas.model.StartPosition;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of {@code /api/topics/TOPIC/messages}.
 *
 * @param partition -1 for all
 * @param from the first offset, or {@link #LATEST} for the last messages, or {@link #EARLIEST}
 * @param timeMs if not null, each partition is read from its first record with this timestamp or a later one
 * @param before the last messages are those below this offset
 * @param limit the most messages to return
 * @param filter a text that a key, a value or a header must contain, in any case; empty for all messages
 * @param bytes how much of each key, value and header is returned
 */
record MessagesQuery(
        int partition, long from, @Nullable Long timeMs, long before, int limit, String filter, int bytes) {
    static final long LATEST = -1;
    static final long EARLIEST = -2;
    static final int LIMIT_DEFAULT = 50;
    static final int LIMIT_MAX = 500;
    static final int BYTES_DEFAULT = 1024;
    static final int BYTES_MAX = 1 << 20;
    static final int FILTER_CHARS_MAX = 200;

    /** Only the date is required. */
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE)
            .optionalStart()
            .appendLiteral('T')
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .optionalStart()
            .appendOffsetId()
            .optionalEnd()
            .optionalEnd()
            .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
            .parseDefaulting(ChronoField.OFFSET_SECONDS, 0)
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private static final Set<String> KNOWN =
            Set.of("partition", "offset", "time", "before", "limit", "filter", "bytes");

    /** @throws Refusal if a parameter is unknown or wrong */
    static MessagesQuery parse(Map<String, String> parameters) {
        for (String name : parameters.keySet()) {
            if (!KNOWN.contains(name)) {
                throw Refusal.badRequest("There is no parameter '" + name
                        + "'. Use before, bytes, filter, limit, offset, partition or time.");
            }
        }
        int partition = (int) Parameters.number(parameters, "partition", 0, Integer.MAX_VALUE, -1);
        String time = parameters.get("time");
        if (time != null && parameters.containsKey("offset")) {
            throw Refusal.badField("time", "Give a time or an offset, not both.");
        }
        long from = time == null ? from(parameters) : EARLIEST;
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
                time == null ? null : timeMs(time.strip()),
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

    /**
     * Reads a date with an optional time, or seconds or milliseconds since 1970. A shorter number may be meant as a
     * date.
     */
    private static long timeMs(String text) {
        try {
            long ms = text.matches("0|\\d{10,}")
                    ? ((StartPosition.AtTimestamp) StartPosition.parse("@" + text)).epochMs()
                    : OffsetDateTime.parse(text.replaceFirst(" ", "T"), TIME)
                            .toInstant()
                            .toEpochMilli();
            return Math.max(0, ms); // negative timestamps have other meanings in ListOffsets
        } catch (IllegalArgumentException | DateTimeParseException | ArithmeticException e) {
            throw Refusal.badField(
                    "time",
                    "time=" + text + ": write 2026-01-31 12:00 (UTC), 2026-01-31T13:00:00+01:00, or seconds or"
                            + " milliseconds since 1970.");
        }
    }
}
