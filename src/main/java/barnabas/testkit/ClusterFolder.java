package barnabas.testkit;

import barnabas.testkit.process.Waiting;
import barnabas.testkit.process.Watchdog;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The temporary folder of a cluster, with a folder for each broker. A {@link Watchdog} cleans it up when it is closed, or
 * else when the JVM ends.
 */
final class ClusterFolder implements AutoCloseable {
    /**
     * If the JVM has ended, the script first lets the other watchdogs end the brokers, which would create files again.
     * Events are kept with the logs, because they say why elections and rebalances happened.
     */
    private static final String CLEAN_UP = """
            keep=
            while read -r order && [ "$order" = keep-logs ]; do keep=yes; done
            [ "$order" = closed ] || sleep 1
            [ -n "$keep" ] || exec rm -rf -- "$1"
            for file in "$1"/broker-*/data/*; do
              [ "${file##*/}" = events ] || rm -rf -- "$file"
            done
            """;

    private static final Duration CLEAN_UP_MAX = Duration.ofMinutes(1);

    private final Path path;
    private final Process watchdog;

    ClusterFolder() {
        try {
            path = Files.createTempDirectory("barnabas-testkit-").toAbsolutePath();
            watchdog = Watchdog.start(CLEAN_UP, path.toString());
        } catch (IOException e) {
            throw new UncheckedIOException("The temporary folder of the brokers cannot be created: " + e, e);
        }
    }

    Path createForBroker(int id) {
        try {
            return Files.createDirectory(path.resolve("broker-" + id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized Path keepLogs() {
        order("keep-logs");
        return path;
    }

    /** Call this AFTER the brokers have ended. */
    @Override
    public synchronized void close() {
        order("closed");
        Waiting.forExit(watchdog, CLEAN_UP_MAX);
    }

    private void order(String line) {
        if (!watchdog.isAlive()) {
            return;
        }
        try {
            OutputStream pipe = watchdog.getOutputStream();
            pipe.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            pipe.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("The process that cleans up " + path + " has ended.", e);
        }
    }
}
