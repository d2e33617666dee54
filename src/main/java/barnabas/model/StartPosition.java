package barnabas.model;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * Where to begin reading topics, or where a consumer group is to continue: the beginning, the end, an offset or a time.
 * {@link #parse} reads it as users write it, and {@link #resolve} finds the offset that it means in one partition.
 */
public sealed interface StartPosition {
    /** Seconds have ten digits from 2001 to 2286. Milliseconds have ten digits only for four months of 1970. */
    int SECONDS_DIGITS = 10;

    /** The end of the year 9999. Present times in microseconds or nanoseconds are greater. */
    long LAST_MS = 253_402_300_799_999L;

    /** The oldest record that is available. */
    record Beginning() implements StartPosition {}

    /** Only records that are written from now on. */
    record End() implements StartPosition {}

    /** The records from this offset on, in each partition that is read. */
    record AtOffset(long offset) implements StartPosition {}

    /** The first record with this timestamp or a later one, in each partition. */
    record AtTimestamp(long epochMs) implements StartPosition {}

    /**
     * Reads {@code beginning} or {@code start}, {@code end}, an offset, or {@code @} with an ISO instant, seconds or
     * milliseconds.
     *
     * @throws IllegalArgumentException if the text has none of these forms
     */
    static StartPosition parse(String text) {
        if (text.equals("beginning") || text.equals("start")) {
            return new Beginning();
        }
        if (text.equals("end")) {
            return new End();
        }
        return text.startsWith("@")
                ? new AtTimestamp(timestamp(text.substring(1)))
                : new AtOffset(number(text, "beginning, end, an offset or @TIMESTAMP"));
    }

    /**
     * The offset from which to read a partition, between its beginning and its end.
     *
     * @param atTimestamp the first offset at or after the requested time; null if there is none, or if no time was
     *     requested
     */
    default long resolve(long beginning, long end, @Nullable Long atTimestamp) {
        if (this instanceof Beginning) {
            return beginning;
        }
        if (this instanceof AtOffset at) {
            return Math.min(Math.max(at.offset(), beginning), end);
        }
        return this instanceof AtTimestamp && atTimestamp != null ? atTimestamp : end;
    }

    /**
     * Whether a record is at or after the requested offset. A partition may not have reached that offset yet, so
     * earlier records can arrive.
     */
    default boolean includes(long offset) {
        return !(this instanceof AtOffset at) || offset >= at.offset();
    }

    private static long timestamp(String text) {
        if (!text.isEmpty() && text.chars().allMatch(Character::isDigit)) {
            long number = number(text, "a time in seconds or milliseconds");
            if (text.length() == SECONDS_DIGITS) {
                return number * 1000;
            }
            if (number > LAST_MS) {
                throw new IllegalArgumentException(
                        "'@" + text + "' is after the year 9999: write seconds or milliseconds since 1970");
            }
            return number;
        }
        try {
            return Instant.parse(text).toEpochMilli();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "'@" + text
                            + "' is not a time: write @2026-01-31T12:00:00Z or @1769860800 (seconds, or milliseconds)",
                    e);
        }
    }

    private static long number(String text, String meaning) {
        try {
            long number = Long.parseLong(text);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Not a number: the error is the same as for a negative one.
        }
        throw new IllegalArgumentException("'" + text + "' is not " + meaning);
    }
}
