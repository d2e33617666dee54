package barnabas.queue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** What a leader needs to know about a single record: the hash of its key, and when it is due. */
public final class RecordFacts {
    /** From {@link #dueMs}: the record has a header for a delay, but that is not a number. */
    public static final long BAD_TIME = Span.NO_TIME + 1;

    private static final String AT = "barnabas.deliver.at";
    private static final String AFTER = "barnabas.deliver.after";

    /** More digits may not fit into a long. */
    private static final Pattern MILLISECONDS = Pattern.compile("\\s*([0-9]{1,18})\\s*");

    /** As milliseconds, smaller times lie before 1974. As seconds, they reach beyond the year 5000. */
    private static final long PLAUSIBLE_TIME_MIN = 100_000_000_000L;

    private static final long PLAUSIBLE_DELAY_MS_MAX = Duration.ofDays(3653).toMillis();
    private static final int SHOWN_BYTES_MAX = 40;

    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private RecordFacts() {}

    /** Two keys with the same hash only wait for each other (rule Q22). */
    public static long hash(@Nullable ByteBuffer key) {
        if (key == null) {
            return Span.NO_KEY;
        }
        long hash = FNV_BASIS;
        for (int at = key.position(); at < key.limit(); at++) {
            hash = (hash ^ (key.get(at) & 0xff)) * FNV_PRIME;
        }
        return hash == Span.NO_KEY ? 1 : hash;
    }

    /** The time that the headers name (rule Q25), {@link Span#NO_TIME}, or {@link #BAD_TIME}. */
    public static long dueMs(long timestamp, List<Header> headers) {
        long at = Span.NO_TIME;
        long after = Span.NO_TIME;
        for (Header header : headers) {
            if (header.key().equals(AT)) {
                at = milliseconds(header.value());
            } else if (header.key().equals(AFTER)) {
                after = milliseconds(header.value());
            }
        }
        if (at >= 0) {
            return at;
        }
        if (after >= 0) {
            return Math.min(Math.max(0, timestamp), Long.MAX_VALUE - after) + after;
        }
        return at == BAD_TIME ? at : after;
    }

    /**
     * Why a record will not come when its producer expects it (rule Q25). Null if nothing suggests that.
     *
     * @param retentionMs negative if the topic deletes nothing by age
     */
    public static @Nullable String delayProblem(long timestamp, List<Header> headers, long retentionMs) {
        for (Header header : headers) {
            String problem = header.key().equals(AT) || header.key().equals(AFTER)
                    ? problemOf(header, timestamp, retentionMs)
                    : null;
            if (problem != null) {
                byte[] value = Objects.requireNonNullElse(header.value(), new byte[0]);
                String shown = new String(value, 0, Math.min(value.length, SHOWN_BYTES_MAX), StandardCharsets.UTF_8);
                return header.key() + "='" + shown + "' " + problem;
            }
        }
        return null;
    }

    private static @Nullable String problemOf(Header header, long timestamp, long retentionMs) {
        long value = milliseconds(header.value());
        boolean isTime = header.key().equals(AT);
        if (value == BAD_TIME) {
            return "is ignored: it must be milliseconds, in plain digits";
        }
        if (isTime && value > 0 && value < PLAUSIBLE_TIME_MIN) {
            return "is long past, so the record comes at once: it must be milliseconds, not seconds";
        }
        long delayMs = isTime ? value - timestamp : value;
        if (delayMs > PLAUSIBLE_DELAY_MS_MAX) {
            return "is more than ten years ahead: it must be milliseconds";
        }
        return retentionMs >= 0 && delayMs > retentionMs
                ? "is beyond the topic's retention.ms=" + retentionMs + ", so the record may be deleted first"
                : null;
    }

    private static long milliseconds(byte @Nullable [] value) {
        Matcher number = MILLISECONDS.matcher(value == null ? "" : new String(value, StandardCharsets.US_ASCII));
        return number.matches() ? Long.parseLong(number.group(1)) : BAD_TIME;
    }
}
