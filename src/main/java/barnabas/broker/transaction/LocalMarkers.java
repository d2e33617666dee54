package barnabas.broker.transaction;

import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.metadata.TopicImage;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.transaction.EndRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Ends transactions in the partitions that this broker leads. In a partition of {@code __consumer_offsets}, the
 * coordinator of its groups does that. Thread-safe.
 */
public final class LocalMarkers {
    private final MetadataCache metadata;
    private final ReplicaDirectory replicas;
    private final GroupCoordinators groups;

    public LocalMarkers(MetadataCache metadata, ReplicaDirectory replicas, GroupCoordinators groups) {
        this.metadata = metadata;
        this.replicas = replicas;
        this.groups = groups;
    }

    /** Never fails. NONE if the marker is committed, or was not necessary. */
    public CompletionStage<Errors> end(TopicPartition partition, EndRequest request) {
        TopicImage topic = metadata.image().topic(partition.topic());
        if (topic == null || topic.partition(partition.partition()) == null) {
            return CompletableFuture.completedFuture(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        PartitionId id = new PartitionId(partition.topic(), partition.partition(), topic.id());
        if (GroupCoordinators.coordinates(id)) {
            return groups.endTransaction(id, request);
        }
        Replica replica = replicas.find(id);
        return replica == null
                ? CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER)
                : replica.endTransaction(request);
    }
}
