package barnabas.log;

import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Compacts a simulated log. As {@link Cleaning}, but without segments, and no producer needs a batch for its state. */
public final class SimulatedCompaction {
    private static final int MAP_BYTES = 64 * 1024;

    private SimulatedCompaction() {}

    /**
     * Runs one pass.
     *
     * @param batches the whole log
     * @param aborted the transactions that were aborted in it
     * @return what remains of the log
     */
    public static List<ByteBuffer> compact(
            List<ByteBuffer> batches,
            long lastStableOffset,
            List<AbortedTransaction> aborted,
            long nowMs,
            long deleteRetentionMs) {
        AbortedBatches abortedBatches = new AbortedBatches(aborted);
        OffsetMap newest = new OffsetMap(MAP_BYTES);
        for (ByteBuffer batch : batches) {
            BatchHeader header = BatchHeader.read(batch, batch.position());
            if (header.baseOffset() < lastStableOffset && !header.isControl() && !abortedBatches.contains(header)) {
                RecordBatches.forEachRecord(batch.duplicate(), 0, record -> {
                    ByteBuffer key = record.key();
                    if (key != null) {
                        newest.put(key, record.offset());
                    }
                });
            }
        }
        RetainedRecords retained = new RetainedRecords(newest, lastStableOffset, Set.of(), nowMs, deleteRetentionMs);
        List<ByteBuffer> left = new ArrayList<>();
        for (int index = 0; index < batches.size(); index++) {
            ByteBuffer batch = batches.get(index);
            BatchHeader header = BatchHeader.read(batch, batch.position());
            ByteBuffer rest = retained.filter(
                    header, batch.duplicate(), abortedBatches.contains(header), index == batches.size() - 1);
            if (rest != null) {
                left.add(rest);
            }
        }
        return left;
    }
}
