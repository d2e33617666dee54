package barnabas.server;

import akka.Done;
import barnabas.config.ConfigException;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.NodeConfig.Endpoint;
import barnabas.server.config.Ports;
import barnabas.server.config.SecurityWarnings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker in this process. There can be several, each with its own configuration and data. A broker that was removed
 * from its cluster starts again by itself, with the same number and data (rule F3). One that is told to leave
 * stops for good (rule F8). Thread-safe.
 */
public final class Node {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final Duration PAUSE_MIN = Duration.ofMillis(500);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(15);

    private final NodeConfig config;
    private final CompletableFuture<BoundListeners> started = new CompletableFuture<>();
    private final CompletableFuture<Done> ended = new CompletableFuture<>();
    private final CompletableFuture<Done> leaving = new CompletableFuture<>();
    private volatile Incarnation current;
    private @Nullable BoundListeners serving;
    private Duration pause = PAUSE_MIN;
    private boolean stopping;

    private Node(NodeConfig config) {
        this.config = config;
        this.current = begin();
    }

    /**
     * Starts a broker, and returns when it serves clients. Blocks as long as it has no cluster.
     *
     * @throws ConfigException if the broker cannot run with this configuration, for example because a port is taken or
     *     the data belongs to another broker. Nothing has changed then
     */
    public static Node start(NodeConfig given) {
        Node node = launch(given);
        node.awaitStart();
        return node;
    }

    /**
     * Starts a broker and returns at once. {@link #awaitStart} reports the result. Throws the same exceptions as
     * {@link #start}.
     */
    static Node launch(NodeConfig given) {
        NodeConfig config = Ports.assignPorts(given);
        List<Ports.BindAddress> wanted = new ArrayList<>(List.of(
                new Ports.BindAddress("barnabas.kafka", config.kafka()),
                new Ports.BindAddress("barnabas.management", config.management()),
                new Ports.BindAddress("barnabas.cluster", config.clusterBind()),
                new Ports.BindAddress("barnabas.replication", config.replicationBind())));
        config.listeners()
                .forEach((name, listener) ->
                        wanted.add(new Ports.BindAddress("barnabas.kafka.listeners." + name, listener.bind())));
        if (config.schemas().address() != null) {
            wanted.add(
                    new Ports.BindAddress("barnabas.schemas", config.schemas().address()));
        }
        Ports.requireFree(wanted);
        DataOwner.otherOwner(config.dataDir())
                .ifPresent(owner -> LOG.warn(
                        "data-dir={} belongs to the user {}, who may not be able to use the files that"
                                + " this broker writes",
                        config.dataDir(),
                        owner));
        return new Node(config);
    }

    /**
     * Blocks until the broker serves clients for the first time. If it cannot, it has ended, and this throws a
     * {@link ConfigException}.
     */
    void awaitStart() {
        try {
            started.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof ConfigException known
                    ? known
                    : ConfigException.temporary("the broker could not start: " + failed.getCause(), failed);
        } catch (InterruptedException stopped) {
            stop();
            Thread.currentThread().interrupt();
            throw new ConfigException("the start was interrupted", stopped);
        }
    }

    /** The address for Kafka clients. */
    public Endpoint kafka() {
        return servers().kafka();
    }

    /** The address for HTTP. */
    public Endpoint management() {
        return servers().management();
    }

    private synchronized BoundListeners servers() {
        if (serving == null) {
            throw new IllegalStateException("the broker does not serve yet");
        }
        return serving;
    }

    /**
     * Completes when the broker has ended, by itself or because it was stopped. Its ports and its data are free then.
     */
    public CompletionStage<Done> terminated() {
        return ended;
    }

    /** Completes when the broker begins to stop, because it was told to leave its cluster (rule F8). */
    CompletableFuture<Done> leaving() {
        return leaving;
    }

    /**
     * Stops the broker (rule F5). It hands over its leaderships, answers the accepted requests, flushes its logs and
     * marks its data as clean. It begins to leave the cluster, but does not wait for that: see {@link #terminated}.
     * Blocks, but not for long.
     */
    public void stop() {
        Incarnation last;
        synchronized (this) {
            stopping = true;
            last = current;
        }
        last.stop();
        started.completeExceptionally(new ConfigException("the broker was stopped before it had started"));
    }

    StopTimes stopTimes() {
        return current.stopTimes();
    }

    private Incarnation begin() {
        SecurityWarnings.of(config, Instant.now()).forEach(LOG::warn);
        Incarnation incarnation = Incarnation.begin(config);
        incarnation.started().whenComplete((servers, failure) -> onStarted(incarnation, servers, failure));
        incarnation.ended().whenComplete((done, failure) -> onEnded(incarnation));
        incarnation.leaving().thenRun(this::onLeaving);
        return incarnation;
    }

    private void onLeaving() {
        leaving.complete(Done.getInstance());
        Thread stop = new Thread(this::stop, "barnabas-leave");
        stop.setDaemon(true);
        stop.start();
    }

    private synchronized void onStarted(
            Incarnation incarnation, @Nullable BoundListeners servers, @Nullable Throwable failure) {
        if (servers != null) {
            serving = servers;
            pause = PAUSE_MIN;
            if (!started.complete(servers)) {
                LOG.info("broker={} has restarted and serves clients again", config.brokerId());
            }
            return;
        }
        if (started.isDone()) {
            LOG.error("broker={} cannot serve again", config.brokerId(), failure);
        }
        incarnation.end();
        started.completeExceptionally(failure == null ? new IllegalStateException("it ended") : failure);
    }

    private void onEnded(Incarnation incarnation) {
        Optional<String> reason = incarnation.restartReason();
        synchronized (this) {
            if (reason.isPresent() && !stopping && !started.isCompletedExceptionally()) {
                LOG.warn("broker={} starts again: {}", config.brokerId(), reason.get());
                Thread again = new Thread(this::restart, "barnabas-begin-anew");
                again.setDaemon(true);
                again.start();
                return;
            }
        }
        started.completeExceptionally(ConfigException.temporary("the broker ended before it had started", null));
        ended.complete(Done.getInstance());
    }

    /** The pauses between the attempts grow until the broker serves clients again. */
    private void restart() {
        while (true) {
            try {
                TimeUnit.MILLISECONDS.sleep(nextPause().toMillis());
                synchronized (this) {
                    if (!stopping) {
                        current = begin();
                        return;
                    }
                }
                ended.complete(Done.getInstance());
                return;
            } catch (ConfigException notYet) {
                LOG.warn("broker={} cannot restart yet and will try again: {}", config.brokerId(), notYet.getMessage());
            } catch (InterruptedException hurried) {
                Thread.currentThread().interrupt();
                ended.complete(Done.getInstance());
                return;
            }
        }
    }

    private synchronized Duration nextPause() {
        Duration now = pause;
        pause = pause.multipliedBy(2).compareTo(PAUSE_MAX) < 0 ? pause.multipliedBy(2) : PAUSE_MAX;
        return now;
    }
}
