package barnabas.log.cache;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of a file between two positions, in chunks of a {@link ChunkPool}. Each chunk stands for a multiple of its
 * size in the file, so whole chunks are whole pages. Not thread-safe.
 */
final class Chunks {
    private final ChunkPool pool;
    private final int chunkBytes;
    private final List<ByteBuffer> chunks = new ArrayList<>();
    private long start;
    private long end;

    Chunks(ChunkPool pool) {
        this.pool = pool;
        this.chunkBytes = pool.chunkBytes();
    }

    long start() {
        return start;
    }

    long end() {
        return end;
    }

    long size() {
        return end - start;
    }

    /** The end of the last chunk that is full; the start if there is none. */
    long endOfFullChunks() {
        return Math.max(start, end - end % chunkBytes);
    }

    /**
     * Copies all bytes, or none if the pool has too few chunks. Returns whether it has.
     *
     * @param position where they belong in the file: the end, unless there are no bytes
     */
    boolean append(ByteBuffer[] buffers, int bytes, long position) {
        if (size() == 0) {
            start = position;
            end = position;
        } else if (position != end) {
            throw new IllegalArgumentException("append at position=" + position + " while the end=" + end);
        }
        int missing = indexOf(end + bytes - 1) + 1 - chunks.size();
        if (missing > 0 && !pool.take(missing, chunks)) {
            return false;
        }
        for (ByteBuffer buffer : buffers) {
            while (buffer.hasRemaining()) {
                int length = lengthInChunk(end, end + buffer.remaining());
                chunks.get(indexOf(end)).put(offsetOf(end), buffer, buffer.position(), length);
                buffer.position(buffer.position() + length);
                end += length;
            }
        }
        return true;
    }

    /** Copies the bytes between two positions of the file to an index of a buffer. */
    void copy(long from, long to, ByteBuffer into, int index) {
        for (long at = from; at < to; at += lengthInChunk(at, to)) {
            into.put(index + (int) (at - from), chunks.get(indexOf(at)), offsetOf(at), lengthInChunk(at, to));
        }
    }

    /** The bytes below a position, without a copy. They stay valid until they are dropped. */
    ByteBuffer[] below(long position) {
        List<ByteBuffer> slices = new ArrayList<>();
        for (long at = start; at < position; at += lengthInChunk(at, position)) {
            slices.add(chunks.get(indexOf(at)).slice(offsetOf(at), lengthInChunk(at, position)));
        }
        return slices.toArray(ByteBuffer[]::new);
    }

    void dropBelow(long position) {
        List<ByteBuffer> dropped = chunks.subList(0, position == end ? chunks.size() : indexOf(position));
        dropped.forEach(pool::giveBack);
        dropped.clear();
        start = position;
    }

    /** Gives all chunks back, and keeps copies in the heap. Afterwards, the bytes can only be read. */
    void moveToHeap() {
        chunks.replaceAll(chunk -> {
            ByteBuffer copy = ByteBuffer.allocate(chunkBytes).put(0, chunk, 0, chunkBytes);
            pool.giveBack(chunk);
            return copy;
        });
    }

    private int indexOf(long position) {
        return (int) (position / chunkBytes - start / chunkBytes);
    }

    private int offsetOf(long position) {
        return (int) (position % chunkBytes);
    }

    private int lengthInChunk(long from, long to) {
        return (int) Math.min(to - from, chunkBytes - offsetOf(from));
    }
}
