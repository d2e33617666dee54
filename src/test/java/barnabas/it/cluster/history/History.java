package barnabas.it.cluster.history;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The requests of clients to a topic and their outcomes, from which it computes a {@link #verdict}. It is thread-safe,
 * but events of the same client must be reported in their order. It needs some tens of bytes for each record.
 */
public final class History implements ReadHistory {
    private final String topic;
    private final Map<Integer, PartitionHistory> partitions = new ConcurrentHashMap<>();

    public History(String topic) {
        this.topic = topic;
    }

    /** Call this BEFORE the client gets the value, because it can be read before {@code send} returns. */
    public void sent(int partition, Value value) {
        of(partition).sent(value);
    }

    public void acked(int partition, Value value, long offset) {
        of(partition).acked(value, offset);
    }

    /** The value was not written and never will be, so no reader may get it. */
    public void refused(int partition, Value value) {
        of(partition).refused(value);
    }

    /** The value may have been written, or may be written later. Its writer must not use this number again. */
    public void unknown(int partition, Value value) {
        of(partition).unknown(value);
    }

    @Override
    public void positioned(String reader, int partition, long offset) {
        of(partition).positioned(reader, offset);
    }

    @Override
    public void read(String reader, int partition, long offset, int epoch, byte[] value) {
        of(partition).read(reader, offset, epoch, value);
    }

    @Override
    public void polled(String reader, int partition, long nowMs) {
        of(partition).polled(reader, nowMs);
    }

    @Override
    public void outOfRange(String reader, int partition, long position) {
        of(partition).outOfRange(reader, position);
    }

    /** A reader that has stopped is at this position. It has skipped the values below that it did not get. */
    public void reached(String reader, int partition, long position) {
        of(partition).reached(reader, position);
    }

    /** From now on, values below this offset may disappear. Call this BEFORE the request that deletes them. */
    public void deleting(int partition, long below) {
        of(partition).deleting(below);
    }

    /** A broker has acknowledged that the values below this offset are deleted. */
    public void deleted(int partition, long below) {
        of(partition).deleted(below);
    }

    boolean mayBeDeleted(int partition, long offset) {
        return of(partition).mayBeDeleted(offset);
    }

    /** The lowest offset that some reader has yet to read. */
    public long readByAll(int partition) {
        return of(partition).readByAll();
    }

    /** One above the highest offset that was read. Call this BEFORE the request for {@link #toldStableOffset}. */
    public long readEnd(int partition) {
        return of(partition).readEnd();
    }

    /**
     * A client has requested the last stable offset of a partition whose readers all use {@code read_committed}.
     *
     * @param readBefore the result of {@link #readEnd} before the request
     */
    public void toldStableOffset(int partition, long readBefore, long stable) {
        of(partition).toldStableOffset(readBefore, stable);
    }

    /** Whether a reader has got all records below this offset. */
    public boolean hasRead(String reader, int partition, long offset) {
        return of(partition).hasRead(reader, offset);
    }

    /** One above the highest offset that was acknowledged or read. Call this BEFORE the request for {@link #told}. */
    public long known(int partition) {
        return of(partition).known();
    }

    /**
     * A client has requested the end offset of a partition.
     *
     * @param knownBefore the result of {@link #known} before the request
     */
    public void told(int partition, long knownBefore, long end) {
        of(partition).told(knownBefore, end);
    }

    /** Allows more offsets without a value, in addition to one for each election. */
    public void controlsBesides(int partition, int controls) {
        of(partition).controlsBesides(controls);
    }

    /** Begins the final check. From now on, readers with new names read the log from the beginning. */
    public void end() {
        partitions.values().forEach(PartitionHistory::end);
    }

    /** The longest time since the last call in which a reader got nothing, although there were more records. */
    public long lapStallMs() {
        return partitions.values().stream()
                .mapToLong(PartitionHistory::lapStallMs)
                .max()
                .orElse(0);
    }

    public Verdict verdict() {
        return partitions.values().stream().map(PartitionHistory::verdict).reduce(Verdict.none(), Verdict::plus);
    }

    private PartitionHistory of(int partition) {
        return partitions.computeIfAbsent(partition, number -> new PartitionHistory(topic + "-" + number));
    }
}
