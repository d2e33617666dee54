package barnabas.log;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.random.RandomGenerator;

/** A file of a {@link PageCacheDisk}: its bytes in the page cache, and those on disk. */
final class PageCacheFile implements PageCacheDisk.Node {
    /** A disk writes this much as a whole. */
    private static final int BLOCK_BYTES = 512;

    private byte[] cached = {};
    private int size;
    /** Replaced and never changed, so that a caller may keep it. */
    private byte[] stored = {};
    /** The smallest size since the last flush. */
    private int truncatedTo;

    private final BitSet dirty = new BitSet();
    /** Linux takes the blocks of a failed flush for clean, so the next flush does not write them. */
    private final BitSet failed = new BitSet();

    int size() {
        return size;
    }

    byte[] stored() {
        return stored;
    }

    int read(ByteBuffer into, int position) {
        if (position >= size) {
            return -1;
        }
        int bytes = Math.min(into.remaining(), size - position);
        into.put(cached, position, bytes);
        return bytes;
    }

    void write(ByteBuffer from, int position, int bytes) {
        if (bytes == 0) {
            return;
        }
        int end = position + bytes;
        if (end > cached.length) {
            cached = Arrays.copyOf(cached, 2 * end);
        }
        from.get(cached, position, bytes);
        size = Math.max(size, end);
        dirty.set(position / BLOCK_BYTES, (end - 1) / BLOCK_BYTES + 1);
        failed.andNot(dirty);
    }

    void truncate(int newSize) {
        if (newSize < size) {
            Arrays.fill(cached, newSize, size, (byte) 0);
            size = newSize;
            truncatedTo = Math.min(truncatedTo, newSize);
        }
    }

    /** Cuts the file both in the page cache and on disk. */
    void shorten(int newSize) {
        truncate(newSize);
        stored = Arrays.copyOf(stored, Math.min(stored.length, newSize));
    }

    @Override
    public void flush() {
        store(dirty, size);
        dirty.clear();
    }

    void flushFailed() {
        failed.or(dirty);
        dirty.clear();
    }

    void dropFailedPages() {
        if (!failed.isEmpty()) {
            copy(failed, storedUpTo(size), cached, size);
            failed.clear();
        }
    }

    @Override
    public void powerCut(PageCacheDisk.Luck luck) {
        dirty.or(failed);
        if (dirty.isEmpty() && truncatedTo == size && stored.length == size) {
            return;
        }
        double share = luck.share();
        RandomGenerator random = luck.random();
        // The blocks that follow a truncation are new ones, so they count only if the truncation is on disk.
        if (truncatedTo == stored.length || random.nextDouble() < share) {
            BitSet kept = new BitSet();
            dirty.stream().filter(block -> random.nextDouble() < share).forEach(kept::set);
            store(kept, share == 0 ? truncatedTo : Math.min(size, random.nextInt(truncatedTo, 2 * size + 1)));
        }
        cached = stored.clone();
        size = stored.length;
        truncatedTo = size;
        dirty.clear();
        failed.clear();
    }

    private void store(BitSet blocks, int newSize) {
        byte[] next = storedUpTo(newSize);
        copy(blocks, cached, next, newSize);
        stored = next;
        truncatedTo = newSize;
    }

    private byte[] storedUpTo(int newSize) {
        byte[] bytes = new byte[newSize];
        System.arraycopy(stored, 0, bytes, 0, Math.min(truncatedTo, newSize));
        return bytes;
    }

    private static void copy(BitSet blocks, byte[] from, byte[] to, int end) {
        for (int block = blocks.nextSetBit(0);
                block >= 0 && block * BLOCK_BYTES < end;
                block = blocks.nextSetBit(block + 1)) {
            int at = block * BLOCK_BYTES;
            System.arraycopy(from, at, to, at, Math.min(BLOCK_BYTES, end - at));
        }
    }
}
