package barnabas.replication;

import barnabas.sockets.WireChannel;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Writes an {@link Outbox} into its connection. */
final class LinkWriter {
    enum Progress {
        /** Everything that may be sent is written. The outbox wakes the connection when there is more. */
        DONE,
        /** The socket is full. The connection reports when it takes more. */
        SOCKET_FULL,
        /**
         * There may be more to write, but other connections need the thread, and this one has to read, too. Call again
         * later.
         */
        YIELDED
    }

    /** Limit for the writes of one call. */
    private static final int WRITES_MAX = 8;
    /**
     * A call takes no more from the outbox once it has written this much. The connection does not read meanwhile, so
     * the other broker would seem silent while a busy processor encrypts megabytes (rule T4).
     */
    private static final int YIELD_AFTER_BYTES = Outbox.WRITE_MAX / 2;
    /**
     * How much Java gets at a time. It first copies everything that it gets from the heap, even if the socket takes
     * less.
     */
    private static final int PIECE_BYTES = 256 << 10;

    private final Outbox outbox;
    private final WireChannel channel;
    /** Taken from the outbox, and not written yet. */
    private ByteBuffer taken = ByteBuffer.allocate(0);

    LinkWriter(Outbox outbox, WireChannel channel) {
        this.outbox = outbox;
        this.channel = channel;
    }

    Progress write(long nowMs) throws IOException {
        int bytes = 0;
        for (int writes = 0; writes < WRITES_MAX && bytes < YIELD_AFTER_BYTES; writes++) {
            if (!taken.hasRemaining()) {
                outbox.onWritten();
                taken = outbox.take(nowMs);
                if (!taken.hasRemaining()) {
                    return Progress.DONE;
                }
            }
            bytes += taken.remaining();
            writeTaken();
            if (taken.hasRemaining()) {
                channel.awaitWritable();
                return Progress.SOCKET_FULL;
            }
        }
        return Progress.YIELDED;
    }

    private void writeTaken() throws IOException {
        int limit = taken.limit();
        int offered;
        int written;
        try {
            do {
                offered = Math.min(PIECE_BYTES, limit - taken.position());
                written = channel.write(taken.limit(taken.position() + offered));
            } while (written == offered && taken.position() < limit);
        } finally {
            taken.limit(limit);
        }
    }
}
