package barnabas.records;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Reads the fields of a batch's records while decompressing it, and keeps nothing in memory. {@link RecordWalk} shows
 * their layout. Reads at most {@link RecordBatches#DECOMPRESSED_MAX}.
 */
final class RecordStream implements AutoCloseable {
    private static final int CHUNK_BYTES = 4 * 1024;
    private static final int VARLONG_BYTES = 10;

    private final InputStream in;
    private final byte[] chunk = new byte[CHUNK_BYTES];
    private int at;
    private int end;
    private long chunkOffset;

    /** @param batch a whole batch, compressed or not */
    RecordStream(ByteBuffer batch) throws IOException {
        this.in = DecompressedRecords.of(batch);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** How many decompressed bytes were read. */
    long position() {
        return chunkOffset + at;
    }

    /** Reads the length of a record, and returns where it ends. */
    long readRecordEnd() throws IOException {
        long length = varint();
        if (length < 0) {
            throw new IOException("record length=" + length);
        }
        return position() + length;
    }

    /** Skips a key or value, and returns its length, or -1 for null. */
    long skipNullable(long recordEnd) throws IOException {
        long length = varint();
        if (length > 0) {
            if (length > recordEnd - chunkOffset - at) {
                throw new IOException("length=" + length + " exceeds the record");
            }
            skipTo(chunkOffset + at + length);
        }
        return length;
    }

    long varint() throws IOException {
        long value = 0;
        for (int i = 0; i < VARLONG_BYTES; i++) {
            int part = next();
            value |= (long) (part & 0x7f) << (7 * i);
            if ((part & 0x80) == 0) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw new IOException("a number has more than bytes=" + VARLONG_BYTES);
    }

    int next() throws IOException {
        if (at == end) {
            fill();
        }
        return chunk[at++] & 0xff;
    }

    void skipTo(long recordEnd) throws IOException {
        long left = recordEnd - chunkOffset - at;
        if (left < 0) {
            throw new IOException("a record exceeds its length by bytes=" + -left);
        }
        while (left > 0) {
            if (at == end) {
                fill();
            }
            int part = (int) Math.min(left, end - at);
            at += part;
            left -= part;
        }
    }

    private void fill() throws IOException {
        chunkOffset += end;
        at = 0;
        end = 0;
        int read = in.read(chunk);
        if (read <= 0) {
            throw new EOFException("the records end early");
        }
        end = read;
        if (chunkOffset + end > RecordBatches.DECOMPRESSED_MAX) {
            throw new IOException("records take more than bytes=" + RecordBatches.DECOMPRESSED_MAX);
        }
    }
}
