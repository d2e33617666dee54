package barnabas.client;

import akka.Done;
import barnabas.client.net.ClientActor;
import barnabas.client.net.ClientRuntime;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.clients.producer.Partitioner;
import org.jspecify.annotations.Nullable;

/**
 * The actor of a producing stream or of a {@link SendProducer}. It takes serialized envelopes from any thread, with one
 * message for all that arrive while it is busy. Those who hand it envelopes limit how many are in progress.
 *
 * <p>Methods whose names begin with "on" run in the actor.
 */
abstract class EnvelopeWriter<K, V, P> implements ClientActor.Client {
    private static final Failure CLOSED = Failure.of(Remedy.RETRY, "the producer was closed", null);

    /** Called in the client's threads, so it must not block. */
    interface Listener<K, V, P> {
        /** The slot {@link Slot#isDone}. */
        void onDone(Slot<K, V, P> slot);

        /** {@link #isReady} or {@link #stopped} has changed. */
        void onChange();
    }

    /** What a writer is made of. */
    record Parts<K, V>(
            ClientRuntime runtime,
            ProducerSettings<K, V> settings,
            ProducerSettings.Resolved resolved,
            ProducerPlugins<K, V> plugins) {
        /** The caller must close the plugins. Throws a {@link ClientException} if a setting is invalid. */
        static <K, V> Parts<K, V> open(ClientRuntime runtime, ProducerSettings<K, V> settings) {
            return new Parts<>(runtime, settings, settings.resolve(), settings.openPlugins());
        }

        RecordEncoder<K, V> encoder() {
            return new RecordEncoder<>(plugins, resolved.produce());
        }
    }

    private final ClientActor actor;
    private final Parts<K, V> parts;
    private final Listener<K, V, P> listener;
    private final @Nullable CustomPartitioning partitioning;
    /** Keeps envelopes and commands in order on their way to the actor. */
    private final Executor inbound;
    /** Keeps results and the end in order on their way back. */
    private final Executor outbound;

    private final CompletableFuture<Throwable> stopped = new CompletableFuture<>();
    private final List<Runnable> whenIdle = new ArrayList<>();
    private final Object outboxLock = new Object();
    private List<Slot<K, V, P>> outbox = new ArrayList<>();
    private @Nullable ClientException refusal;
    private @Nullable Throwable failure;
    private int inProgress;

    EnvelopeWriter(Parts<K, V> parts, Listener<K, V, P> listener) {
        this.actor = new ClientActor(parts.runtime());
        this.parts = parts;
        this.listener = listener;
        Partitioner partitioner = parts.plugins().partitioner();
        this.partitioning = partitioner == null
                ? null
                : new CustomPartitioning(partitioner, actor, parts.resolved().produce());
        this.inbound = partitioner == null ? Runnable::run : CallbackQueue.inOrder();
        this.outbound = parts.plugins().interceptors().isEmpty() ? Runnable::run : CallbackQueue.inOrder();
    }

    abstract SenderParts sender();

    /** Must lead to {@link #finish(Slot)}, unless the actor stops first. */
    abstract void onEnvelope(Slot<K, V, P> slot);

    /** No more envelopes come for now, so none should wait for others. */
    abstract void onFlush();

    /** The stream fails for this reason. */
    abstract void onStreamFailure(Throwable reason);

    /** Nobody waits for results any more. Must lead to {@link #stop}. */
    abstract void onClose();

    /** Whether envelopes should be handed over yet. */
    boolean isReady() {
        return true;
    }

    final void start() {
        actor.start(this);
    }

    final void write(Slot<K, V, P> slot) {
        if (partitioning == null) {
            submit(slot);
        } else {
            inbound.execute(() -> {
                partitioning.place(slot);
                submit(slot);
            });
        }
    }

    private void submit(Slot<K, V, P> slot) {
        ClientException refused;
        synchronized (outboxLock) {
            refused = refusal;
            if (refused == null) {
                if (outbox.isEmpty()) {
                    actor.execute(this::onOutbox);
                }
                outbox.add(slot);
            }
        }
        if (refused != null) {
            slot.refuse(refused);
            report(slot);
        }
    }

