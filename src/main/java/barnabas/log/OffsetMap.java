package barnabas.log;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Maps keys to their newest offsets during a compaction, in a fixed amount of memory (like Kafka's SkimpyOffsetMap).
 * Instead of each key, it stores 128 bits of its SHA-256. So keys of any length need the same space, and nobody can
 * construct two keys that the map takes for one. Not thread-safe.
 */
final class OffsetMap {
    static final int BYTES_PER_KEY = 3 * Long.BYTES;
    static final long NONE = -1;

    /** With a higher load, the search for a free slot takes too long. */
    private static final double LOAD_MAX = 0.9;

    private static final int WORDS = 3;

    /** Each slot has two words of hash, then the offset + 1. If the latter is 0, the slot is free. */
    private final long[] places;

    private final int keysMax;
    private final MessageDigest digest;
    private int keys;
    private long high;
    private long low;

    /** @param bytes the memory that the map may use */
    OffsetMap(int bytes) {
        int capacity = bytes / BYTES_PER_KEY;
        this.places = new long[capacity * WORDS];
        this.keysMax = (int) (capacity * LOAD_MAX);
        try {
            this.digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }

    /** Whether so many further keys fit in any case. */
    boolean hasCapacityFor(int more) {
        return more <= keysMax - keys;
    }

    int keys() {
        return keys;
    }

    /** The largest number of keys. */
    int keysMax() {
        return keysMax;
    }

    /** Sets the offset of a key. Offsets only rise. The buffer is not changed. */
    void put(ByteBuffer key, long offset) {
        int at = place(key);
        if (places[at + 2] == 0) {
            if (keys == keysMax) {
                throw new IllegalStateException("the map is full: keys=" + keys);
            }
            keys++;
            places[at] = high;
            places[at + 1] = low;
        }
        places[at + 2] = offset + 1;
    }

    /** The last offset of a key, or {@link #NONE}. */
    long get(ByteBuffer key) {
        return places.length == 0 ? NONE : places[place(key) + 2] - 1;
    }

    /** Position of the key's slot, or of the free slot that it would get. */
    private int place(ByteBuffer key) {
        digest.update(key.duplicate());
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        high = hash.getLong();
        low = hash.getLong();
        int capacity = places.length / WORDS;
        int index = (int) Long.remainderUnsigned(high, capacity);
        while (true) {
            int at = index * WORDS;
            if (places[at + 2] == 0 || (places[at] == high && places[at + 1] == low)) {
                return at;
            }
            index = index + 1 == capacity ? 0 : index + 1;
        }
    }
}
