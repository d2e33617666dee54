package barnabas.tier;

import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** The verified batches of a block, in memory. Immutable. */
final class LoadedBlock {
    private static final int INDEX_INTERVAL_BYTES = 32 * 1024;

    private final ByteBuffer bytes;

    /** The positions of some batches, by their first offsets. Queues read a few records at a time. */
    private final NavigableMap<Long, Integer> index = new TreeMap<>();

    LoadedBlock(ByteBuffer bytes) {
        this.bytes = bytes;
        RecordBatches.forEachHeader(bytes, (header, position) -> {
            if (position / INDEX_INTERVAL_BYTES != (position + header.sizeInBytes()) / INDEX_INTERVAL_BYTES) {
                index.put(header.baseOffset(), position);
            }
        });
    }

    /** Passes on the batches that end above an offset, until the visitor returns false. */
    void forEach(long fromOffset, BiPredicate<BatchHeader, ByteBuffer> visitor) {
        Map.Entry<Long, Integer> floor = index.floorEntry(fromOffset);
        for (int position = floor == null ? 0 : floor.getValue(); position < bytes.limit(); ) {
            BatchHeader header = BatchHeader.read(bytes, position);
            if (header.nextOffset() > fromOffset
                    && !visitor.test(header, bytes.slice(position, header.sizeInBytes()))) {
                return;
            }
            position += header.sizeInBytes();
        }
    }
}
