package barnabas.broker.queue;

import barnabas.model.TopicIdPartition;
import barnabas.records.BatchHeader;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The batches between their scan and their delivery, and opened ones, for all share groups of a broker. It takes the
 * memory that open and delayed records leave (rule Q33). Thread-safe; nothing is read or opened under its lock.
 */
final class BatchCache {
    /** Batches are evicted when unused for so long. Kept longer, they would only burden the garbage collector. */
    private static final long UNUSED_NANOS = Duration.ofSeconds(5).toNanos();

    /** A log. Only its leader reads it, and another epoch may begin with a forced recovery. */
    record Log(TopicIdPartition partition, int leaderEpoch) {}

    private static final class Entry {
        final Log log;
        final StoredBatch batch;
        long usedNanos = System.nanoTime();

        Entry(Log log, StoredBatch batch) {
            this.log = log;
            this.batch = batch;
        }
    }

    private final long bytesMax;
    private final AtomicLong recordBytes = new AtomicLong();

    /** The batches of each log, by their last offset. */
    private final Map<Log, TreeMap<Long, Entry>> logs = new HashMap<>();

    /** The least recently used one first. */
    private final Set<Entry> entries = new LinkedHashSet<>();

    private long batchBytes;

    BatchCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Whether there is memory for more open or delayed records. The batches give way to them. */
    boolean hasMemoryForRecords() {
        return recordBytes.get() < bytesMax;
    }

    void addMemoryOfRecords(long bytes) {
        recordBytes.addAndGet(bytes);
    }

    synchronized long memoryBytes() {
        return recordBytes.get() + batchBytes;
    }

    /** The first batch that ends at or above an offset, if the cache has it. */
    synchronized @Nullable StoredBatch get(Log log, long offset) {
        TreeMap<Long, Entry> batches = logs.get(log);
        Map.Entry<Long, Entry> next = batches == null ? null : batches.ceilingEntry(offset);
        if (next == null || next.getValue().batch.from() > offset) {
            return null;
        }
        Entry entry = next.getValue();
        entry.usedNanos = System.nanoTime();
        entries.remove(entry);
        entries.add(entry);
        return entry.batch;
    }

    synchronized void put(Log log, Collection<StoredBatch> batches) {
        for (StoredBatch batch : batches) {
            remove(log, batch.header());
            Entry entry = new Entry(log, batch);
            logs.computeIfAbsent(log, first -> new TreeMap<>())
                    .put(batch.header().lastOffset(), entry);
            entries.add(entry);
            batchBytes += batch.memoryBytes();
        }
        trim();
    }

    synchronized void remove(Log log, BatchHeader batch) {
        TreeMap<Long, Entry> batches = logs.get(log);
        Entry entry = batches == null ? null : batches.remove(batch.lastOffset());
        if (batches != null && entry != null) {
            entries.remove(entry);
            batchBytes -= entry.batch.memoryBytes();
            if (batches.isEmpty()) {
                logs.remove(log);
            }
        }
    }

    /** Removes what nobody uses, and what exceeds the limit. The newest batch stays, however large it is. */
    synchronized void trim() {
        long nowNanos = System.nanoTime();
        while (!entries.isEmpty()) {
            Entry oldest = entries.iterator().next();
            boolean needsRoom = entries.size() > 1 && memoryBytes() > bytesMax;
            if (!needsRoom && nowNanos - oldest.usedNanos < UNUSED_NANOS) {
                return;
            }
            remove(oldest.log, oldest.batch.header());
        }
    }
}
