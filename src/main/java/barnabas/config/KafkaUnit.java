package barnabas.config;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/** The unit of a value in Kafka. The name of the setting ends with it. */
public enum KafkaUnit {
    AS_IS("", ChronoUnit.MILLIS),
    MILLISECONDS("ms", ChronoUnit.MILLIS),
    MINUTES("m", ChronoUnit.MINUTES),
    HOURS("h", ChronoUnit.HOURS);

    private final String suffix;
    private final ChronoUnit unit;

    KafkaUnit(String suffix, ChronoUnit unit) {
        this.suffix = suffix;
        this.unit = unit;
    }

    public static KafkaUnit of(String kafkaName) {
        return switch (kafkaName.substring(kafkaName.lastIndexOf('.') + 1)) {
            case "ms" -> MILLISECONDS;
            case "minutes" -> MINUTES;
            case "hours" -> HOURS;
            default -> AS_IS;
        };
    }

    /** Kafka's value as our configuration file writes it; -1 means "no limit" in every unit. */
    public String toConfigValue(String kafkas) {
        String value = kafkas.trim();
        return value.equals("-1") ? value : value + suffix;
    }

    /** The longest time that fits into a number of 31 bits, as which Kafka's tools read many times. */
    Duration maxIntDuration() {
        return Duration.of(Integer.MAX_VALUE, unit);
    }

    /** A value as Kafka writes it. */
    String text(Object value) {
        if (value instanceof Duration time) {
            return Long.toString(time.dividedBy(unit.getDuration()));
        }
        return value instanceof List<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                : value.toString();
    }
}
