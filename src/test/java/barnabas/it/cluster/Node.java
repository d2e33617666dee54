package barnabas.it.cluster;

import barnabas.testkit.process.Signals;
import java.io.IOException;
import java.nio.file.Path;

/** A broker of a cluster, in its own process. It keeps its ports and data when it restarts. */
public interface Node extends AutoCloseable {
    int id();

    /** Starts the process and returns at once. */
    void launch() throws IOException;

    /** Waits after {@link #launch} until the broker reports that it serves clients. */
    void awaitStarted();

    default void start() throws IOException {
        launch();
        awaitStarted();
    }

    /** Sends SIGKILL, which also ends a paused broker. */
    void kill() throws InterruptedException;

    /** Sends SIGTERM, waits for the end, and returns the exit code. */
    int terminate() throws InterruptedException;

    boolean isAlive();

    long pid();

    /** The address for clients. */
    String bootstrap();

    /** The data directory. */
    Path dataDir();

    /** The folder of a partition's segments. */
    Path partitionFolder(String topic, int partition);

    /** The log of all its runs. */
    String log();

    default void pause() throws IOException, InterruptedException {
        Signals.pause(pid());
    }

    default void resume() throws IOException, InterruptedException {
        Signals.resume(pid());
    }

    @Override
    void close();
}
