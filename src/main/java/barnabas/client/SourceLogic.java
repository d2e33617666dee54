package barnabas.client;

import akka.stream.SourceShape;
import barnabas.client.net.ClientRuntime;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The logic of the stage that an application materializes. It starts the source's actor, and reports its own end. */
abstract class SourceLogic<K, V, M> extends InboxLogic<M> {
    private final SourceSpec<K, V> spec;
    private final Outlets outlets;
    private final SourceControl control = new SourceControl();
    private @Nullable SourceActor source;

    SourceLogic(SourceShape<M> shape, SourceSpec<K, V> spec, Outlets outlets) {
        super(shape, outlets.main());
        this.spec = spec;
        this.outlets = outlets;
    }

    /** Called before the first element. */
    abstract void onStarted(SourceActor started, ConsumerPlugins<K, V> plugins);

    final Consumer.Control control() {
        return control;
    }

    @Override
    public final void preStart() {
        // The stage stays as long as the actor, because only a stage notices the end of its materializer.
        setKeepGoing(true);
        attach();
        CompletableFuture<ConsumerSettings<K, V>> enriched =
                spec.settings().enriched().toCompletableFuture();
        if (enriched.isDone()) {
            start(enriched);
        } else {
            Wakeup later = new Wakeup(this, () -> start(enriched));
            enriched.whenComplete((settings, failure) -> later.run());
            control.onEarlyStop(() -> outlets.end(null));
        }
    }

    private void start(CompletableFuture<ConsumerSettings<K, V>> enriched) {
        try {
            ConsumerSettings<K, V> settings = enriched.join();
            ConsumerSettings.Resolved resolved = spec.resolve(settings);
            ClientRuntime runtime = ClientRuntime.of(materializer().system());
            if (runtime.isTerminating()) {
                throw SourceActor.terminatingError();
            }
            ConsumerPlugins<K, V> plugins = settings.openPlugins();
            SourceActor started = new SourceActor(runtime, spec.with(settings), resolved, plugins, outlets);
            source = started;
            started.start();
            control.connect(started);
            started.ended().thenRun(new Wakeup(this, this::onActorEnded));
            onStarted(started, plugins);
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
