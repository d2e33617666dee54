package barnabas.config;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.jspecify.annotations.Nullable;

/** Which values of its type a setting can have. */
interface Limits<T> {
    /** What is wrong with a value from the configuration file. Null if the value is allowed. */
    @Nullable String violation(T value);

    /** The same limits for Kafka's tools. Null if they can set any value of the type. */
    default @Nullable Validator ofKafka() {
        return null;
    }

    static <T extends Comparable<T>> Limits<T> atLeast(T least) {
        return new Between<>(least, null);
    }

    static <T extends Comparable<T>> Limits<T> atMost(T most) {
        return new Between<>(null, most);
    }

    static <T extends Comparable<T>> Limits<T> between(T least, T most) {
        return new Between<>(least, most);
    }

    static Limits<Number> bytes(long least) {
        return new Bytes(least, Long.MAX_VALUE);
    }

    /** From {@code least} bytes to less than {@code below}. */
    static Limits<Number> bytes(long least, long below) {
        return new Bytes(least, below);
    }

    static Limits<String> oneOf(String... choices) {
        return new OneOf(List.of(choices));
    }

    /** Both ends are allowed. Null is no limit. */
    record Between<T extends Comparable<T>>(
            @Nullable T least, @Nullable T most) implements Limits<T> {
        @Override
        public @Nullable String violation(T value) {
            if (least != null && value.compareTo(least) < 0) {
                return "it is " + text(value) + " and must be at least " + text(least);
            }
            return most != null && value.compareTo(most) > 0
                    ? "it is " + text(value) + " and must be at most " + text(most)
                    : null;
        }

        private static String text(Object value) {
            if (!(value instanceof Duration time)) {
                return value.toString();
            }
            if (time.toDays() > 1) {
                return time.toDays() + " days";
            }
            return time.toMillis() % 1000 == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
        }

        @Override
        public @Nullable Validator ofKafka() {
            if (!(least instanceof Number from)) {
                return null;
            }
            return most instanceof Number to ? Range.between(from, to) : Range.atLeast(from);
        }
    }

    /** Numbers of bytes. */
    record Bytes(long least, long below) implements Limits<Number> {
        @Override
        public @Nullable String violation(Number value) {
            long bytes = value.longValue();
            if (bytes < least) {
                return "it is " + bytes + " bytes and must be at least " + size(least);
            }
            return bytes >= below ? "it is " + bytes + " bytes and must be less than " + size(below) : null;
        }

        /** In the largest unit that needs no fraction. */
        private static String size(long bytes) {
            for (int unit = 3; unit > 0 && bytes > 0; unit--) {
                if (bytes % (1L << (10 * unit)) == 0) {
                    return (bytes >> (10 * unit)) + " " + "KMG".charAt(unit - 1) + "iB";
                }
            }
            return bytes + " bytes";
        }

        @Override
        public Validator ofKafka() {
            return Range.atLeast(least);
        }
    }

    /** An empty text can be one of the choices. */
    record OneOf(List<String> choices) implements Limits<String> {
        @Override
        public @Nullable String violation(String value) {
            return choices.contains(value)
                    ? null
                    : "it is '" + value + "' and must be "
                            + choices.stream()
                                    .map(choice -> choice.isEmpty() ? "empty" : "'" + choice + "'")
                                    .collect(Collectors.joining(" or "));
        }

        @Override
        public Validator ofKafka() {
            return ValidString.in(choices.toArray(String[]::new));
        }
    }

    /** A list with at least one of the choices, and nothing else. */
    record SomeOf(List<String> choices) implements Limits<List<String>> {
        @Override
        public @Nullable String violation(List<String> value) {
            return !value.isEmpty() && choices.containsAll(value)
                    ? null
                    : "it is " + value + " and must be some of " + choices;
        }
    }

    /** A name, an IPv4 address, or an IPv6 address, which may have brackets and a zone. */
    record Host() implements Limits<String> {
        private static final Pattern HOST = Pattern.compile("[^\\s/@?#\"'\\\\]*");

        @Override
        public @Nullable String violation(String value) {
            return HOST.matcher(value).matches() ? null : "'" + value + "' is not the name or address of a host";
        }
    }
}
