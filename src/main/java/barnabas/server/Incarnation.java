package barnabas.server;

import akka.Done;
import akka.actor.BootstrapSetup;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AskPattern;
import akka.io.TcpMessage;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import barnabas.access.oauth.BearerTokens;
import barnabas.config.ConfigException;
import barnabas.server.config.AkkaSettings;
import barnabas.server.config.NodeConfig;
import barnabas.tls.BrokerCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a broker, from its start until it ends or must start again: an actor system, and the files that it has
 * open.
 */
final class Incarnation {
    /** How often the broker checks whether its certificates and the keys of the OAuth provider are up to date. */
    private static final Duration KEY_REFRESH_INTERVAL = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(Incarnation.class);

    /** Remoting takes a second to flush its messages when the actor system ends. */
    private static final Duration ABORT_CONNECTIONS_AFTER = Duration.ofSeconds(2);

    private static final String ALL_TCP_CONNECTIONS = "/system/IO-TCP/selectors/*/*";

    private final ActorSystem<NodeGuardian.Command> system;
    private final NodeStorage storage;
    private final CompletableFuture<BoundListeners> started;
    private final CompletableFuture<String> restartRequested;
    private final CompletionStage<Done> leaving;
    private final CompletionStage<Done> ended;

    private Incarnation(
            ActorSystem<NodeGuardian.Command> system,
            NodeStorage storage,
            CompletableFuture<BoundListeners> started,
            CompletableFuture<String> restartRequested,
            CompletionStage<Done> leaving) {
        this.system = system;
        this.storage = storage;
        this.started = started;
        this.restartRequested = restartRequested;
        this.leaving = leaving;
        // Without a shutdown hook that Akka waits for, its remoting ends by itself at a signal. Then the other brokers
        // would not learn that this one leaves.
        Cancellable onSignal = CoordinatedShutdown.get(system).addCancellableJvmShutdownHook(this::stop);
        this.ended = system.getWhenTerminated().whenComplete((done, cause) -> {
            onSignal.cancel();
            storage.close();
        });
        restartRequested.thenAccept(reason -> system.terminate());
    }

    /** Opens the data and starts the actors. Throws a {@link ConfigException} if one of them fails. */
    static Incarnation begin(NodeConfig config) {
        NodeStorage storage = NodeStorage.open(config);
        CompletableFuture<BoundListeners> started = new CompletableFuture<>();
        CompletableFuture<String> restartRequested = new CompletableFuture<>();
        CompletableFuture<Done> leaving = new CompletableFuture<>();
        try {
            ActorSystem<NodeGuardian.Command> system = ActorSystem.create(
                    NodeGuardian.create(
                            config,
                            storage,
                            started,
                            restartRequested::complete,
                            () -> leaving.complete(Done.getInstance())),
                    AkkaSettings.SYSTEM,
                    setup(config, storage.directory().root()));
            scheduleRefreshes(system, config);
            abortLastConnections(system.classicSystem());
            return new Incarnation(system, storage, started, restartRequested, leaving);
        } catch (RuntimeException refused) {
            storage.close();
            throw new ConfigException("the broker could not start: " + refused, refused);
        }
    }

    private static void scheduleRefreshes(ActorSystem<?> system, NodeConfig config) {
        List<Runnable> checks = new ArrayList<>();
        config.allCertificates().forEach(certificates -> checks.add(certificates::refresh));
        BearerTokens tokens = config.security().tokens();
        if (tokens != null) {
            tokens.refresh();
            checks.add(tokens::refresh);
        }
        if (!checks.isEmpty()) {
            system.scheduler()
                    .scheduleWithFixedDelay(
                            KEY_REFRESH_INTERVAL,
                            KEY_REFRESH_INTERVAL,
                            () -> checks.forEach(Runnable::run),
                            system.dispatchers().lookup(DispatcherSelector.blocking()));
        }
    }

    /**
     * The actor system ends only when the peers have closed the connections that remoting has closed on its side. A
     * peer that is cut off or paused does not, and this broker could not start again until then (rule F3).
     */
    private static void abortLastConnections(akka.actor.ActorSystem system) {
        Runnable abort = () ->
                system.actorSelection(ALL_TCP_CONNECTIONS).tell(TcpMessage.abort(), akka.actor.ActorRef.noSender());
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "abort-connections", () -> {
                    system.scheduler().scheduleOnce(ABORT_CONNECTIONS_AFTER, abort, system.dispatcher());
                    return CompletableFuture.completedFuture(Done.getInstance());
                });
    }

    private static ActorSystemSetup setup(NodeConfig config, Path dataDir) {
        ActorSystemSetup setup = ActorSystemSetup.create(BootstrapSetup.create(AkkaSettings.of(config, dataDir)));
        BrokerCertificates certificates = config.brokerCertificates();
        return certificates == null
                ? setup
                : setup.withSetup(SSLEngineProviderSetup.create(system -> new RemotingTls(certificates)));
    }

    /** Completes when the broker serves clients. If it fails, the caller must end the broker. */
    CompletionStage<BoundListeners> started() {
        return started;
    }

    /** Completes when the broker was told to leave its cluster (rule F8). Then the caller must {@link #stop} it. */
    CompletionStage<Done> leaving() {
        return leaving;
    }

    /** Completes when the broker's ports and data are free. */
    CompletionStage<Done> ended() {
        return ended;
    }

    /**
     * Why the broker must start again (rule F3): it was removed from its cluster, or found none. Empty if it ended for
     * another reason.
     */
    Optional<String> restartReason() {
        if (restartRequested.isDone()) {
            return Optional.of(restartRequested.join());
        }
        return CoordinatedShutdown.get(system)
                .getShutdownReason()
                .filter(CoordinatedShutdown.clusterJoinUnsuccessfulReason()::equals)
                .map(reason -> "the brokers that it wanted to join did not answer");
    }

    /** Ends the broker without waiting. See {@link #ended}. */
    void end() {
        system.terminate();
    }

    StopTimes stopTimes() {
        return storage.stopTimes();
    }

    /**
     * Answers the accepted requests, flushes the logs, marks the data as clean, and ends the broker. Blocks, but not
     * for long.
     */
    void stop() {
        if (ended.toCompletableFuture().isDone()) {
            return;
        }
        ActorRef<NodeGuardian.Command> guardian = system;
        Duration most = stopTimes().actors();
        try {
            NodeGuardian.Stopped stopped = AskPattern.<NodeGuardian.Command, NodeGuardian.Stopped>ask(
                            guardian, NodeGuardian.Stop::new, most, system.scheduler())
                    .toCompletableFuture()
                    .get(most.toMillis(), TimeUnit.MILLISECONDS);
            // Otherwise the journals still write, and the data directory stays locked until the actor system has ended.
            if (stopped == NodeGuardian.Stopped.LOGS_CLOSED) {
                storage.close();
            }
        } catch (ExecutionException | TimeoutException unclean) {
            LOG.warn("the broker did not stop cleanly within {} ms", most.toMillis(), unclean);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
        system.terminate();
    }
}
