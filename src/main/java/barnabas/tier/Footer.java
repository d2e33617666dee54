package barnabas.tier;

import barnabas.log.AbortedTransaction;
import barnabas.log.file.Crc;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The end of a remote segment (rule U2). Integers are big-endian.
 *
 * <pre>
 * footer    "BRS1" 4 | topic id 16 | partition 4 | base position | end position | blocks 4 | aborted 4
 *           | block ... | aborted transaction ... | CRC-32C of the above 4
 * position  epoch 4 | offset 8
 * block     first offset 8 | byte position 4 | newest timestamp 8 | CRC-32C of its bytes 4
 * aborted   producer id 8 | first offset 8 | offset of the marker 8
 * </pre>
 *
 * @param aborted all that overlap the segment, also if their markers lie later (rule U11)
 */
public record Footer(List<Block> blocks, List<AbortedTransaction> aborted) {
    private static final int MAGIC = 0x42525331;
    private static final int IDENTITY_BYTES = 48;
    private static final int FIXED_BYTES = IDENTITY_BYTES + 12;
    private static final int ROW_BYTES = 24;

    /**
     * Whole batches that are read together. A batch's own CRC covers neither its offset nor its epoch, and this one
     * does.
     *
     * @param position where it begins in the object
     */
    public record Block(long firstOffset, long endOffset, int position, int bytes, long newestMs, int crc) {}

    Block blockAt(long offset) {
        return blocks.stream()
                .filter(each -> each.endOffset() > offset)
                .findFirst()
                .orElseThrow();
    }

    ByteBuffer encode(PartitionId partition, Position base, Position end) {
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + ROW_BYTES * (blocks.size() + aborted.size()));
        out.put(identity(partition, base, end)).putInt(blocks.size()).putInt(aborted.size());
        blocks.forEach(block -> out.putLong(block.firstOffset())
                .putInt(block.position())
                .putLong(block.newestMs())
                .putInt(block.crc()));
        aborted.forEach(each ->
                out.putLong(each.producerId()).putLong(each.firstOffset()).putLong(each.lastOffset()));
        return out.putInt(Crc.of(out, 0, out.position())).flip();
    }

    private static ByteBuffer identity(PartitionId partition, Position base, Position end) {
        return ByteBuffer.allocate(IDENTITY_BYTES)
                .putInt(MAGIC)
                .putLong(partition.topicId().getMostSignificantBits())
                .putLong(partition.topicId().getLeastSignificantBits())
                .putInt(partition.partition())
                .putInt(base.epoch())
                .putLong(base.endOffset())
                .putInt(end.epoch())
                .putLong(end.endOffset())
                .flip();
    }

    /** What is wrong with the bytes behind the batches of a segment. Null if they are its footer (rule U12). */
    static @Nullable String fault(ByteBuffer bytes, PartitionId partition, RemoteSegment segment) {
        int crcAt = bytes.limit() - Integer.BYTES;
        if (bytes.limit() < FIXED_BYTES || bytes.getInt(crcAt) != Crc.of(bytes, 0, crcAt)) {
            return "its footer is cut off, or does not match its CRC";
        }
        if (bytes.getInt(0) != MAGIC) {
            return "its footer has a format that this version does not know";
        }
        return bytes.slice(0, IDENTITY_BYTES).equals(identity(partition, segment.base(), segment.end()))
                ? null
                : "its footer is that of another segment or partition";
    }

    /** Reads a footer that has no {@link #fault}. */
    static Footer decode(ByteBuffer bytes, RemoteSegment segment) {
        ByteBuffer in = bytes.duplicate().position(IDENTITY_BYTES);
        int blockCount = in.getInt();
        int abortedCount = in.getInt();
        List<Block> blocks = new ArrayList<>(blockCount);
        for (int left = blockCount - 1; left >= 0; left--) {
            long firstOffset = in.getLong();
            int position = in.getInt();
            long newestMs = in.getLong();
            int crc = in.getInt();
            // A block ends where the next one begins.
            long endOffset = left == 0 ? segment.endOffset() : in.getLong(in.position());
            int endPosition = left == 0 ? segment.batchBytes() : in.getInt(in.position() + Long.BYTES);
            blocks.add(new Block(firstOffset, endOffset, position, endPosition - position, newestMs, crc));
        }
        List<AbortedTransaction> aborted = new ArrayList<>(abortedCount);
        for (int i = 0; i < abortedCount; i++) {
            // Only searches in the local index need the last stable offset.
            aborted.add(new AbortedTransaction(in.getLong(), in.getLong(), in.getLong(), -1));
        }
        return new Footer(blocks, aborted);
    }
}
