package barnabas.gateway.data;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/**
 * The partitions that one client fetches repeatedly (KIP-227). The client sends only changes to them, and responses
 * contain only partitions with changes. Thread-safe, because a client may wrongly use it on two connections.
 */
final class FetchSession {
    private final int id;
    private final boolean byTopicId;
    private final FetchWatch watch;
    private final Map<PartitionFetch.Key, FetchEntry> partitions = new HashMap<>();

    private int epoch = 1;

    FetchSession(int id, boolean byTopicId, List<PartitionFetch> fetches, FetchWatch watch) {
        this.id = id;
        this.byTopicId = byTopicId;
        this.watch = watch;
        fetches.forEach(this::put);
    }

    int id() {
        return id;
    }

    FetchWatch watch() {
        return watch;
    }

    synchronized int size() {
        return partitions.size();
    }

    /** Applies the changes in the client's next request, or refuses the whole request. */
    synchronized Errors advance(
            int requestEpoch,
            boolean requestByTopicId,
            List<PartitionFetch> changed,
            List<PartitionFetch.Key> forgotten) {
        if (requestEpoch != epoch) {
            return Errors.INVALID_FETCH_SESSION_EPOCH;
        }
        if (requestByTopicId != byTopicId) {
            return Errors.FETCH_SESSION_TOPIC_ID_ERROR;
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        changed.forEach(this::put);
        for (PartitionFetch.Key key : forgotten) {
            FetchEntry entry = partitions.remove(key);
            if (entry != null) {
                watch.remove(entry);
            }
        }
        return Errors.NONE;
    }

    private void put(PartitionFetch fetch) {
        FetchEntry entry = partitions.get(fetch.key());
        if (entry == null) {
            partitions.put(fetch.key(), watch.add(fetch));
        } else {
            watch.change(entry, fetch);
        }
    }
}
