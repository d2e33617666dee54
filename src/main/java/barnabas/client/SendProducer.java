package barnabas.client;

import akka.Done;
import akka.NotUsed;
import akka.actor.ClassicActorSystemProvider;
import barnabas.client.ProducerMessage.Envelope;
import barnabas.client.ProducerMessage.Result;
import barnabas.client.ProducerMessage.Results;
import barnabas.client.net.ClientRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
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
    /** What has become of one record of {@link #sendEach}. */
    public sealed interface Outcome {
        /** The record is acknowledged. */
        record Written(RecordMetadata metadata) implements Outcome {}

        /** The advice of the failure says whether the record may have been written. */
        record Failed(ClientException failure) implements Outcome {}
    }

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
        return accept(result -> {
            Slot<K, V, P> slot = encode(envelope);
            slot.afterResult(() -> report(() -> complete(result, slot)));
            write(writer(), slot);
        });
    }

    /**
     * Writes each record as {@link #send} does, in their order, and costs less. The list counts as one envelope. The result has an
     * outcome for each record, and completes when all are known. It only fails if none of the records was sent.
     */
    public CompletionStage<List<Outcome>> sendEach(List<ProducerRecord<K, V>> records) {
        List<ProducerRecord<K, V>> fixed = List.copyOf(records);
        return accept(result -> {
            List<Slot<K, V, NotUsed>> slots = new ArrayList<>(fixed.size());
            for (ProducerRecord<K, V> record : fixed) {
                slots.add(encode(ProducerMessage.single(record)));
            }
            EnvelopeWriter<K, V, Object> to = writer();
            AtomicInteger open = new AtomicInteger(slots.size() + 1); // one more, so that an empty list ends too
            Runnable countDown = () -> {
                if (open.decrementAndGet() == 0) {
                    report(() -> result.complete(
                            slots.stream().map(SendProducer::outcome).toList()));
                }
            };
            for (Slot<K, V, NotUsed> slot : slots) {
                slot.afterResult(countDown);
                write(to, slot);
            }
            countDown.run();
        });
    }

    private static Outcome outcome(Slot<?, ?, ?> slot) {
        ClientException failure = slot.failure();
        return failure == null ? new Outcome.Written(slot.metadata(0)) : new Outcome.Failed(failure);
    }

    /** @param write runs in the queue {@code sending}, and must lead to one {@link #report} unless it throws */
    private <R> CompletionStage<R> accept(Consumer<CompletableFuture<R>> write) {
        int max = settings.parallelism();
        if (accepted.getAndUpdate(count -> Math.min(count + 1, max)) >= max) {
            return CompletableFuture.failedFuture(
                    ClientException.retry("parallelism=" + max + " envelopes are already in progress"));
        }
        CompletableFuture<R> result = new CompletableFuture<>();
        sending.execute(() -> {
            try {
                requireOpen();
                write.accept(result);
            } catch (RuntimeException | Error refusal) {
                report(() -> result.completeExceptionally(ClientException.unwrapped(refusal)));
            }
        });
        return result;
    }

    private <P> Slot<K, V, P> encode(Envelope<K, V, P> envelope) {
        return parts().encoder().encode(envelope);
    }

    @SuppressWarnings("unchecked") // the writer does not look at what an envelope passes through
    private void write(EnvelopeWriter<K, V, Object> to, Slot<K, V, ?> slot) {
        to.write((Slot<K, V, Object>) slot);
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

    private void requireOpen() {
        if (refusing) {
            throw ClientException.giveUp("the producer is closed", null);
        }
    }

    private EnvelopeWriter<K, V, Object> writer() {
        if (writer == null || writer.hasStopped()) {
            writer = new PlainWriter<>(parts(), new EnvelopeWriter.Listener<>() {
                @Override
                public void onDone(Slot<K, V, Object> slot) {
                    slot.afterResult().run();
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
