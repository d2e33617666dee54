package barnabas.simulation.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** A partition of the source, with producers, transactions, entries of its own consensus, compaction and retention. */
final class SourceLog {
    static final int PRODUCERS = 3;

    private final Random random;

    /** By base offset. */
    private final NavigableMap<Long, ByteBuffer> batches = new TreeMap<>();

    private long start;
    private long end;
    private int written;

    SourceLog(Random random) {
        this.random = random;
        this.start = random.nextBoolean() ? 0 : random.nextLong(1L << 33);
        this.end = start;
    }

    long start() {
        return start;
    }

    long end() {
        return end;
    }

    void append() {
        long producer = random.nextInt(PRODUCERS);
        ByteBuffer batch = switch (random.nextInt(6)) {
            case 0 -> RecordBatches.leaderChange(end, 0, written++, 1, Set.of(1));
            case 1 -> ControlBatches.abortMarker(end, 0, written++, producer, (short) 0);
            default ->
                RecordBatches.build(
                        new BatchFields(end, 0, producer, (short) 0, 0, random.nextBoolean(), false),
                        Collections.nCopies(
                                1 + random.nextInt(3), LogRecord.of(written++, null, UTF_8.encode("value"))));
        };
        batches.put(end, batch);
        end = BatchHeader.read(batch, 0).nextOffset();
    }

    /** Removes a batch, but never the last one. */
    void compact() {
        if (batches.size() > 1) {
            batches.remove(List.copyOf(batches.keySet()).get(random.nextInt(batches.size() - 1)));
        }
    }

    /** The new start can lie within a batch. */
    void deleteRecords() {
        start = random.nextLong(start, end + 1);
        batches.values().removeIf(batch -> BatchHeader.read(batch, 0).nextOffset() <= start);
    }

    /** Loses the batch at this offset and all later ones. Returns false if it has no such batch above its start. */
    boolean truncate(long offset) {
        if (offset < start || !batches.containsKey(offset)) {
            return false;
        }
        batches.tailMap(offset).clear();
        end = offset;
        return true;
    }

    /** Up to three batches, from the one with this offset on. */
    ByteBuffer read(long offset) {
        ByteBuffer response = ByteBuffer.allocate(2048);
        batches.values().stream()
                .filter(batch -> BatchHeader.read(batch, 0).nextOffset() > offset)
                .limit(1 + random.nextInt(3))
                .forEach(batch -> response.put(batch.duplicate()));
        return response.flip();
    }

    /** The batches that consumers read, which begin in this range. */
    List<ByteBuffer> between(long from, long to) {
        return batches.subMap(from, to).values().stream()
                .filter(batch -> !BatchHeader.isRaftControl(batch, 0))
                .toList();
    }
}
