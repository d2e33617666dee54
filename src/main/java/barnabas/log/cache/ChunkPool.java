package barnabas.log.cache;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Buffers outside the heap, up to a limit. They are allocated on demand, and then reused (rule V4). Thread-safe. */
final class ChunkPool {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkPool.class);

    private final int chunkBytes;
    /** The chunk that was returned last is taken first, because the processor may still have it in its cache. */
    private final Deque<ByteBuffer> free = new ArrayDeque<>();

    private int chunksMax;
    private int taken;

    ChunkPool(int chunkBytes, long bytesMax) {
        this.chunkBytes = chunkBytes;
        this.chunksMax = (int) (bytesMax / chunkBytes);
    }

    int chunkBytes() {
        return chunkBytes;
    }

    synchronized boolean has(int count) {
        return taken + count <= chunksMax;
    }

    synchronized boolean isThreeQuartersFull() {
        return 4 * taken >= 3 * chunksMax;
    }

    /** Adds so many chunks to a list, or none. Returns whether it has. */
    synchronized boolean take(int count, List<ByteBuffer> into) {
        if (!has(count) || !allocate(count)) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            into.add(free.pop());
        }
        taken += count;
        return true;
    }

    private boolean allocate(int count) {
        try {
            while (free.size() < count) {
                free.push(ByteBuffer.allocateDirect(chunkBytes));
            }
            return true;
        } catch (OutOfMemoryError e) {
            // Sockets need this memory too, and cannot do without it.
            chunksMax = taken / 2;
            free.clear();
            LOG.warn(
                    "the write cache shrinks to bytes={}; raise -XX:MaxDirectMemorySize: {}",
                    (long) chunksMax * chunkBytes,
                    e.getMessage());
            return false;
        }
    }

    synchronized void giveBack(ByteBuffer chunk) {
        taken--;
        if (taken + free.size() < chunksMax) {
            free.push(chunk);
        }
    }
}
