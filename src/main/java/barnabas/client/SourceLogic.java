package barnabas.client;

import akka.stream.SourceShape;
import barnabas.client.net.ClientRuntime;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The logic of the stage that an application materializes. It starts the source's actor, and reports its own end. */
abstract class SourceLogic<K, V, M> extends InboxLogic<M> {
    private final ConsumerSettings<K, V> settings;
    private final Inbox<?> inbox;
    private final SourceControl control = new SourceControl();
    private @Nullable RunningSource source;

    SourceLogic(SourceShape<M> shape, ConsumerSettings<K, V> settings, Inbox<?> inbox) {
        super(shape, inbox);
        this.settings = settings;
        this.inbox = inbox;
    }

    /**
     * Creates the source's actor, and does not start it. Called before the first element.
     *
     * @throws ClientException if a setting is invalid, or is missing for this source
     */
    abstract RunningSource create(ClientRuntime runtime, ConsumerSettings<K, V> enriched);

    final Consumer.Control control() {
        return control;
    }

    @Override
    public final void preStart() {
        // The stage stays as long as the actor, because only a stage notices the end of its materializer.
        setKeepGoing(true);
        attach();
        CompletableFuture<ConsumerSettings<K, V>> enriched = settings.enriched().toCompletableFuture();
        if (enriched.isDone()) {
            start(enriched);
        } else {
            Wakeup later = new Wakeup(this, () -> start(enriched));
            enriched.whenComplete((completed, failure) -> later.run());
            control.onEarlyStop(() -> inbox.end(null));
        }
    }

    private void start(CompletableFuture<ConsumerSettings<K, V>> enriched) {
        try {
            ClientRuntime runtime = ClientRuntime.of(materializer().system());
            if (runtime.isTerminating()) {
                throw RunningSource.terminatingError();
            }
            RunningSource started = create(runtime, enriched.join());
            source = started;
            started.start();
            control.connect(started);
            started.ended().thenRun(new Wakeup(this, this::onActorEnded));
            emit();
        } catch (RuntimeException refused) {
            failStage(ClientException.unwrapped(refused));
        }
    }

    private void onActorEnded() {
        emit();
        setKeepGoing(false);
    }

    @Override
    final void onFailure(RuntimeException failure) {
        if (source != null) {
            source.fail(failure);
        }
    }

    @Override
    final void onEnded(boolean cleanly) {
        if (source == null) {
            control.onNeverStarted();
            setKeepGoing(false);
        } else {
            source.stageEnded(cleanly);
        }
    }

    @Override
    public final void postStop() {
        super.postStop();
        if (source != null) {
            source.onAbruptStop();
        }
    }
}
