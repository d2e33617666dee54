package barnabas.replication;

import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * For each partition, the other brokers that have an announcement of its leader. That is usually one, so a search for
 * the leader does not depend on the size of the cluster. Whether an announcement counts depends on the time, and is
 * decided by its {@link Peer}. Thread-safe.
 */
final class LeaderIndex {

    /**
     * Where an announcement is kept.
     *
     * @param via the broker that has sent it
     * @param leader the broker that has announced it; another one than {@code via} if it was relayed
     */
    record Source(BrokerId via, BrokerId leader) {

        boolean isRelayed() {
            return !via.equals(leader);
        }
    }

    private final Map<TopicIdPartition, List<Source>> sources = new ConcurrentHashMap<>();

    /** Direct announcements come first. */
    List<Source> sourcesOf(TopicIdPartition partition) {
        return sources.getOrDefault(partition, List.of());
    }

    void add(TopicIdPartition partition, Source source) {
        sources.merge(partition, List.of(source), (known, added) -> {
            if (known.contains(source)) {
                return known;
            }
            List<Source> all = new ArrayList<>(known);
            all.add(source.isRelayed() ? all.size() : 0, source);
            return List.copyOf(all);
        });
    }

    void remove(TopicIdPartition partition, Source source) {
        sources.computeIfPresent(partition, (same, known) -> {
            List<Source> rest = new ArrayList<>(known);
            rest.remove(source);
            return rest.isEmpty() ? null : List.copyOf(rest);
        });
    }
}
