package barnabas.records;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Checks the lengths in snappy-compressed records BEFORE they are decompressed, because snappy-java allocates as much
 * memory as these lengths claim. The records are a single block, or several blocks in the frame of snappy-java:
 *
 * <pre>
 * 82 'SNAPPY' 00 | version 4 | compatible version 4 | (blockLength 4 | block) per block
 *
 * block: decompressedLength varint | elements
 * </pre>
 */
final class SnappyBlocks {
    private static final long MAGIC = 0x82534e41_50505900L;
    private static final int HEADER_BYTES = 16;
    private static final int LENGTH_BYTES_MAX = 5;
    /** Limit of the ratio between decompressed and compressed size: an element of three bytes yields at most 64. */
    private static final long EXPANSION_MAX = 22;

    private SnappyBlocks() {}

    /**
     * Checks the whole buffer. Throws if a length exceeds the remaining bytes or
     * {@link RecordBatches#DECOMPRESSED_MAX}.
     */
    static void check(ByteBuffer records) throws IOException {
        if (records.limit() < HEADER_BYTES || records.getLong(0) != MAGIC) {
            checkBlockLength(records, 0, records.limit());
            return;
        }
        int at = HEADER_BYTES;
        // Fewer bytes than a length takes are ignored, as snappy-java does.
        while (records.limit() - at >= Integer.BYTES) {
            int length = records.getInt(at);
            at += Integer.BYTES;
            // The header of a second stream would be a negative length here. No client puts two streams into one batch.
            if (length < 0 || length > records.limit() - at) {
                throw new IOException(
                        "snappy block length=" + length + " exceeds the remaining bytes=" + (records.limit() - at));
            }
            checkBlockLength(records, at, length);
            at += length;
        }
    }

    private static void checkBlockLength(ByteBuffer records, int from, int size) throws IOException {
        long decompressed = 0;
        for (int i = 0; i < Math.min(size, LENGTH_BYTES_MAX); i++) {
            byte next = records.get(from + i);
            decompressed |= (long) (next & 0x7f) << (7 * i);
            if (next >= 0) {
                if (decompressed > Math.min(RecordBatches.DECOMPRESSED_MAX, EXPANSION_MAX * size)) {
                    throw new IOException("snappy block of bytes=" + size + " claims to hold bytes=" + decompressed);
                }
                return;
            }
        }
        throw new IOException("a snappy block has no valid length");
    }
}
