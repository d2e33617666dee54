package barnabas.broker.queue;

import barnabas.model.TopicIdPartition;
import barnabas.queue.OffsetRange;
import barnabas.queue.Read;
import barnabas.queue.Scan;
import barnabas.queue.SharePartition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Carries out scans and reads: at once if that needs no disk and no decompression, and else on the cold pool. */
final class LogReads {
    /** Limit of one response. Its batches are in memory. */
    private static final int RESPONSE_BYTES_MAX = 8 << 20;

    /** The result of a {@link Read}: what each part has found, and the batches of each partition. */
    record Batches(List<Read.Found> found, Map<TopicIdPartition, ByteBuffer> bytes) {}

    /** Work that returns null if it must not block, and would. */
    private interface Work<T> {
        @Nullable T run(boolean mayBlock);
    }

    private final QueueContext context;
    private final BatchCache cache;

    LogReads(QueueContext context, BatchCache cache) {
        this.context = context;
        this.cache = cache;
    }

    CompletableFuture<Scan.Result> scan(Scan scan) {
        BatchCache.Log log = logOf(scan.of());
        return scan(log, scan.ranges(), scan.records(), scan.readCommitted(), scan.opensBatches());
    }

    CompletableFuture<Scan.Result> scan(
            BatchCache.Log log, List<OffsetRange> ranges, int records, boolean readCommitted, boolean opensBatches) {
        return run(mayBlock -> {
            BatchSource source = source(log, mayBlock);
            Scan.Result result = new LogScan(source, records, opensBatches).run(ranges, readCommitted);
            return source.wouldBlock() ? null : result;
        });
    }

    /** @param room the bytes that the connection can take now. With 0, nothing is read (rule Q4) */
    CompletableFuture<Batches> read(Read read, int room) {
        return run(mayBlock -> {
            int maxBytes = Math.min(Math.min(read.maxBytes(), room), RESPONSE_BYTES_MAX);
            List<PartRead> parts = new ArrayList<>();
            int size = 0;
            for (Read.Part part : read.parts()) {
                PartRead next = new PartRead(source(logOf(part.of()), mayBlock));
                next.run(part.ranges(), maxBytes - size, room > 0 && size == 0);
                if (next.wouldBlock()) {
                    return null;
                }
                size += next.size();
                parts.add(next);
            }
            Map<TopicIdPartition, ByteBuffer> bytes = new HashMap<>();
            for (int index = 0; index < parts.size(); index++) {
                bytes.put(read.parts().get(index).of().key(), parts.get(index).takeBytes());
            }
            return new Batches(parts.stream().map(PartRead::found).toList(), bytes);
        });
    }

    private <T> CompletableFuture<T> run(Work<T> work) {
        T atOnce = work.run(false);
        return atOnce != null
                ? CompletableFuture.completedFuture(atOnce)
                : CompletableFuture.supplyAsync(() -> Objects.requireNonNull(work.run(true)), context.coldReads());
    }

    private static BatchCache.Log logOf(SharePartition partition) {
        return new BatchCache.Log(partition.key(), partition.leaderEpoch());
    }

    private BatchSource source(BatchCache.Log log, boolean mayBlock) {
        return new BatchSource(context.replica(log.partition()), log, cache, mayBlock);
    }
}
