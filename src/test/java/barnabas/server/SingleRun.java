package barnabas.server;

import akka.actor.typed.ActorSystem;
import barnabas.log.directory.FlakyStateLog;
import barnabas.server.config.AkkaSettings;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.Ports;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One run of a broker, as an {@link Incarnation}, with a {@code state.log} that can fail. It does not start again by
 * itself.
 */
final class SingleRun implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 60;

    final FlakyStateLog stateLog;
    /** Completes with the reason when the broker has closed by itself. */
    final CompletableFuture<String> out = new CompletableFuture<>();

    private final CompletableFuture<BoundListeners> started = new CompletableFuture<>();
    private final NodeStorage storage;
    private final ActorSystem<NodeGuardian.Command> system;

    SingleRun(NodeConfig given) {
        NodeConfig config = Ports.assignPorts(given);
        NodeStorage opened = NodeStorage.open(config);
        opened.stateLog().close();
        stateLog = new FlakyStateLog(opened.directory());
        opened.replaceStateLog(stateLog.log());
        storage = opened;
        system = ActorSystem.create(
                NodeGuardian.create(config, storage, started, out::complete, () -> {}),
                AkkaSettings.SYSTEM,
                AkkaSettings.of(config, storage.directory().root()));
    }

    /** Waits until the broker serves clients, and returns its address for them. */
    String bootstrap() {
        return started.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join()
                .kafka()
                .toString();
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        storage.close();
    }
}
