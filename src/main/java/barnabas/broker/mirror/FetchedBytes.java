package barnabas.broker.mirror;

import java.util.IdentityHashMap;

/**
 * Limits the memory that one mirror uses on a broker between fetch and commit (rule Y13). One half is for the responses that
 * wait for their commit, and the other half for those under way. Used in the copier's loop only.
 */
final class FetchedBytes {
    static final int MAX = 32 << 20;

    /** The fetcher has two connections to each broker. */
    private static final int FETCHES_PER_BROKER = 2;

    /** The batches of all partitions in a response share its array, which stays as long as one of them does. */
    private final IdentityHashMap<byte[], Integer> users = new IdentityHashMap<>();

    private long heldBytes;

    void hold(byte[] response) {
        if (users.merge(response, 1, Integer::sum) == 1) {
            heldBytes += response.length;
        }
    }

    void release(byte[] response) {
        if (users.computeIfPresent(response, (same, count) -> count == 1 ? null : count - 1) == null) {
            heldBytes -= response.length;
        }
    }

    /** 0 if nothing may be fetched now. A broker returns its first batch even if that is larger. */
    int nextResponseMax(int sourceBrokers) {
        return heldBytes >= MAX / 2 ? 0 : MAX / 2 / (FETCHES_PER_BROKER * Math.max(1, sourceBrokers));
    }
}
