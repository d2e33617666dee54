package barnabas.client.net;

import akka.Done;
import akka.actor.Cancellable;
import akka.stream.Attributes;
import akka.stream.ClosedShape;
import akka.stream.javadsl.RunnableGraph;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import barnabas.client.net.Failure.Remedy;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The actor in which one source, sink or producer speaks the protocol. It runs on the client's dispatcher, and never
 * runs code of the application. It does not depend on the stream that has started it, so it can outlive that stream.
 *
 * <p>The actor is that of a stream with a single stage. This lets the connections run in the same actor, so a response
 * changes threads once less.
 */
public final class ClientActor implements Loop {
    /** What runs in the actor. All methods are called there. */
    public interface Client {
        void onStarted();

        /** The actor system is about to end. The result completes when the work in progress is done. */
        CompletionStage<Done> drain();

        /** The same once more, after all clients have drained. */
        default CompletionStage<Done> finish() {
            return drain();
        }

        /**
         * Called once, and last. The client must close its connections.
         *
         * @param failure null after {@link #stop}
         */
        void onStopped(@Nullable Failure failure);
    }

    private static final Failure TERMINATED = Failure.of(Remedy.GIVE_UP, "the actor system has terminated", null);

    private final ClientRuntime runtime;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Logic logic = new Logic();
    private final CompletableFuture<Done> stopped = new CompletableFuture<>();
    private volatile @Nullable Client client;
    private @Nullable Failure failure = TERMINATED;

    /** Creates an actor that keeps its tasks until {@link #start}. */
    public ClientActor(ClientRuntime runtime) {
        this.runtime = runtime;
    }

    public void start(Client started) {
        client = started;
        execute(started::onStarted);
        runtime.add(this);
        try {
            RunnableGraph.fromGraph(new Stage()).run(runtime.materializer());
        } catch (IllegalStateException terminated) {
            onStopped();
        }
    }

    /** Opens connections that run in this actor. */
    public Link.Opener links(ConnectionOptions options) {
        return (host, port, listener) ->
                new TcpLinks(logic.subFusingMaterializer(), this, options).open(host, port, listener);
    }

    /** Must be called in the actor. */
    public void stop() {
        failure = null;
        logic.completeStage();
    }

    /**
     * The tasks have a queue of their own, because Akka runs a callback that the actor itself has invoked BEFORE those
     * in its mailbox. A commit would overtake an older one, which would then overwrite it.
     */
    @Override
    public void execute(Runnable task) {
        if (!stopped.isDone()) {
            tasks.add(task);
            logic.next.invoke(Done.getInstance());
        }
    }

    @Override
    public Cancellable after(Duration delay, Runnable task) {
        return runtime.after(delay, () -> execute(task));
    }

    @Override
    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Completes when the client has taken the step, or has stopped. */
    CompletableFuture<?> ask(Function<Client, CompletionStage<Done>> step) {
        CompletableFuture<Done> done = new CompletableFuture<>();
        Client asked = client;
        if (asked != null) {
            execute(() -> step.apply(asked).thenAccept(done::complete));
        }
        return CompletableFuture.anyOf(done, stopped);
    }

    private void onStopped() {
        runtime.remove(this);
        try {
            if (client != null) {
                client.onStopped(failure);
            }
        } finally {
            stopped.complete(Done.getInstance());
        }
    }

    private final class Stage extends GraphStage<ClosedShape> {
        @Override
        public ClosedShape shape() {
            return ClosedShape.getInstance();
        }

        @Override
        public GraphStageLogic createLogic(Attributes attributes) {
            return logic;
        }
    }

    private final class Logic extends GraphStageLogic {
        private final AsyncCallback<Done> next = createAsyncCallback(invoked -> run(tasks.remove()));

        Logic() {
            super(ClosedShape.getInstance());
        }

        private void run(Runnable task) {
            try {
                task.run();
            } catch (RuntimeException bug) {
                failure = Failure.of(Remedy.UNKNOWN_OUTCOME, "the client has failed: " + bug, bug);
                throw bug;
            }
        }

        @Override
        public void preStart() {
            setKeepGoing(true);
        }

        @Override
        public void postStop() {
            onStopped();
        }
    }
}
