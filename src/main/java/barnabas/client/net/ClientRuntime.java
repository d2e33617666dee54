package barnabas.client.net;

import akka.Done;
import akka.actor.AbstractExtensionId;
import akka.actor.Cancellable;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.CoordinatedShutdown;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.stream.Materializer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import scala.jdk.javaapi.DurationConverters;

/**
 * What the clients of one actor system share: the materializer of their actors, and their part in Akka's coordinated
 * shutdown. Thread-safe.
 */
public final class ClientRuntime implements Extension {
    private static final String DISPATCHER = "barnabas.client.dispatcher";

    private static final AbstractExtensionId<ClientRuntime> ID = new AbstractExtensionId<>() {
        @Override
        public ClientRuntime createExtension(ExtendedActorSystem system) {
            return new ClientRuntime(system);
        }
    };

    private final Materializer materializer;
    private final Set<ClientActor> actors = ConcurrentHashMap.newKeySet();
    private final Set<Executor> queues = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private volatile boolean terminating;

    private ClientRuntime(ExtendedActorSystem system) {
        this.materializer = materializer(system);
        if (system.settings().config().getBoolean("akka.coordinated-shutdown.terminate-actor-system")) {
            // The last phase in which Akka's TCP still works. The application's own tasks usually come earlier.
            CoordinatedShutdown.get(system)
                    .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "barnabas-client", this::finish);
        }
    }

    public static ClientRuntime of(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /**
     * The application may shut down its own materializers, and block their dispatcher. Only the deprecated factory also
     * moves the materializer's supervisor and timers to another dispatcher.
     */
    @SuppressWarnings("deprecation")
    private static Materializer materializer(ExtendedActorSystem system) {
        return akka.stream.ActorMaterializer.create(
                akka.stream.ActorMaterializerSettings.create(system).withDispatcher(DISPATCHER),
                system,
                "barnabas-client");
    }

    Materializer materializer() {
        return materializer;
    }

    /** Runs a task on the client's dispatcher after a delay. A system that has terminated drops the task. */
    public Cancellable after(Duration delay, Runnable task) {
        try {
            return materializer.scheduleOnce(DurationConverters.toScala(delay), task);
        } catch (IllegalStateException terminated) {
            return Cancellable.alreadyCancelled();
        }
    }

    /** Whether the actor system is about to end. A consumer that joined its group now could not leave it. */
    public boolean isTerminating() {
        return terminating;
    }

    /** The system's end waits for the tasks that are in this queue by then, because they hand records to an actor. */
    public void awaitAtShutdown(Executor queue) {
        queues.add(queue);
    }

    void add(ClientActor actor) {
        actors.add(actor);
    }

    void remove(ClientActor actor) {
        actors.remove(actor);
    }

    /** Two rounds, because producers get more records while the consumers of their streams drain. */
    private CompletionStage<Done> finish() {
        terminating = true;
        CompletableFuture<?>[] emptied = Arrays.stream(queues.toArray(new Executor[0]))
                .map(queue -> CompletableFuture.runAsync(() -> {}, queue))
                .toArray(CompletableFuture<?>[]::new);
        return askAll(ClientActor.Client::drain)
                .thenCompose(drained -> CompletableFuture.allOf(emptied))
                .thenCompose(drained -> askAll(ClientActor.Client::finish));
    }

    private CompletionStage<Done> askAll(Function<ClientActor.Client, CompletionStage<Done>> step) {
        return CompletableFuture.allOf(
                        actors.stream().map(actor -> actor.ask(step)).toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> Done.getInstance());
    }
}
