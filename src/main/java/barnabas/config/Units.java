package barnabas.config;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates between Kafka's numbers and values with units, such as {@code 7d} or {@code 1 GiB}. The name of a setting
 * says whether it is a time or a size.
 */
public final class Units {
    /** Stands for the largest number, by which Kafka means that there is no limit. */
    private static final String MAX = "max";

    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+");
    private static final Pattern WITH_SEPARATORS = Pattern.compile("[1-9]\\d{0,2}(,\\d{3})+");
    private static final Pattern WITH_UNIT = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,19})?)\\h*(\\p{Alpha}+)");

    /** @param spellings a regular expression */
    private record Unit(String symbol, long factor, String spellings) {}

    private enum Kind {
        // Only small letters, because 1M can mean a month.
        TIME(
                ".*\\.ms",
                "a time: write 7d, 12h, 30min, 10s or a number of milliseconds",
                new Unit("d", 86_400_000, "d|days?"),
                new Unit("h", 3_600_000, "h|hours?"),
                new Unit("min", 60_000, "m|min|minutes?"),
                new Unit("s", 1000, "s|seconds?"),
                new Unit("ms", 1, "ms|milliseconds?")),
        SIZE(
                ".*\\.bytes(-per-second)?",
                "a size: write 1 GiB, 500 MB, 64 KiB or a number of bytes",
                new Unit(" TiB", 1L << 40, "(?i)tib"),
                new Unit(" TB", 1_000_000_000_000L, "(?i)tb"),
                new Unit(" GiB", 1 << 30, "(?i)gib"),
                new Unit(" GB", 1_000_000_000, "(?i)gb"),
                new Unit(" MiB", 1 << 20, "(?i)mib"),
                new Unit(" MB", 1_000_000, "(?i)mb"),
                new Unit(" KiB", 1 << 10, "(?i)kib"),
                new Unit(" kB", 1000, "(?i)kb"),
                new Unit(" B", 1, "B|bytes?"));

        /** A regular expression for the names of the settings. */
        private final String keys;

        private final String expected;

        /** The largest comes first. */
        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<Unit> units;

        Kind(String keys, String expected, Unit... units) {
            this.keys = keys;
            this.expected = expected;
            this.units = List.of(units);
        }

        static Optional<Kind> of(String key) {
            return Arrays.stream(values())
                    .filter(kind -> key.matches(kind.keys))
                    .findFirst();
        }
    }

    private Units() {}

    /**
     * The value as Kafka's tools write it. Numbers, and the values of other settings than times and sizes, stay as they
     * are.
     *
     * @throws IllegalArgumentException if a time or a size cannot be read; the message is for the user
     */
    public static String toKafka(String key, String value) {
        Kind kind = Kind.of(key).orElse(null);
        String text = value.strip();
        if (kind == null || NUMBER.matcher(text).matches()) {
            return value;
        }
        if (WITH_SEPARATORS.matcher(text).matches()) {
            return withoutSeparators(text);
        }
        if (text.equals(MAX)) {
            return Long.toString(Long.MAX_VALUE);
        }
        Matcher parts = WITH_UNIT.matcher(text);
        Unit unit = kind.units.stream()
                .filter(each -> parts.matches() && parts.group(2).matches(each.spellings()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not " + kind.expected));
        try {
            return Long.toString(new BigDecimal(parts.group(1))
                    .multiply(BigDecimal.valueOf(unit.factor()))
                    .longValueExact());
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is too large, or no whole number of "
                            + (kind == Kind.TIME ? "milliseconds" : "bytes"),
                    e);
        }
    }

    /** Turns a number as the console shows it, such as {@code 2,950}, into digits. Other text is only stripped. */
    public static String withoutSeparators(String text) {
        String stripped = text.strip();
        return WITH_SEPARATORS.matcher(stripped).matches() ? stripped.replace(",", "") : stripped;
    }

    /** Kafka's number in the largest unit that keeps it exact. Other values stay as they are. */
    public static String withUnit(String key, String value) {
        Kind kind = Kind.of(key).orElse(null);
        if (kind == null || !value.matches("[1-9]\\d{0,17}")) {
            return kind != null && value.equals(Long.toString(Long.MAX_VALUE)) ? MAX : value;
        }
        long number = Long.parseLong(value);
        Unit unit = kind.units.stream()
                .filter(each -> number % each.factor() == 0)
                .findFirst()
                .orElseThrow();
        return number / unit.factor() + unit.symbol();
    }
}
