package barnabas.management.http;

import barnabas.model.StartPosition;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;

/** Reads the times that people type, and those that the console shows. */
public final class Times {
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

    private Times() {}

    /**
     * Reads a date with an optional time, or seconds or milliseconds since 1970. A shorter number may be meant as a
     * date. Throws a {@link Refusal} that names the field.
     */
    public static long parseMs(String field, String given) {
        String text = given.strip();
        try {
            long ms = text.matches("0|\\d{10,}")
                    ? ((StartPosition.AtTimestamp) StartPosition.parse("@" + text)).epochMs()
                    : OffsetDateTime.parse(text.replaceFirst(" ", "T"), TIME)
                            .toInstant()
                            .toEpochMilli();
            return Math.max(0, ms); // negative timestamps have other meanings in ListOffsets
        } catch (IllegalArgumentException | DateTimeParseException | ArithmeticException e) {
            throw Refusal.badField(
                    field,
                    field + "=" + text + ": write 2026-01-31 12:00 (UTC), 2026-01-31T13:00:00+01:00, or seconds or"
                            + " milliseconds since 1970.");
        }
    }
}
