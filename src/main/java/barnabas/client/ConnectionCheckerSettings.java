package barnabas.client;

import com.typesafe.config.Config;
import java.time.Duration;
import scala.concurrent.duration.FiniteDuration;

/**
 * Makes a source fail when no broker responds any more. Without it, a source waits for offline brokers. The defaults
 * are in {@code reference.conf}, under {@code barnabas.client.consumer.connection-checker}.
 *
 * @param enable whether the source checks its connection
 * @param maxRetries how often a failed check is repeated before the source fails
 * @param checkInterval the time between two checks, while they succeed
 * @param factor each failed check multiplies the time until the next one by this
 */
public record ConnectionCheckerSettings(boolean enable, int maxRetries, Duration checkInterval, double factor) {
    /** @throws IllegalArgumentException if a value is out of range */
    public ConnectionCheckerSettings {
        if (maxRetries < 0) {
            throw new IllegalArgumentException("connection-checker.max-retries=" + maxRetries + " is negative");
        }
        if (checkInterval.isNegative() || checkInterval.isZero()) {
            throw new IllegalArgumentException(
                    "connection-checker.check-interval=" + checkInterval.toMillis() + "ms is not positive");
        }
        if (Double.isNaN(factor) || factor <= 0) {
            throw new IllegalArgumentException("connection-checker.backoff-factor=" + factor + " is not positive");
        }
    }

    /** The name of the section, within that of a consumer. */
    public static String configPath() {
        return "connection-checker";
    }

    /** Where the defaults are. */
    public static String fullConfigPath() {
        return ConsumerSettings.configPath() + "." + configPath();
    }

    /** Reads a section like {@code barnabas.client.consumer.connection-checker}. Missing keys have their defaults. */
    public static ConnectionCheckerSettings create(Config config) {
        Config all = config.withFallback(Defaults.reference(fullConfigPath()));
        return new ConnectionCheckerSettings(
                all.getBoolean("enable"),
                all.getInt("max-retries"),
                all.getDuration("check-interval"),
                all.getDouble("backoff-factor"));
    }

    /** Enabled checks. */
    public static ConnectionCheckerSettings create(int maxRetries, Duration checkInterval, double factor) {
        return new ConnectionCheckerSettings(true, maxRetries, checkInterval, factor);
    }

    /** Enabled checks, with the type of duration that Alpakka Kafka takes here. */
    public static ConnectionCheckerSettings create(int maxRetries, FiniteDuration checkInterval, double factor) {
        return create(maxRetries, Duration.ofNanos(checkInterval.toNanos()), factor);
    }

    /** No checks. The name is Alpakka Kafka's. */
    public static ConnectionCheckerSettings Disabled() {
        return create(Defaults.reference(fullConfigPath())).withEnable(false);
    }

    public ConnectionCheckerSettings withEnable(boolean newEnable) {
        return new ConnectionCheckerSettings(newEnable, maxRetries, checkInterval, factor);
    }

    public ConnectionCheckerSettings withMaxRetries(int newMaxRetries) {
        return new ConnectionCheckerSettings(enable, newMaxRetries, checkInterval, factor);
    }

    public ConnectionCheckerSettings withCheckInterval(Duration newCheckInterval) {
        return new ConnectionCheckerSettings(enable, maxRetries, newCheckInterval, factor);
    }

    public ConnectionCheckerSettings withFactor(double newFactor) {
        return new ConnectionCheckerSettings(enable, maxRetries, checkInterval, newFactor);
    }
}
