package barnabas.broker.queue;

import barnabas.model.TopicIdPartition;
import barnabas.partition.Replica;
import barnabas.queue.OffsetRange;
import barnabas.queue.QueueSettings;
import barnabas.queue.Read;
import barnabas.queue.Scan;
import barnabas.queue.SharePartitionRef;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries out scans and reads: at once if that needs no disk and no decompression, and else on the cold pool. */
final class LogReads {
    /** Limit of one response. Its batches are in memory. */
    private static final int RESPONSE_BYTES_MAX = 8 << 20;

    /** Clients ask again at once, and would have the same damaged batch read again and again (rule Q3). */
    private static final Executor AFTER_A_FAILURE =
            CompletableFuture.delayedExecutor(25, TimeUnit.MILLISECONDS, Runnable::run);

    /** The result of a {@link Read}: what each part has found, and the batches of each partition. */
    record Batches(List<Read.Found> found, Map<TopicIdPartition, ByteBuffer> bytes) {
        private static Batches none(int parts) {
            return new Batches(Collections.nCopies(parts, new Read.Found(false, List.of(), List.of())), Map.of());
        }

        private boolean hasOnlyFailed() {
            return found.stream().anyMatch(Read.Found::failed) && isEmpty();
        }

        private boolean isEmpty() {
            return found.stream().allMatch(part -> part.inResponse().isEmpty());
        }
    }

    /** The locked offsets of one log. */
    record Part(BatchCache.Log log, List<OffsetRange> ranges) {}

    /** Work that returns null if it must not block, and would. */
    private interface Work<T> {
        @Nullable T run(boolean mayBlock);
    }

    private final Function<TopicIdPartition, @Nullable Replica> replicas;
    private final Executor coldReads;
    private final BatchCache cache;

    LogReads(Function<TopicIdPartition, @Nullable Replica> replicas, Executor coldReads, BatchCache cache) {
        this.replicas = replicas;
        this.coldReads = coldReads;
        this.cache = cache;
    }

    CompletableFuture<Scan.Result> scan(Scan scan) {
        BatchCache.Log log = logOf(scan.partition());
        return scan(log, scan.ranges(), scan.maxRecords(), scan.readCommitted(), scan.needsKeysAndHeaders());
    }

    CompletableFuture<Scan.Result> scan(
            BatchCache.Log log,
            List<OffsetRange> ranges,
            int records,
            boolean readCommitted,
            boolean needsKeysAndHeaders) {
        return run(
                mayBlock -> {
                    BatchSource source = source(log, mayBlock);
                    Scan.Result result = new LogScan(source, records, needsKeysAndHeaders).run(ranges, readCommitted);
                    return source.wouldBlock() ? null : result;
                },
                () -> new Scan.Result(false, List.of(), ranges.get(0).first(), 0, List.of()));
    }

    /** Finds the first record of a range, on the caller's thread. Blocks. */
    Scan.Result scanFirst(BatchCache.Log log, OffsetRange range, QueueSettings settings) {
        return new LogScan(source(log, true), 1, settings.delayHeaders()).run(List.of(range), settings.readCommitted());
    }

    /** @param room the bytes that the connection can take now. With 0, nothing is read (rule Q4) */
    CompletableFuture<Batches> read(Read read, int room) {
        List<Part> parts = read.parts().stream()
                .map(part -> new Part(logOf(part.partition()), part.ranges()))
                .toList();
        return read(parts, Math.min(Math.min(read.maxBytes(), room), RESPONSE_BYTES_MAX), room > 0);
    }

    /** @param atLeastOne whether the first batch may exceed {@code maxBytes} */
    CompletableFuture<Batches> read(List<Part> parts, int maxBytes, boolean atLeastOne) {
        return run(mayBlock -> tryRead(parts, maxBytes, atLeastOne, mayBlock), () -> Batches.none(parts.size()))
                .thenCompose(read -> read.hasOnlyFailed()
                                || (read.isEmpty() && parts.stream().anyMatch(this::isOnlyInStore))
                        ? CompletableFuture.supplyAsync(() -> read, AFTER_A_FAILURE)
                        : CompletableFuture.completedFuture(read));
    }

    /** Clients would ask again at once, for as long as the store takes (rule U31). */
    private boolean isOnlyInStore(Part part) {
        Replica replica = replicas.apply(part.log().partition());
        return replica != null
                && part.ranges().stream().anyMatch(range -> replica.store().hasOnlyCopyOf(range.first()));
    }

    private @Nullable Batches tryRead(List<Part> parts, int maxBytes, boolean atLeastOne, boolean mayBlock) {
        List<PartitionRead> reads = new ArrayList<>();
        int size = 0;
        // Hundreds of partitions may follow, and each would load a batch only to find that it does not fit.
        boolean full = false;
        for (Part part : parts) {
            PartitionRead next = new PartitionRead(source(part.log(), mayBlock));
            next.run(part.ranges(), full ? 0 : maxBytes - size, atLeastOne && size == 0);
            if (next.wouldBlock()) {
                return null;
            }
            size += next.size();
            full |= next.lackedRoom();
            reads.add(next);
        }
        Map<TopicIdPartition, ByteBuffer> bytes = new HashMap<>();
        for (int index = 0; index < parts.size(); index++) {
            bytes.put(parts.get(index).log().partition(), reads.get(index).takeBytes());
        }
        return new Batches(reads.stream().map(PartitionRead::found).toList(), bytes);
    }

    /** @param nothingReached the result if the pool is full. The leader then tries again (rule Q14) */
    private <T> CompletableFuture<T> run(Work<T> work, Supplier<T> nothingReached) {
        T atOnce = work.run(false);
        if (atOnce != null) {
            return CompletableFuture.completedFuture(atOnce);
        }
        try {
            return CompletableFuture.supplyAsync(() -> Objects.requireNonNull(work.run(true)), coldReads);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.supplyAsync(nothingReached, AFTER_A_FAILURE);
        }
    }

    private static BatchCache.Log logOf(SharePartitionRef partition) {
        return new BatchCache.Log(partition.topicIdPartition(), partition.leaderEpoch());
    }

    private BatchSource source(BatchCache.Log log, boolean mayBlock) {
        return new BatchSource(replicas.apply(log.partition()), log, cache, mayBlock);
    }
}
