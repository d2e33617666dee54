package barnabas.client;

import barnabas.client.consume.Consumption;
import barnabas.client.net.Loop;
import java.time.Duration;
import java.util.function.Consumer;

/** Fails a source whose brokers stay silent, as {@link ConnectionCheckerSettings} says. Runs in the source's actor. */
final class ConnectionChecker {
    private final Loop loop;
    private final Consumption consumption;
    private final ConnectionCheckerSettings settings;
    private final Consumer<Throwable> failed;

    private ConnectionChecker(
            Loop loop, Consumption consumption, ConnectionCheckerSettings settings, Consumer<Throwable> failed) {
        this.loop = loop;
        this.consumption = consumption;
        this.settings = settings;
        this.failed = failed;
    }

    static void start(
            Loop loop, Consumption consumption, ConnectionCheckerSettings settings, Consumer<Throwable> failed) {
        if (settings.enable()) {
            new ConnectionChecker(loop, consumption, settings, failed).check(0);
        }
    }

    /** @param failures how many checks in a row had no response */
    private void check(int failures) {
        long responses = consumption.metadataResponses();
        consumption.requestMetadata();
        long waitMs = (long) (settings.checkInterval().toMillis() * Math.pow(settings.factor(), failures));
        loop.after(Duration.ofMillis(waitMs), () -> {
            if (consumption.metadataResponses() > responses) {
                check(0);
            } else if (failures < settings.maxRetries()) {
                check(failures + 1);
            } else {
                failed.accept(new KafkaConnectionFailed(failures + 1));
            }
        });
    }
}
