package barnabas.client;

import akka.Done;
import akka.actor.ClassicActorSystemProvider;
import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.ProducerMessage.Result;
import barnabas.client.ProducerMessage.Results;
import barnabas.client.net.ClientRuntime;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Writes single records, outside of streams. Thread-safe.
 *
 * <p>At most {@code parallelism} envelopes can be in progress, and a single record counts as one. Further ones are
 * refused with {@link ClientException.Advice#RETRY}, because nothing else slows down the callers. Wait for earlier
 * results before you send more.
 *
 * <p>The callbacks of the results run in threads of the client, and may block, even for another result.
 */
public final class SendProducer<K, V> {
    private final ClientRuntime runtime;
    private final ProducerSettings<K, V> settings;
    private final CompletableFuture<ProducerSettings<K, V>> enriched;
    /** Serializes records and starts writers, so that {@link #send} never blocks. */
    private final CallbackQueue sending = CallbackQueue.inOrder();

    private final CallbackQueue results = CallbackQueue.forResults();
    /** Envelopes that were accepted and whose result has not been passed on yet. */
    private final AtomicInteger accepted = new AtomicInteger();

    private final AtomicBoolean closing = new AtomicBoolean();
    private final CompletableFuture<Done> closed = new CompletableFuture<>();
    private final Map<Slot<K, V, Object>, Runnable> reports = new ConcurrentHashMap<>();

    // Only used in the queue `sending`.
    private EnvelopeWriter.@Nullable Parts<K, V> parts;
    private @Nullable EnvelopeWriter<K, V, Object> writer;
    private boolean refusing;

    /**
     * Creates a producer, which connects at once. If no broker responds within {@code bootstrap-timeout}, the sends
     * that wait fail, and the next one connects anew. If the settings are invalid, all sends fail.
     */
    public SendProducer(ProducerSettings<K, V> settings, ClassicActorSystemProvider system) {
        this.runtime = ClientRuntime.of(system);
        this.settings = settings;
        this.enriched = settings.enriched().toCompletableFuture();
        runtime.awaitAtShutdown(sending);
        // Each send reports a failure of this, when it tries again.
        CompletableFuture.runAsync(this::writer, sending);
    }

    /** The same as {@link #SendProducer(ProducerSettings, ClassicActorSystemProvider)}. */
    public static <K, V> SendProducer<K, V> create(ProducerSettings<K, V> settings, ClassicActorSystemProvider system) {
        return new SendProducer<>(settings, system);
    }

    /**
     * Writes a record. The result completes when the record is acknowledged. It fails with a {@link ClientException}.
     * Callbacks such as {@code exceptionally} get it as the cause of a {@code CompletionException}.
     */
    public CompletionStage<RecordMetadata> send(ProducerRecord<K, V> record) {
        return sendEnvelope(ProducerMessage.single(record)).thenApply(results -> metadata(results));
    }

    private static <K, V, P> RecordMetadata metadata(Results<K, V, P> results) {
        if (results instanceof Result<K, V, P> result) {
            return result.metadata();
        }
        throw new IllegalStateException("unexpected results of a single record: " + results);
    }

    /**
     * Writes the records of an envelope. The result completes when all of them are acknowledged. It fails with a
     * {@link ClientException} if any record fails. The advice concerns only the first record that failed. Others may
     * have been written, and sending the envelope again would write them twice.
     */
    public <P> CompletionStage<Results<K, V, P>> sendEnvelope(Envelope<K, V, P> envelope) {
        int max = settings.parallelism();
        if (accepted.getAndUpdate(count -> Math.min(count + 1, max)) >= max) {
            return CompletableFuture.failedFuture(
                    ClientException.retry("parallelism=" + max + " envelopes are already in progress"));
        }
        CompletableFuture<Results<K, V, P>> result = new CompletableFuture<>();
        sending.execute(() -> write(envelope, result));
        return result;
    }

    @SuppressWarnings("unchecked") // the writer does not look at what an envelope passes through
    private <P> void write(Envelope<K, V, P> envelope, CompletableFuture<Results<K, V, P>> result) {
        try {
            EnvelopeWriter<K, V, Object> to = writer();
            Slot<K, V, P> slot = parts().encoder().encode(envelope);
            reports.put((Slot<K, V, Object>) slot, () -> complete(result, slot));
            to.write((Slot<K, V, Object>) slot);
        } catch (RuntimeException | Error refusal) {
            report(() -> result.completeExceptionally(ClientException.unwrapped(refusal)));
        }
    }

    private static <K, V, P> void complete(CompletableFuture<Results<K, V, P>> result, Slot<K, V, P> slot) {
        ClientException failure = slot.failure();
        if (failure == null) {
            result.complete(slot.results());
        } else {
            result.completeExceptionally(failure);
        }
    }

    private void report(Runnable completion) {
        results.execute(() -> {
            accepted.decrementAndGet(); // first, because the caller may react to the result with another record
            completion.run();
        });
    }

    private EnvelopeWriter.Parts<K, V> parts() {
        if (parts == null) {
            parts = EnvelopeWriter.Parts.open(runtime, enriched.join());
        }
        return parts;
    }

    private EnvelopeWriter<K, V, Object> writer() {
        if (refusing) {
            throw ClientException.giveUp("the producer is closed", null);
        }
        if (writer == null || writer.hasStopped()) {
            writer = new PlainWriter<>(parts(), new EnvelopeWriter.Listener<>() {
                @Override
                public void onDone(Slot<K, V, Object> slot) {
                    report(Objects.requireNonNull(reports.remove(slot)));
                }

                @Override
                public void onChange() {}
            });
            writer.start();
        }
        return writer;
    }

    /**
     * Disconnects when all records in progress are acknowledged, or after {@code close-timeout}. Further records are
     * refused. Records without an acknowledgement fail then: with {@link ClientException.Advice#OUTCOME_UNKNOWN} if
     * they may have been written, otherwise with {@link ClientException.Advice#RETRY}.
     */
    public CompletionStage<Done> close() {
        if (closing.compareAndSet(false, true)) {
            sending.execute(this::closeWriter);
        }
        return closed;
    }

    private void closeWriter() {
        refusing = true;
        if (writer == null) {
            closePlugins();
        } else {
            writer.close();
            writer.stopped().thenRunAsync(this::closePlugins, sending);
        }
    }

    private void closePlugins() {
        if (parts != null) {
            parts.plugins().close();
        }
        results.execute(() -> closed.complete(Done.getInstance()));
    }
}
