package barnabas.log.flush;

import barnabas.log.file.Crc;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The bytes of a file of the {@link FlushLog}: a header, then frames. Each is padded to whole blocks, so that a torn
 * write cannot damage an earlier frame (rule B7).
 *
 * <pre>
 * header   "BFL1" | salt 8 | CRC-32C 4
 * frame    CRC-32C 4, of the salt and all that follows | length of the entries 4 | entries
 * entry    token 8 | base offset of the segment 8 | position 4 | length 4 | the segment's bytes
 * </pre>
 */
final class FlushLogFormat {
    static final int BLOCK_BYTES = 4096;
    static final int FRAME_BYTES_MAX = 4 << 20;
    static final int FRAME_HEAD_BYTES = 8;
    static final int ENTRY_HEAD_BYTES = 24;

    private static final int MAGIC = 0x42464c31;
    private static final int HEADER_CRC_AT = 12;
    private static final byte[] PADDING = new byte[BLOCK_BYTES];

    private FlushLogFormat() {}

    static int padded(int bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    static ByteBuffer header(long salt) {
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).putInt(MAGIC).putLong(salt);
        return block.putInt(Crc.of(block, 0, HEADER_CRC_AT)).clear();
    }

    /** A buffer outside the heap that begins at a block, so that the disk can read from it. */
    static ByteBuffer alignedBuffer(int bytes) {
        return ByteBuffer.allocateDirect(bytes + BLOCK_BYTES - 1).alignedSlice(BLOCK_BYTES);
    }

    static long salt(ByteBuffer header) {
        return header.getLong(Integer.BYTES);
    }

    static boolean isValidHeader(ByteBuffer header) {
        int bytes = HEADER_CRC_AT + Integer.BYTES;
        return header.slice(0, bytes).equals(header(salt(header)).limit(bytes));
    }

    /** Begins an entry. The segment's bytes follow it. */
    static void putEntryHead(ByteBuffer frame, long token, long baseOffset, int position, int length) {
        frame.putLong(token).putLong(baseOffset).putInt(position).putInt(length);
    }

    /** Completes a frame whose entries end at the buffer's position, and flips the buffer. */
    static ByteBuffer seal(ByteBuffer frame, long salt) {
        int bytes = frame.position();
        frame.putInt(Integer.BYTES, bytes - FRAME_HEAD_BYTES);
        frame.putInt(0, crc(frame, bytes, salt));
        return frame.put(PADDING, 0, padded(bytes) - bytes).flip();
    }

    /** The size of the frame that begins here, without its padding; -1 if no frame can have such a size. */
    static int frameBytes(ByteBuffer head) {
        int length = head.getInt(Integer.BYTES);
        return length > ENTRY_HEAD_BYTES && length <= FRAME_BYTES_MAX - FRAME_HEAD_BYTES
                ? FRAME_HEAD_BYTES + length
                : -1;
    }

    /** The entries of a frame that fills the buffer. Empty if it is not valid. */
    static List<Entry> entries(ByteBuffer frame, long salt) {
        // The lengths come before the CRC, because they reject most blocks without reading what follows.
        List<Entry> entries = new ArrayList<>();
        int at = FRAME_HEAD_BYTES;
        while (frame.limit() - at > ENTRY_HEAD_BYTES) {
            int length = frame.getInt(at + 20);
            if (length <= 0 || length > frame.limit() - at - ENTRY_HEAD_BYTES) {
                return List.of();
            }
            ByteBuffer bytes = frame.slice(at + ENTRY_HEAD_BYTES, length);
            entries.add(new Entry(frame.getLong(at), frame.getLong(at + 8), frame.getInt(at + 16), bytes));
            at += ENTRY_HEAD_BYTES + length;
        }
        return at == frame.limit() && frame.getInt(0) == crc(frame, at, salt) ? entries : List.of();
    }

    private static int crc(ByteBuffer frame, int bytes, long salt) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, salt));
        crc.update(frame.slice(Integer.BYTES, bytes - Integer.BYTES));
        return (int) crc.getValue();
    }
}
