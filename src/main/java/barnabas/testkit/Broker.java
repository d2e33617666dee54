package barnabas.testkit;

import barnabas.testkit.network.Channel;
import barnabas.testkit.process.LocalBroker;
import barnabas.testkit.process.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;

/**
 * A broker of a {@link BarnabasCluster}, and the faults that it can have. It keeps its ports and its data through all of
 * them. Faults can be combined, and ending one that the broker does not have changes nothing.
 */
public final class Broker {
    private final int id;
    private final LocalBroker process;
    private final BarnabasCluster cluster;
    private volatile boolean isStopped;
    private volatile boolean isPaused;
    private volatile boolean isIsolated;

    /** Something that waits for another process. */
    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    Broker(int id, LocalBroker process, BarnabasCluster cluster) {
        this.id = id;
        this.process = process;
        this.cluster = cluster;
    }

    /** Its id in Kafka's protocol. The first broker has 1. */
    public int id() {
        return id;
    }

    /** The address of its console, its HTTP API and its metrics. */
    public URI management() {
        return process.management();
    }

    /** The address of the schema registry on this broker, for clients that take only one. */
    public URI schemaRegistry() {
        return process.schemaRegistry();
    }

    /**
     * Ends the process with {@code kill -9}, and waits for its end. Its connections close, so clients and the other
     * brokers notice that at once.
     */
    public void kill() {
        isStopped = true;
        cluster.network().kill(process);
        isPaused = false;
    }

    /**
     * Starts the broker again. If it still runs, it first stops cleanly, as in a rolling restart.
     *
     * <p>This waits until the broker serves clients. It does not wait if the broker is isolated, or if a majority of the
     * brokers has a fault.
     *
     * @throws IllegalStateException if the cluster is closed, or with the broker's message if it ends during the wait
     */
    public void restart() {
        cluster.requireOpen();
        isStopped = true;
        if (process.isAlive()) {
            resume();
            process.terminate();
            perform(process::awaitExit);
        }
        isPaused = false;
        process.launch();
        isStopped = false;
        cluster.awaitServing();
    }

    /**
     * Stops the process until {@link #resume}, like a machine that hangs. Its connections stay open and get no answer,
     * so a client waits for its {@code request.timeout.ms}.
     *
     * @throws IllegalStateException if the broker does not run
     */
    public void pause() {
        if (!process.isAlive()) {
            throw new IllegalStateException("Broker " + id + " cannot be paused, because it does not run.");
        }
        perform(() -> Signals.pause(process.pid()));
        isPaused = true;
    }

    /** Lets the process continue after {@link #pause}, and returns at once. */
    public void resume() {
        if (isPaused) {
            perform(() -> Signals.resume(process.pid()));
            isPaused = false;
        }
    }

    /**
     * Cuts the broker off from the other brokers until {@link #reconnect}, also through a restart. Clients still reach
     * it, but it cannot replicate their records.
     *
     * @throws IllegalStateException if the cluster has only one broker, or if this machine lacks the loopback addresses
     *     from 127.0.0.2 on, as macOS does by default. The message has the command that adds them
     */
    public void isolate() {
        cluster.requireProxies();
        isIsolated = true;
        cluster.brokers().stream()
                .filter(other -> other.id != id)
                .forEach(other -> cluster.network().holdBoth(id, other.id, Channel.CLUSTER, Channel.LINK));
    }

    /** Connects the broker again with all brokers that are not isolated, and returns at once. */
    public void reconnect() {
        isIsolated = false;
        cluster.brokers().stream()
                .filter(other -> !other.isIsolated)
                .forEach(other -> cluster.network().release(id, other.id));
    }

    /** Whether all faults that the test has caused have ended. The broker may still be starting. */
    boolean hasNoFault() {
        return !isStopped && !isPaused && !isIsolated;
    }

    LocalBroker process() {
        return process;
    }

    AdminRequests requests() {
        return new AdminRequests(process.kafkaPort());
    }

    private static void perform(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The thread was interrupted while it waited for a broker.", interrupt);
        }
    }

    /** For example {@code broker 2 (paused)}. */
    @Override
    public String toString() {
        return "broker " + id + (process.isAlive() ? "" : " (not running)") + (isPaused ? " (paused)" : "")
                + (isIsolated ? " (isolated)" : "");
    }
}
