package barnabas.gateway;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Arrays;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Splits received bytes into frames. A frame is a length of four bytes, followed by that many bytes. If one received
 * chunk contains the whole frame, the frame is a slice of the chunk. Otherwise its bytes are collected in an array that
 * is at most twice as large as what has arrived, unless the caller has reserved the rest.
 */
final class FrameDecoder {
    private static final int LENGTH_BYTES = 4;
    private static final byte[] NOTHING = {};
    /** The number of bytes that Akka reads at a time. */
    private static final int READ_MAX = 128 << 10;

    private final IntSupplier limit;
    private byte[] chunk = NOTHING;
    private int position;
    private int end;
    private int lengthBytes;
    private int length;
    private byte[] gathered = NOTHING;
    private int gatheredBytes;

    /** @param limit for the length of the next frame */
    FrameDecoder(IntSupplier limit) {
        this.limit = limit;
    }

    /** Adds a chunk and keeps its array. Call this only after {@link #next} has returned null. */
    void add(ByteBuffer received) {
        chunk = received.array();
        position = received.arrayOffset() + received.position();
        end = position + received.remaining();
    }

    private void endChunk() {
        chunk = NOTHING;
        position = 0;
        end = 0;
    }

    /**
     * The next frame without its length, or null if more bytes are needed. Throws {@link BadRequestException} for an
     * invalid length.
     */
    @Nullable ByteBuffer next() {
        if (!readLength()) {
            return null;
        }
        int available = end - position;
        if (gatheredBytes == 0 && available >= length) {
            ByteBuffer frame = ByteBuffer.wrap(chunk, position, length).slice();
            position += length;
            resetFrame();
            return frame;
        }
        gather(Math.min(available, length - gatheredBytes));
        if (gatheredBytes < length) {
            endChunk();
            return null;
        }
        ByteBuffer frame = ByteBuffer.wrap(gathered, 0, length);
        resetFrame();
        return frame;
    }

    /**
     * Reads the rest of a frame that has begun, but nothing beyond it. Call this only after {@link #next} has returned
     * null.
     *
     * @return the number of bytes read; 0 if none are available or the client has closed its side
     */
    int readFrom(ReadableByteChannel channel) throws IOException {
        if (missingBytes() == 0) {
            return 0;
        }
        reserve(1);
        int capacity = Math.min(gathered.length - gatheredBytes, READ_MAX);
        int read = Math.max(0, channel.read(ByteBuffer.wrap(gathered, gatheredBytes, capacity)));
        gatheredBytes += read;
        return read;
    }

    /** How many bytes the current frame lacks. 0 if none of its bytes were collected yet. */
    int missingBytes() {
        return gatheredBytes == 0 ? 0 : length - gatheredBytes;
    }

    /** Makes room for the {@link #missingBytes} bytes, so that the frame is not copied while it grows. */
    void reserveMissing() {
        reserve(missingBytes());
    }

    /** Whether a frame has begun and is incomplete. */
    boolean isMidFrame() {
        return lengthBytes > 0;
    }

    /** The number of received bytes that are not part of a returned frame. */
    int buffered() {
        return end - position + gatheredBytes + lengthBytes;
    }

    private void resetFrame() {
        lengthBytes = 0;
        length = 0;
        gathered = NOTHING;
        gatheredBytes = 0;
        if (position == end) {
            endChunk();
        }
    }

    private boolean readLength() {
        while (lengthBytes < LENGTH_BYTES) {
            if (position == end) {
                return false;
            }
            length = (length << 8) | (chunk[position++] & 0xff);
            lengthBytes++;
            if (lengthBytes == LENGTH_BYTES && (length < 0 || length > limit.getAsInt())) {
                throw new BadRequestException(describeInvalidLength());
            }
        }
        return true;
    }

    private void reserve(int count) {
        if (gatheredBytes + count > gathered.length) {
            gathered = Arrays.copyOf(gathered, (int) Math.min(length, 2L * (gatheredBytes + count)));
        }
    }

    private void gather(int count) {
        reserve(count);
        System.arraycopy(chunk, position, gathered, gatheredBytes, count);
        gatheredBytes += count;
        position += count;
    }

    /** Describes an invalid length. Most likely it is the beginning of another protocol. */
    private String describeInvalidLength() {
        String size = "request-bytes=" + length + " limit=" + limit.getAsInt();
        if (length >>> 16 == 0x1603) {
            return size + " (looks like TLS, but this listener has no TLS)";
        }
        return switch (length) {
            // GET, POST, HEAD, PUT, PRI (HTTP/2), OPTIONS, DELETE, CONNECT, PATCH, HTTP
            case 0x47455420,
                    0x504f5354,
                    0x48454144,
                    0x50555420,
                    0x50524920,
                    0x4f505449,
                    0x44454c45,
                    0x434f4e4e,
                    0x50415443,
                    0x48545450 -> size + " (looks like HTTP, which only the management port serves)";
            default -> size;
        };
    }
}
