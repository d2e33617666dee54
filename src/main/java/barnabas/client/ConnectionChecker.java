package barnabas.client;

import barnabas.client.net.Loop;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Fails a source whose brokers stay silent, as {@link ConnectionCheckerSettings} says. Runs in the source's actor. */
final class ConnectionChecker {
    private final Loop loop;
    private final Runnable request;
    private final LongSupplier responses;
    private final ConnectionCheckerSettings settings;
    private final Consumer<Throwable> failed;

    private ConnectionChecker(
            Loop loop,
            Runnable request,
            LongSupplier responses,
            ConnectionCheckerSettings settings,
            Consumer<Throwable> failed) {
        this.loop = loop;
        this.request = request;
        this.responses = responses;
        this.settings = settings;
        this.failed = failed;
    }

    /**
     * @param request asks a broker for metadata
     * @param responses how often a broker has responded with metadata
     */
    static void start(
            Loop loop,
            Runnable request,
            LongSupplier responses,
            ConnectionCheckerSettings settings,
            Consumer<Throwable> failed) {
        if (settings.enable()) {
            new ConnectionChecker(loop, request, responses, settings, failed).check(0);
        }
    }

    /** @param failures how many checks in a row had no response */
    private void check(int failures) {
        long before = responses.getAsLong();
        request.run();
        long waitMs = (long) (settings.checkInterval().toMillis() * Math.pow(settings.factor(), failures));
        loop.after(Duration.ofMillis(waitMs), () -> {
            if (responses.getAsLong() > before) {
                check(0);
            } else if (failures < settings.maxRetries()) {
                check(failures + 1);
            } else {
                failed.accept(new KafkaConnectionFailed(failures + 1));
            }
        });
    }
}
