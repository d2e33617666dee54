package barnabas.sockets;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * Encrypts what is written to a connection. What is encrypted cannot be taken back, so a part that the socket has not
 * taken is kept. The writer offers the same bytes again, and learns that they are sent when the socket has taken them.
 */
final class TlsOutput {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** Enough for 128 KiB in records of the usual size. Java encrypts faster into the heap. */
    private static final int BYTES = 8 * 16_709;

    private static final ThreadLocal<ByteBuffer> BUFFER = ThreadLocal.withInitial(() -> ByteBuffer.allocate(BYTES));

    private final SSLEngine engine;
    private final WireChannel transport;
    /** Encrypted bytes that the socket has not taken. */
    private ByteBuffer unsent = NOTHING;
    /** How many of the bytes that the writer will offer next are in {@link #unsent}. */
    private int encryptedAhead;

    TlsOutput(SSLEngine engine, WireChannel transport) {
        this.engine = engine;
        this.transport = transport;
    }

    boolean isFlushed() {
        return !unsent.hasRemaining();
    }

    /** Writes what is left of earlier calls. Returns whether the socket has taken all of it. */
    boolean flush() throws IOException {
        if (unsent.hasRemaining()) {
            transport.write(unsent);
        }
        return isFlushed();
    }

    /** Adds the next message that TLS itself has to send, such as a part of the handshake. */
    SSLEngineResult writeTlsMessage() throws SSLException {
        ByteBuffer buffer = BUFFER.get().clear();
        SSLEngineResult result = engine.wrap(NOTHING, buffer);
        appendUnsent(buffer.flip());
        return result;
    }

    private void appendUnsent(ByteBuffer more) {
        unsent = ByteBuffer.allocate(unsent.remaining() + more.remaining())
                .put(unsent)
                .put(more)
                .flip();
    }

    /** Returns how many bytes are on their way, and moves the buffers by this number. */
    long write(ByteBuffer[] from, int offset, int length) throws IOException {
        if (!flush()) {
            return 0;
        }
        ByteBuffer[] left = new ByteBuffer[length];
        for (int i = 0; i < length; i++) {
            left[i] = from[offset + i].duplicate();
        }
        long sent = skip(left, 0, length, encryptedAhead);
        encryptedAhead -= (int) sent;
        while (encryptedAhead == 0 && hasRemaining(left)) {
            ByteBuffer buffer = BUFFER.get().clear();
            int taken = encrypt(left, buffer);
            if (buffer.flip().hasRemaining()) {
                transport.write(buffer);
            }
            if (buffer.hasRemaining()) {
                appendUnsent(buffer);
                encryptedAhead = taken;
            } else if (taken > 0) {
                sent += taken;
            } else {
                break; // the handshake has to go on first
            }
        }
        skip(from, offset, length, sent);
        return sent;
    }

    private int encrypt(ByteBuffer[] from, ByteBuffer into) throws IOException {
        int taken = 0;
        int before;
        do {
            before = into.position();
            SSLEngineResult result = engine.wrap(from, into);
            taken += result.bytesConsumed();
            if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
                if (!engine.isInboundDone()) {
                    throw new ClosedChannelException();
                }
                // Until TLS 1.2, a client that has closed its side reads nothing more (RFC 5246, 7.2.1).
                return taken + (int) skip(from, 0, from.length, Integer.MAX_VALUE);
            }
        } while (into.position() > before
                && hasRemaining(from)
                && into.remaining() >= engine.getSession().getPacketBufferSize());
        return taken;
    }

    private static boolean hasRemaining(ByteBuffer[] buffers) {
        for (ByteBuffer buffer : buffers) {
            if (buffer.hasRemaining()) {
                return true;
            }
        }
        return false;
    }

    /** Moves buffers forward by at most {@code count} bytes. Returns by how many. */
    private static long skip(ByteBuffer[] buffers, int offset, int length, long count) {
        long left = count;
        for (int i = offset; i < offset + length; i++) {
            int part = (int) Math.min(left, buffers[i].remaining());
            buffers[i].position(buffers[i].position() + part);
            left -= part;
        }
        return count - left;
    }
}
