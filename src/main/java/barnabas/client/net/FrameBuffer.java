package barnabas.client.net;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Splits received bytes into frames. A frame is a length of four bytes, followed by that many bytes. A frame within one
 * received chunk is passed on in place. Any other frame is collected in an array, which grows with the data.
 */
final class FrameBuffer {
    private static final int LENGTH_BYTES = 4;
    private static final int GATHER_BYTES = 64 << 10;
    private static final int GROWTH = 64;

    private final int frameMax;
    private final byte[] length = new byte[LENGTH_BYTES];
    private int lengthBytes;
    private byte[] gathered = {};
    private int gatheredBytes;
    private int frameBytes = -1;

    /** @param frameMax size limit of a frame in bytes */
    FrameBuffer(int frameMax) {
        this.frameMax = frameMax;
    }

    /**
     * Takes over {@code chunk}, and passes on the frames that it completes. The receiver may keep them.
     *
     * @throws BadFrameException if a length is less than 4 or exceeds the limit; the rest of the data is unreadable
     *     then
     */
    void add(byte[] chunk, Consumer<ByteBuffer> frames) {
        int at = 0;
        while (at < chunk.length) {
            if (frameBytes < 0) {
                length[lengthBytes++] = chunk[at++];
                if (lengthBytes == LENGTH_BYTES) {
                    parseLength();
                }
            } else if (gatheredBytes == 0 && chunk.length - at >= frameBytes) {
                ByteBuffer frame = ByteBuffer.wrap(chunk, at, frameBytes).slice();
                at += frameBytes;
                frameBytes = -1;
                frames.accept(frame);
            } else {
                at += gather(chunk, at);
                if (gatheredBytes == frameBytes) {
                    ByteBuffer frame = ByteBuffer.wrap(gathered, 0, gatheredBytes);
                    gathered = new byte[0];
                    gatheredBytes = 0;
                    frameBytes = -1;
                    frames.accept(frame);
                }
            }
        }
    }

    private void parseLength() {
        frameBytes = ByteBuffer.wrap(length).getInt();
        lengthBytes = 0;
        if (frameBytes < LENGTH_BYTES || frameBytes > frameMax) {
            throw new BadFrameException("frame bytes=" + frameBytes + " limit=" + frameMax);
        }
    }

    private int gather(byte[] chunk, int at) {
        int bytes = Math.min(frameBytes - gatheredBytes, chunk.length - at);
        if (gathered.length < gatheredBytes + bytes) {
            // A length alone must not reserve memory. But each step copies the frame, so the steps are large: after
            // one full read of the socket, an ordinary response to a fetch fits.
            long wanted = Math.max(GATHER_BYTES, GROWTH * (long) (gatheredBytes + bytes));
            gathered = Arrays.copyOf(gathered, (int) Math.min(frameBytes, wanted));
        }
        System.arraycopy(chunk, at, gathered, gatheredBytes, bytes);
        gatheredBytes += bytes;
        return bytes;
    }

    /** The received bytes are not a frame of Kafka's protocol. */
    static final class BadFrameException extends RuntimeException {
        BadFrameException(String message) {
            super(message);
        }
    }
}