    private List<Slot<K, V, P>> takeOutbox() {
        synchronized (outboxLock) {
            List<Slot<K, V, P>> taken = outbox;
            outbox = new ArrayList<>();
            return taken;
        }
    }

    private void onOutbox() {
        List<Slot<K, V, P>> slots = takeOutbox();
        inProgress += slots.size();
        slots.forEach(this::onEnvelope);
    }

    final void flush() {
        command(this::onFlush);
    }

    final void streamFailed(Throwable reason) {
        command(() -> onStreamFailure(reason));
    }

    /** Stops when the work in progress is done, or after {@code close-timeout}. */
    final void close() {
        command(this::onClose);
        actor.after(parts.settings().closeTimeout(), actor::stop);
    }

    /** Stops at once. Records that are not sent yet stay unwritten. */
    final void abandon() {
        actor.execute(actor::stop);
    }

    private void command(Runnable task) {
        inbound.execute(() -> actor.execute(task));
    }

    /** Completes, in a thread that must not be blocked, with the reason why further envelopes are not written. */
    final CompletableFuture<Throwable> stopped() {
        return stopped;
    }

    /** True a moment before {@link #stopped} completes, and before the envelopes in progress fail. */
    final boolean hasStopped() {
        synchronized (outboxLock) {
            return refusal != null;
        }
    }

    @Override
    public final void onStarted() {
        sender().start(partitioning == null ? brokers -> {} : partitioning::onMetadata);
    }

    @Override
    public final CompletionStage<Done> drain() {
        CompletableFuture<Done> drained = new CompletableFuture<>();
        command(() -> {
            onFlush();
            whenIdle(() -> drained.complete(Done.getInstance()));
        });
        return drained;
    }

    final ClientActor actor() {
        return actor;
    }

    final Listener<K, V, P> listener() {
        return listener;
    }

    /** Runs the task as soon as no envelope is in progress. */
    final void whenIdle(Runnable task) {
        if (inProgress == 0) {
            task.run();
        } else {
            whenIdle.add(task);
        }
    }

    final void finish(Slot<K, V, P> slot) {
        report(slot);
        if (--inProgress == 0 && !whenIdle.isEmpty()) {
            List<Runnable> tasks = List.copyOf(whenIdle);
            whenIdle.clear();
            tasks.forEach(actor::execute);
        }
    }

    private void report(Slot<K, V, P> slot) {
        if (parts.plugins().interceptors().isEmpty()) {
            reportNow(slot);
        } else {
            outbound.execute(() -> {
                slot.parts().forEach(part -> intercept(slot, part));
                reportNow(slot);
            });
        }
    }

    private void reportNow(Slot<K, V, P> slot) {
        slot.finish();
        listener.onDone(slot);
    }

    private void intercept(Slot<K, V, P> slot, Slot<K, V, P>.Part part) {
        Interceptors.onAcknowledgement(
                parts.plugins().interceptors(),
                part.metadata(),
                part.metadata() == null ? slot.failure() : null,
                part.record().headers());
    }

    /** Must be called in the actor. */
    final void stop(@Nullable Throwable reason) {
        failure = reason;
        actor.stop();
    }

    @Override
    public void onStopped(@Nullable Failure abrupt) {
        Failure closed = failure == null ? CLOSED : ClientException.failure(failure);
        Failure cause = abrupt == null ? closed : abrupt;
        ClientException refused = ClientException.of(cause);
        synchronized (outboxLock) {
            refusal = refused;
        }
        if (partitioning != null) {
            partitioning.onStopped(refused);
        }
        sender().abandon(cause);
        for (Slot<K, V, P> slot : takeOutbox()) {
            slot.refuse(refused);
            report(slot);
        }
        Throwable reason = failure == null ? refused : failure;
        inbound.execute(() -> outbound.execute(() -> {
            stopped.complete(reason);
            listener.onChange();
        }));
    }
}
