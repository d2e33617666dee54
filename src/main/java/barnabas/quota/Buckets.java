package barnabas.quota;

import barnabas.quota.Quotas.Limit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the bucket of a quota. Under a default quota, clients can invent client ids, so their buckets are limited. The
 * further client ids of a user share one bucket, which no other user has. Thread-safe.
 */
final class Buckets {
    /** Limit for the client ids of one user, and for addresses. */
    static final int OF_USER_MAX = 10_000;
    /** Limit for those of all users. */
    static final int INVENTED_MAX = 50_000;

    /** How often unused buckets are searched. */
    private static final long PURGE_NANOS = 1_000_000_000L;
    /** Invented client ids that begin with the same characters, as many as this, share a bucket. */
    private static final int NAME_MAX = 128;

    private record Key(QuotaType type, String user, String clientId) {}

    private final Map<Key, TokenBucket> buckets = new ConcurrentHashMap<>();
    /** For the buckets of invented client ids, the user that came first. */
    private final Map<Key, String> firstUsers = new HashMap<>();
    /** How many of them each user has. */
    private final Map<String, Integer> counts = new HashMap<>();

    private long lastPurgeNanos;

    /** @param user the client's user, also if all users share the quota; empty for an address */
    TokenBucket getOrCreate(QuotaType type, Limit limit, String user, long nowNanos) {
        String id = limit.clientId();
        Key key = new Key(
                type, limit.user(), limit.isDefault() && id.length() > NAME_MAX ? id.substring(0, NAME_MAX) : id);
        TokenBucket known = buckets.get(key);
        return known != null ? known : create(key, limit.isDefault(), user, nowNanos);
    }

    int size() {
        return buckets.size();
    }

    private synchronized TokenBucket create(Key key, boolean invented, String user, long nowNanos) {
        if (buckets.size() >= OF_USER_MAX && Math.abs(nowNanos - lastPurgeNanos) > PURGE_NANOS) {
            purge(nowNanos);
        }
        Key counted = key;
        if (invented && !buckets.containsKey(key)) {
            if (counts.getOrDefault(user, 0) < OF_USER_MAX && firstUsers.size() < INVENTED_MAX) {
                firstUsers.put(key, user);
                counts.merge(user, 1, Integer::sum);
            } else {
                counted = new Key(key.type(), user, "");
            }
        }
        return buckets.computeIfAbsent(counted, first -> new TokenBucket(nowNanos));
    }

    private void purge(long nowNanos) {
        lastPurgeNanos = nowNanos;
        buckets.values().removeIf(bucket -> bucket.isIdle(nowNanos));
        firstUsers.keySet().retainAll(buckets.keySet());
        counts.clear();
        firstUsers.values().forEach(user -> counts.merge(user, 1, Integer::sum));
    }
}
