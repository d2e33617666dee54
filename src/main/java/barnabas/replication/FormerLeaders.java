package barnabas.replication;

import barnabas.model.BrokerId;
import barnabas.model.TopicIdPartition;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;

/**
 * Remembers the last leader of each partition and the replicas that were in sync with it. Operators see them while the
 * partition has no leader. Replicas do not use them. They are kept in memory until the topic is deleted or the process
 * ends. Thread-safe.
 */
final class FormerLeaders {
    private final Map<Uuid, Map<Integer, ReplicationLinks.AnnouncedLeader>> byTopic = new ConcurrentHashMap<>();

    /** A broker no longer leads a partition. */
    void record(BrokerId broker, Frame.InSync announcement) {
        ReplicationLinks.AnnouncedLeader led =
                new ReplicationLinks.AnnouncedLeader(broker, announcement.epoch(), announcement.brokers());
        byTopic.computeIfAbsent(announcement.partition().topicId(), topic -> new ConcurrentHashMap<>())
                .merge(
                        announcement.partition().partition(),
                        led,
                        (known, next) -> next.epoch() >= known.epoch() ? next : known);
    }

    Optional<ReplicationLinks.AnnouncedLeader> of(TopicIdPartition partition) {
        return Optional.ofNullable(
                byTopic.getOrDefault(partition.topicId(), Map.of()).get(partition.partition()));
    }

    void forget(Uuid topic) {
        byTopic.remove(topic);
    }
}
