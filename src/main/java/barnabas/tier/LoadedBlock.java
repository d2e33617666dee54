package barnabas.tier;

import barnabas.log.file.Crc;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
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

    /**
     * Describes runs of whole batches as blocks of their own, so that each can be loaded and verified alone.
     *
     * @param block the one that these bytes are of. The pieces keep its newest timestamp
     * @param pieceBytes a piece ends with the batch that reaches this size
     */
    List<Footer.Block> cutIntoPieces(Footer.Block block, int pieceBytes) {
        List<Footer.Block> pieces = new ArrayList<>();
        long firstOffset = block.firstOffset();
        int begin = 0;
        for (int end = 0; end < bytes.limit(); ) {
            BatchHeader header = BatchHeader.read(bytes, end);
            end += header.sizeInBytes();
            if (end - begin >= pieceBytes || end == bytes.limit()) {
                int crc = Crc.of(bytes.slice(begin, end - begin), 0, end - begin);
                pieces.add(new Footer.Block(
                        firstOffset,
                        header.nextOffset(),
                        block.position() + begin,
                        end - begin,
                        block.newestMs(),
                        crc));
                firstOffset = header.nextOffset();
                begin = end;
            }
        }
        return pieces;
    }
}
