package barnabas.log;

import barnabas.log.file.ReadableFile;
import barnabas.records.BatchHeader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Walks the batches of a segment file by their headers. It skips payloads unless the caller asks for them. */
final class BatchCursor {
    /**
     * Bytes for each read when only headers are needed. One read covers several small batches, and a large batch costs
     * little more than its header.
     */
    static final int HEADER_CHUNK = 8 * 1024;
    /** The same in the write cache, where a read is no system call. */
    static final int CACHED_CHUNK = 256;
    /** Bytes for each read when payloads are needed too. */
    static final int WHOLE_CHUNK = 128 * 1024;

    private static final int CRC_FROM = 21;
    private static final BatchHeader NONE =
            new BatchHeader(0, 0, 0, (byte) 0, 0, (short) 0, 0, 0, 0, 0, (short) 0, 0, 0);

    private final ReadableFile file;
    private final int limit;
    private final ByteBuffer chunk;
    private long chunkAt;
    private int position;
    private BatchHeader header = NONE;

    /** Starts before the batch at {@code from}, and sees nothing at or beyond {@code limit}. */
    BatchCursor(ReadableFile file, int from, int limit, int chunkBytes) {
        this(file, from, limit, ByteBuffer.allocate(Math.max(BatchHeader.SIZE, Math.min(chunkBytes, limit - from))));
    }

    /** @param chunk nobody else may use it while this cursor does */
    BatchCursor(ReadableFile file, int from, int limit, ByteBuffer chunk) {
        this.file = file;
        this.limit = limit;
        this.chunk = chunk;
        chunk.limit(0);
        this.position = from;
        this.chunkAt = from;
    }

    /**
     * Moves to the next whole batch.
     *
     * @return false at the limit, and where no whole batch follows. {@link #position()} then returns that place
     */
    boolean next() throws IOException {
        int at = position + header.sizeInBytes();
        position = at;
        header = NONE;
        if (limit - at < BatchHeader.SIZE || !fill(at, BatchHeader.SIZE)) {
            return false;
        }
        BatchHeader found = BatchHeader.read(chunk, (int) (at - chunkAt));
        if (!found.isPlausible() || found.sizeInBytes() > limit - at) {
            return false;
        }
        header = found;
        return true;
    }

    /** Position of the current batch, or the place where the walk ended. */
    int position() {
        return position;
    }

    /** Header of the batch that {@link #next()} moved to. */
    BatchHeader header() {
        return header;
    }

    /** All bytes of the current batch. They are valid until the cursor moves on. */
    ByteBuffer batch() throws IOException {
        int size = header.sizeInBytes();
        if (size <= chunk.capacity() && fill(position, size)) {
            return chunk.slice((int) (position - chunkAt), size);
        }
        ByteBuffer whole = ByteBuffer.allocate(size);
        file.read(whole, position);
        if (whole.remaining() < size) {
            throw new EOFException("file=" + file.path() + " ends before position=" + (position + size));
        }
        return whole;
    }

    /** Reads the whole batch and compares its CRC. */
    boolean hasValidCrc() throws IOException {
        CRC32C crc = new CRC32C();
        int at = position + CRC_FROM;
        int end = position + header.sizeInBytes();
        while (at < end) {
            int part = Math.min(chunk.capacity(), end - at);
            boolean inChunk = at >= chunkAt && at < chunkAt + chunk.limit();
            if (!inChunk && !fill(at, part)) {
                return false;
            }
            int inside = (int) (at - chunkAt);
            int length = Math.min(end - at, chunk.limit() - inside);
            crc.update(chunk.slice(inside, length));
            at += length;
        }
        return (int) crc.getValue() == header.crc();
    }

    private boolean fill(long at, int bytes) throws IOException {
        if (at >= chunkAt && at + bytes <= chunkAt + chunk.limit()) {
            return true;
        }
        chunk.clear().limit((int) Math.min(chunk.capacity(), limit - at));
        file.read(chunk, at);
        chunkAt = at;
        return chunk.limit() >= bytes;
    }
}
