package barnabas.cluster;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes of one connection of Akka's remoting into frames. It holds at most twice of what has arrived, whatever
 * length a frame announces.
 *
 * <pre>
 * connection: "AKKA" | stream (1) | frame | frame | ...
 * frame:      length (4, little-endian) | envelope
 * </pre>
 */
final class RemotingFrames {
    private static final int MAGIC = 0x414B4B41;
    private static final int PREAMBLE_BYTES = 5;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0).asReadOnlyBuffer();

    /**
     * @param bytes as they have arrived. Those of the first frame begin with the head of the connection
     * @param envelope the end of {@code bytes}
     */
    record Frame(ByteBuffer bytes, ByteBuffer envelope) {}

    private final long envelopeMax;
    /** Only appended to, because the frames that were returned share its array. */
    private ByteBuffer received = NOTHING;

    private int lengthAt = PREAMBLE_BYTES;

    RemotingFrames(long envelopeMax) {
        this.envelopeMax = envelopeMax;
    }

    /** Takes over {@code bytes}. */
    void add(byte[] bytes) {
        if (!received.hasRemaining()) {
            received = ByteBuffer.wrap(bytes);
            return;
        }
        if (received.capacity() - received.limit() < bytes.length) {
            received = ByteBuffer.allocate(2 * received.remaining() + bytes.length)
                    .put(received)
                    .flip();
        }
        int end = received.limit();
        received.limit(end + bytes.length).put(end, bytes);
    }

    /** The bytes that have arrived and belong to no frame that was returned. */
    int heldBytes() {
        return received.remaining();
    }

    /** The next frame, or null if more bytes are needed. */
    @Nullable Frame next() throws ProtocolException {
        int start = received.position();
        if (lengthAt > 0 && received.remaining() >= Integer.BYTES && received.getInt(start) != MAGIC) {
            throw new ProtocolException(
                    "it does not begin as Akka's remoting does. Either all brokers use TLS, or none");
        }
        int head = lengthAt + Integer.BYTES;
        if (received.remaining() < head) {
            return null;
        }
        int length = Integer.reverseBytes(received.getInt(start + lengthAt));
        if (length < RemotingSenders.ENVELOPE_HEAD || length > envelopeMax) {
            throw new ProtocolException("frame-bytes=" + length + " is not between " + RemotingSenders.ENVELOPE_HEAD
                    + " and " + envelopeMax);
        }
        if (received.remaining() - head < length) {
            return null;
        }
        Frame frame = new Frame(
                received.slice(start, head + length),
                received.slice(start + head, length).order(ByteOrder.LITTLE_ENDIAN));
        lengthAt = 0;
        received = received.remaining() == head + length ? NOTHING : received.position(start + head + length);
        return frame;
    }
}
