package barnabas.client;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * Keeps a source from reading old records again after an unexpected offset reset. The defaults are in
 * {@code reference.conf}, under {@code barnabas.client.consumer.offset-reset-protection}.
 *
 * @param enable whether the source watches for resets
 * @param offsetThreshold a step back by more than this number of offsets counts as a reset
 * @param timeThreshold a step back to a record that is older by more than this time counts as a reset
 */
public record OffsetResetProtectionSettings(boolean enable, long offsetThreshold, Duration timeThreshold) {
    /** @throws IllegalArgumentException if a threshold is not positive */
    public OffsetResetProtectionSettings {
        if (offsetThreshold <= 0) {
            throw new IllegalArgumentException(
                    "offset-reset-protection.offset-threshold=" + offsetThreshold + " is not positive");
        }
        if (timeThreshold.isNegative() || timeThreshold.isZero()) {
            throw new IllegalArgumentException(
                    "offset-reset-protection.time-threshold=" + timeThreshold.toMillis() + "ms is not positive");
        }
    }

    /** The name of the section, within that of a consumer. */
    public static String configPath() {
        return "offset-reset-protection";
    }

    /**
     * Reads a section like {@code barnabas.client.consumer.offset-reset-protection}. Missing keys have their defaults.
     */
    public static OffsetResetProtectionSettings create(Config config) {
        Config all = config.withFallback(defaults());
        return new OffsetResetProtectionSettings(
                all.getBoolean("enable"), all.getLong("offset-threshold"), all.getDuration("time-threshold"));
    }

    /** Enabled protection. The name is Alpakka Kafka's. */
    public static OffsetResetProtectionSettings apply(long offsetThreshold, Duration timeThreshold) {
        return new OffsetResetProtectionSettings(true, offsetThreshold, timeThreshold);
    }

    /** No protection. The name is Alpakka Kafka's. */
    public static OffsetResetProtectionSettings Disabled() {
        return create(defaults()).withEnable(false);
    }

    private static Config defaults() {
        return Defaults.reference(ConsumerSettings.configPath() + "." + configPath());
    }

    public OffsetResetProtectionSettings withEnable(boolean newEnable) {
        return new OffsetResetProtectionSettings(newEnable, offsetThreshold, timeThreshold);
    }

    public OffsetResetProtectionSettings withOffsetThreshold(long newOffsetThreshold) {
        return new OffsetResetProtectionSettings(enable, newOffsetThreshold, timeThreshold);
    }

    public OffsetResetProtectionSettings withTimeThreshold(Duration newTimeThreshold) {
        return new OffsetResetProtectionSettings(enable, offsetThreshold, newTimeThreshold);
    }
}
