package barnabas.coordinator.transaction;

import barnabas.coordinator.Lead;
import barnabas.coordinator.ManualCoordinator;
import barnabas.coordinator.Work;
import barnabas.events.Events;
import barnabas.metrics.Meters;
import barnabas.model.TopicPartition;
import barnabas.partition.FetchResult;
import barnabas.partition.MemoryReplica;
import barnabas.records.BatchFields;
import barnabas.records.RecordBatches;
import barnabas.records.WireBytes;
import barnabas.transaction.TransactionRecord;
import barnabas.transaction.TransactionSettings;
import barnabas.transaction.TransactionState;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * A compacted partition of {@code __transaction_state} with many transactional ids. Each has one record, in a batch of its
 * own.
 */
final class StoredTransactions extends MemoryReplica {
    private static final long NOW_MS = 1_750_000_000_000L;

    private final int ids;
    private final int batchBytes;
    private final ByteBuffer log;

    StoredTransactions(int ids) {
        super(new TopicPartition("__transaction_state", 0), new Uuid(1, 2));
        this.ids = ids;
        this.batchBytes = batch(0).remaining();
        this.log = ByteBuffer.allocate(ids * batchBytes);
        for (int id = 0; id < ids; id++) {
            log.put(batch(id));
        }
        log.flip();
    }

    private static ByteBuffer batch(int id) {
        TransactionState committed = new TransactionState(
                1000 + id,
                1000 + id,
                TransactionState.NONE,
                (short) 7,
                (short) TransactionState.NONE,
                60_000,
                TransactionState.Status.COMPLETE_COMMIT,
                Set.of(),
                NOW_MS + id,
                NOW_MS + id,
                (short) 2);
        String name = "order-service-transactions-%06d".formatted(id);
        return RecordBatches.build(
                BatchFields.at(id, 1),
                List.of(TransactionRecordCodec.encode(new TransactionRecord(name, committed), NOW_MS)));
    }

    @Override
    public synchronized FetchResult fetch(long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch) {
        int from = Math.toIntExact(offset) * batchBytes;
        int bytes = Math.min(log.limit() - from, maxBytes / batchBytes * batchBytes);
        return new FetchResult(Errors.NONE, new WireBytes.InMemory(log.slice(from, bytes)), ids, ids, 0, null);
    }

    /** Loads all transactional ids, and takes over as their coordinator. */
    ActiveTransactions load() {
        ActiveTransactions.Parts parts = new ActiveTransactions.Parts(
                TransactionSettings.DEFAULTS,
                () -> CompletableFuture.completedFuture(OptionalLong.empty()),
                (partition, request, holds) -> CompletableFuture.completedFuture(Errors.NONE),
                Events.NONE,
                new Meters().transactions());
        ActiveTransactions loaded = parts.create(new Lead(this, 1, new NoWork(), Instant::now, System::nanoTime));
        ManualCoordinator coordinator = new ManualCoordinator(this, loaded, ids);
        coordinator.load();
        coordinator.begin();
        return loaded;
    }

    /** The transactions have ended, so there is nothing to write and there are no markers. */
    private static final class NoWork implements Work {
        @Override
        public <T> void whenDone(CompletionStage<T> work, BiConsumer<T, Throwable> then) {
            throw new IllegalStateException("unexpected work");
        }

        @Override
        public void later(Runnable step) {
            throw new IllegalStateException("unexpected work");
        }
    }
}
