package barnabas.gateway;

import barnabas.sockets.WireChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The input of one connection: reads from the socket while the budget allows it, and holds what is not handled yet. Used
 * by the connection's thread only.
 */
final class RequestInput {
    /** Bytes read from the socket at a time. */
    private static final int READ_MAX = 4 << 20;

    /**
     * After a request of this size, the next one is expected to be large too. Then only its head is read first, and the
     * rest goes straight into an array of the request's size.
     */
    private static final int LARGE_BYTES = 128 << 10;

    private static final int HEAD_BYTES = 16 << 10;
    /** Producers send 1 MiB at most by default. A longer request gets memory only as its bytes arrive. */
    private static final int AHEAD_BYTES_MAX = 2 << 20;

    private final WireChannel channel;
    private final RequestDispatcher dispatcher;
    private final ByteBudget budget;
    private final ByteBudget.Waiter connection;
    private final FrameDecoder frames;
    /** Bytes of the budget held by frames that are not handled yet. */
    private long heldBytes;
    /** The part of {@link #heldBytes} that has not arrived yet. */
    private int aheadBytes;

    private boolean expectsLarge;
    /** The channel will report when there are bytes to read. */
    private boolean awaiting;

    private boolean ended;

    RequestInput(WireChannel channel, RequestDispatcher dispatcher, ByteBudget budget, ByteBudget.Waiter connection) {
        this.channel = channel;
        this.dispatcher = dispatcher;
        this.budget = budget;
        this.connection = connection;
        this.frames = new FrameDecoder(dispatcher::requestBytesMax);
    }

    /** Called when the channel reports something. Reads if this was awaited. */
    void onReady(boolean discards) throws IOException {
        if (!awaiting) {
            return;
        }
        awaiting = false;
        if (!discards && readRestOfFrame()) {
            return;
        }
        ByteBuffer bytes = channel.receive(expectsLarge ? HEAD_BYTES : dispatcher.readMax());
        if (!discards) {
            hold(bytes.remaining());
            frames.add(bytes);
        }
    }

    private void hold(int bytes) {
        int counted = Math.min(bytes, aheadBytes);
        aheadBytes -= counted;
        budget.acquire(bytes - counted);
        heldBytes += bytes - counted;
    }

    private void reserveRestOfFrame() {
        int missing = frames.missingBytes();
        boolean wanted = expectsLarge && aheadBytes == 0 && missing > 0 && missing <= AHEAD_BYTES_MAX;
        if (wanted && budget.tryAcquireAhead(missing)) {
            aheadBytes = missing;
            heldBytes += missing;
            frames.reserveMissing();
        }
    }

    /**
     * The next whole frame, or null if more bytes are needed. Throws {@link BadRequestException} for an invalid length.
     */
    @Nullable ByteBuffer next() {
        ByteBuffer frame = frames.next();
        if (frame == null && readRestOfFrame()) {
            frame = frames.next();
        }
        if (frame != null) {
            expectsLarge = frame.remaining() >= LARGE_BYTES;
        }
        return frame;
    }

    /**
     * Reads the rest of a large request from the socket directly into its final place. Returns whether anything was
     * read.
     */
    private boolean readRestOfFrame() {
        reserveRestOfFrame();
        int all = 0;
        try {
            int bytes;
            do {
                bytes = frames.isMidFrame() && acquireRead() ? frames.readFrom(channel) : 0;
                hold(bytes);
                all += bytes;
            } while (bytes > 0 && all < READ_MAX);
        } catch (IOException e) {
            return false; // the next attempt gets the same error
        }
        return all > 0;
    }

    private boolean acquireRead() {
        return !ended && !awaiting && budget.admitReader(connection, frames.isMidFrame());
    }

    /** Reads when there are more bytes. If the budget does not allow it, it wakes the connection later. */
    void readMore() {
        if (acquireRead()) {
            await();
        }
    }

    /** Reads when there are more bytes, whatever the budget allows. For bytes that are discarded. */
    void await() {
        awaiting = true;
        channel.awaitReadable();
    }

    /** The bytes of a frame belong to its request now. */
    void onFrameHandled(int frameBytes) {
        heldBytes -= frameBytes;
    }

    /** Reads no further requests, so that other connections may. */
    void end() {
        ended = true;
        budget.onRequestComplete(connection);
    }

    /** The connection is closed. */
    void close() {
        end();
        budget.release(heldBytes);
    }

    long heldBytes() {
        return heldBytes;
    }

    /** Whether a frame has begun and is incomplete. */
    boolean isMidFrame() {
        return frames.isMidFrame();
    }

    /** The number of bytes that are not part of a returned frame. */
    int buffered() {
        return frames.buffered();
    }
}
