package barnabas.broker.queue;

import barnabas.model.ShareStatus;
import barnabas.model.ShareWait;
import barnabas.model.TopicIdPartition;
import barnabas.partition.Replica;
import barnabas.queue.LogState;
import barnabas.queue.Now;
import barnabas.queue.OffsetRange;
import barnabas.queue.QueueSettings;
import barnabas.queue.Scan;
import barnabas.queue.Span;
import barnabas.records.BatchHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when unfinished records are due, for one STATUS request (rule Q37). Each scrape asks for all partitions, so
 * it reads only the headers of batches where these suffice. Blocks. Used by one thread.
 */
final class RecordAges {
    /** When a request has read so many bytes of whole batches, further ages are unknown until the next one. */
    private static final int BYTES_MAX = 4 << 20;

    private static final int HEADERS_MAX = 32;
    /** The clocks of producers may be ahead by so much without being reported. */
    private static final long CLOCK_SKEW_MS = 10_000;

    /** All that the due time of the first record from an offset on depends on. */
    private record CacheKey(
            BatchCache.Log log, long offset, long delayMs, boolean delayHeaders, boolean readCommitted) {}

    /** The due times for which batches had to be read, for all requests. Thread-safe. */
    static final class Cache {
        private static final int ENTRIES_MAX = 20_000;

        /** The least recently used one first. */
        private final Map<CacheKey, Long> dueTimes = new LinkedHashMap<>(16, 0.75f, true);

        private synchronized @Nullable Long get(CacheKey key) {
            return dueTimes.get(key);
        }

        private synchronized void put(CacheKey key, long dueMs) {
            dueTimes.put(key, dueMs);
            if (dueTimes.size() > ENTRIES_MAX) {
                dueTimes.remove(dueTimes.keySet().iterator().next());
            }
        }
    }

    private final LogReads reads;
    private final Cache cache;
    private final QueueSettings settings;
    private final long nowMs;
    private long bytesRead;

    RecordAges(LogReads reads, Cache cache, QueueSettings settings, long nowMs) {
        this.reads = reads;
        this.cache = cache;
        this.settings = settings;
        this.nowMs = nowMs;
    }

    /** When the oldest record from an offset on is due; or {@link Now#NEVER}, or {@link ShareStatus#AGE_UNKNOWN}. */
    long oldestDueMs(TopicIdPartition partition, Replica replica, LogState log, long from) throws IOException {
        if (replica.store().hasOnlyCopyOf(from)) {
            // Each scrape would download a block (rule U14).
            OptionalLong time = replica.store().estimateTime(from);
            return time.isPresent() ? afterGroupDelay(time.getAsLong()) : ShareStatus.AGE_UNKNOWN;
        }
        // A timestamp in the future must not hide the age of the batches after it.
        BatchHeader batch = findBatch(replica, log, from, header -> afterGroupDelay(header.maxTimestamp()) <= nowMs);
        if (batch == null) {
            // Older batches may follow those that were searched.
            boolean isOutOfOrder = findBatch(replica, log, from, this::isFromTheFuture) != null;
            return isOutOfOrder ? ShareStatus.AGE_UNKNOWN : Now.NEVER;
        }
        long offset = Math.max(from, batch.baseOffset());
        boolean mayBeAborted = settings.readCommitted() && batch.isTransactional();
        if (offset >= log.readableEnd(settings) || !(settings.delayHeaders() || mayBeAborted)) {
            return afterGroupDelay(batch.maxTimestamp());
        }
        CacheKey key = new CacheKey(
                new BatchCache.Log(partition, log.leaderEpoch()),
                offset,
                settings.delayMs(),
                settings.delayHeaders(),
                settings.readCommitted());
        Long known = cache.get(key);
        return known != null ? known : readDueMs(key, batch, log.readableEnd(settings));
    }

    private long readDueMs(CacheKey key, BatchHeader batch, long end) {
        if (bytesRead >= BYTES_MAX) {
            return ShareStatus.AGE_UNKNOWN;
        }
        bytesRead += batch.sizeInBytes();
        Scan.Result found = reads.scanFirst(key.log(), new OffsetRange(key.offset(), end - 1), settings);
        bytesRead += found.end() > batch.nextOffset() ? LogScan.BYTES_MAX : 0; // it has skipped aborted batches
        if (found.spans().isEmpty()) {
            return found.end() < end ? ShareStatus.AGE_UNKNOWN : Now.NEVER;
        }
        Span first = found.spans().get(0);
        long dueMs = Math.max(
                afterGroupDelay(first.batchMaxTimestamp()), settings.delayHeaders() ? first.dueMs() : Span.NO_TIME);
        cache.put(key, dueMs);
        return dueMs;
    }

    /** Empty unless the group's delay stops the cursor (rule Q27). */
    Optional<ShareWait> groupDelayAt(Replica replica, LogState log, long cursor) throws IOException {
        BatchHeader batch = settings.delayMs() == 0 || replica.store().hasOnlyCopyOf(cursor)
                ? null
                : findBatch(replica, log, cursor, any -> true);
        if (batch == null || batch.maxTimestamp() <= nowMs - settings.delayMs()) {
            return Optional.empty();
        }
        long offset = Math.max(cursor, batch.baseOffset());
        long records = log.latestOffset() - offset;
        return Optional.of(
                isFromTheFuture(batch)
                        ? new ShareWait(ShareWait.Cause.FUTURE_TIMESTAMP, records, offset, batch.maxTimestamp())
                        : new ShareWait(
                                ShareWait.Cause.GROUP_DELAY, records, offset, afterGroupDelay(batch.maxTimestamp())));
    }

    private boolean isFromTheFuture(BatchHeader batch) {
        return batch.maxTimestamp() > nowMs + CLOCK_SKEW_MS;
    }

    private long afterGroupDelay(long timestamp) {
        return timestamp < 0 ? Now.NEVER : Math.min(timestamp, Now.NEVER - settings.delayMs()) + settings.delayMs();
    }

    /** The first batch with records that is wanted, among the next few. */
    private static @Nullable BatchHeader findBatch(
            Replica replica, LogState log, long from, Predicate<BatchHeader> isWanted) throws IOException {
        Predicate<BatchHeader> matches = isWanted.and(header -> !header.isControl() && header.recordCount() > 0);
        List<BatchHeader> seen = new ArrayList<>();
        if (from < log.latestOffset()) {
            replica.forEachHeader(from, header -> {
                seen.add(header);
                return !matches.test(header) && seen.size() < HEADERS_MAX;
            });
        }
        return seen.stream().filter(matches).findFirst().orElse(null);
    }
}
