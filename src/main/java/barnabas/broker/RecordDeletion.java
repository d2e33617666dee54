package barnabas.broker;

import barnabas.config.TopicConfigs;
import barnabas.config.TopicSettings;
import barnabas.events.ChangeEvents;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.InternalTopicNames;
import barnabas.model.PartitionId;
import barnabas.partition.Replica;
import barnabas.partition.Replica.DeletedRecords;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/**
 * Deletes the first records of partitions that this broker leads, for the Kafka ports and for the management port.
 * Thread-safe.
 *
 * @param nodeConfigs the settings of the configuration file, under Kafka's names
 */
public record RecordDeletion(
        BrokerId self, MetadataCache metadata, ReplicaDirectory replicas, Map<String, String> nodeConfigs) {
    /** In a request, this offset means the high watermark. */
    public static final long HIGH_WATERMARK = -1;

    private static final long NO_LOW_WATERMARK = -1;

    public static DeletedRecords refused(Errors error) {
        return new DeletedRecords(error, NO_LOW_WATERMARK);
    }

    /** Why no record of this topic can be deleted, or NONE. */
    public Errors refusal(TopicImage topic) {
        if (InternalTopicNames.isInternal(topic.name())) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        TopicSettings settings =
                TopicConfigs.settings(topic.configs(), metadata.image().configLayers(self, nodeConfigs));
        // As in Kafka, records cannot be deleted from a topic that is only compacted.
        return settings.cleanup() == TopicSettings.Cleanup.COMPACT ? Errors.POLICY_VIOLATION : Errors.NONE;
    }

    /** A sentence for the user, for an error of {@link #refusal}. */
    public static String explain(String topic, Errors refusal) {
        return refusal == Errors.POLICY_VIOLATION
                ? topic + " is only compacted, so it cannot be emptied. Set its cleanup.policy to compact,delete first."
                : topic
                        + " is an internal topic. Without its records, coordinators would lose all that they have stored.";
    }

    /**
     * Deletes the records below {@code offset}.
     *
     * @param changes gets the deletion if the start of the log has moved, or may have
     */
    public CompletionStage<DeletedRecords> delete(PartitionId partition, long offset, ChangeEvents changes) {
        Errors refusal = refusal(metadata.image(), partition, offset);
        Replica replica = replicas.find(partition);
        if (refusal != Errors.NONE || replica == null) {
            return CompletableFuture.completedFuture(
                    refused(refusal == Errors.NONE ? Errors.NOT_LEADER_OR_FOLLOWER : refusal));
        }
        Replica.Snapshot before = replica.snapshot();
        long wanted = offset == HIGH_WATERMARK ? before.latestOffset() : offset;
        return replica.deleteRecords(offset).thenApply(deleted -> {
            if (deleted.error() == Errors.NONE && deleted.lowWatermark() > before.earliestOffset()) {
                changes.recordsDeleted(partition.topic(), partition.partition(), deleted.lowWatermark());
            } else if (deleted.error().exception() instanceof RetriableException
                    && before.leading()
                    && wanted > before.earliestOffset()) {
                // The followers may have the new start. Then a repetition finds nothing to delete, and reports nothing.
                changes.withUnknownOutcome().recordsDeleted(partition.topic(), partition.partition(), wanted);
            }
            return deleted;
        });
    }

    private Errors refusal(MetadataImage image, PartitionId partition, long offset) {
        if (InternalTopicNames.isInternal(partition.topic())) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        TopicImage topic = image.topic(partition.topicId());
        if (topic == null || topic.partition(partition.partition()) == null) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return offset < HIGH_WATERMARK ? Errors.OFFSET_OUT_OF_RANGE : refusal(topic);
    }
}
