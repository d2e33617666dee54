package barnabas.config;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import org.apache.kafka.common.config.ConfigDef.Validator;
import org.apache.kafka.common.config.ConfigException;

/** The values of {@code share.auto.offset.reset}. */
public final class ShareStart implements Validator {
    public static final String EARLIEST = "earliest";
    public static final String LATEST = "latest";
    private static final String BY_DURATION = "by_duration:";

    ShareStart() {}

    /** The milliseconds of a value such as {@code by_duration:PT1H}. Negative for any other text. */
    public static long durationMs(String value) {
        try {
            return value.startsWith(BY_DURATION)
                    ? Duration.parse(value.substring(BY_DURATION.length())).toMillis()
                    : -1;
        } catch (DateTimeParseException | ArithmeticException unreadable) {
            return -1;
        }
    }

    @Override
    public void ensureValid(String name, Object value) {
        if (!value.equals(EARLIEST) && !value.equals(LATEST) && durationMs((String) value) < 0) {
            throw new ConfigException(name, value, "use earliest, latest, or a duration such as by_duration:PT1H");
        }
    }

    @Override
    public String toString() {
        return "[earliest, latest, by_duration:PnDTnHnMn.nS]";
    }
}
