package barnabas.sockets;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;

/**
 * Decrypts what arrives on a connection. It keeps what the reader had no room for: at most one buffer of encrypted
 * bytes, and the rest of one record.
 */
final class TlsInput {
    private static final byte[] NO_BYTES = {};
    private static final ByteBuffer NOTHING = ByteBuffer.wrap(NO_BYTES);

    /** The largest record that Java accepts, with its header. */
    private static final int RECORD_MAX = 33_093;

    private static final int READ_MAX = 128 << 10;
    private static final int HEADER = 5;
    private static final int LENGTH_AT = 3;

    private static final ThreadLocal<ByteBuffer> ENCRYPTED =
            ThreadLocal.withInitial(() -> ByteBuffer.allocate(READ_MAX + RECORD_MAX));
    private static final ThreadLocal<ByteBuffer> RECORD =
            ThreadLocal.withInitial(() -> ByteBuffer.allocate(RECORD_MAX));

    private final SSLEngine engine;
    private final WireChannel transport;
    /** Arrived, but not decrypted. */
    private byte[] encrypted = NO_BYTES;
    /** Decrypted, but not read. */
    private ByteBuffer decrypted = NOTHING;
    /** The other side has said that nothing follows. */
    private boolean closed;

    TlsInput(SSLEngine engine, WireChannel transport) {
        this.engine = engine;
        this.transport = transport;
    }

    /** Decides after each record whether the next one may be decrypted. */
    interface Reaction {
        boolean on(SSLEngineResult result) throws IOException;
    }

    /** Whether there is something to read that the socket will not report, because it has left it already. */
    boolean isReady() {
        return decrypted.hasRemaining() || hasRecord(ByteBuffer.wrap(encrypted));
    }

    int heldBytes() {
        return encrypted.length + decrypted.remaining();
    }

    /**
     * Returns the number of bytes that were decrypted, or -1 if the other side has closed the connection.
     *
     * @param allocator provides the buffer, for so many bytes at most
     */
    int read(int most, IntFunction<ByteBuffer> allocator, Reaction reaction) throws IOException {
        if (decrypted.remaining() >= most) {
            ByteBuffer into = allocator.apply(most);
            move(decrypted, into);
            return most;
        }
        ByteBuffer arrived = ENCRYPTED.get().clear().put(encrypted);
        encrypted = NO_BYTES;
        boolean ended = !hasRecord(arrived.duplicate().flip()) && receive(arrived, most - decrypted.remaining()) < 0;
        arrived.flip();
        ByteBuffer into = allocator.apply(Math.min(most, decrypted.remaining() + arrived.remaining()));
        int before = into.position();
        move(decrypted, into);
        try {
            boolean more = arrived.hasRemaining();
            while (more) {
                SSLEngineResult result = decrypt(arrived, into);
                closed |= result.getStatus() == SSLEngineResult.Status.CLOSED;
                more = result.bytesConsumed() > 0
                        && reaction.on(result)
                        && arrived.hasRemaining()
                        && into.hasRemaining();
            }
        } finally {
            encrypted = new byte[arrived.remaining()];
            arrived.get(encrypted);
        }
        int read = into.position() - before;
        return read == 0 && (ended || closed) ? -1 : read;
    }

    /** Reads not much more than there is room for when it is decrypted. */
    private int receive(ByteBuffer arrived, int freeBytes) throws IOException {
        int most = Math.max(RECORD_MAX, Math.min(READ_MAX, freeBytes));
        arrived.limit(Math.min(arrived.capacity(), arrived.position() + most));
        return transport.read(arrived);
    }

    private SSLEngineResult decrypt(ByteBuffer arrived, ByteBuffer into) throws IOException {
        SSLEngineResult result = engine.unwrap(arrived, into);
        if (result.getStatus() != SSLEngineResult.Status.BUFFER_OVERFLOW) {
            return result;
        }
        // There is too little room for a whole record.
        ByteBuffer record = RECORD.get().clear();
        result = engine.unwrap(arrived, record);
        move(record.flip(), into);
        if (record.hasRemaining()) {
            decrypted = ByteBuffer.allocate(record.remaining()).put(record).flip();
        }
        return result;
    }

    private static boolean hasRecord(ByteBuffer bytes) {
        return bytes.remaining() >= HEADER
                && bytes.remaining() - HEADER >= Short.toUnsignedInt(bytes.getShort(bytes.position() + LENGTH_AT));
    }

    private static void move(ByteBuffer from, ByteBuffer into) {
        int part = Math.min(from.remaining(), into.remaining());
        into.put(into.position(), from, from.position(), part);
        into.position(into.position() + part);
        from.position(from.position() + part);
    }
}
