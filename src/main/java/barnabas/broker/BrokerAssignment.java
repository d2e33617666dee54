package barnabas.broker;

import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import org.jspecify.annotations.Nullable;

/** Tells which replicas one metadata image assigns to this broker. */
record BrokerAssignment(MetadataImage image, BrokerId self, long incarnation) {
    /**
     * Whether the image contains the registration of this start of the broker, and so everything that the broker acted
     * on before.
     *
     * <p>After each start, the broker reads the metadata log from its beginning, and sees outdated targets first.
     * Replicas must not move back to these. Nor may the broker delete a replica that was moved away and came back
     * later.
     */
    boolean isUpToDate() {
        BrokerImage registered = image.brokers().get(self);
        return registered != null && registered.incarnation() == incarnation;
    }

    /** Whether the image assigns a replica of this data partition to the broker. */
    boolean has(PartitionId partition) {
        PartitionImage replicaSet = find(partition);
        return replicaSet != null && replicaSet.replicas().contains(self);
    }

    /**
     * Whether the partition exists and has no replica on this broker. If the broker has data of the partition, its
     * replica was moved away (rule M4).
     */
    boolean wasMovedAway(PartitionId partition) {
        PartitionImage replicaSet = find(partition);
        return isUpToDate() && replicaSet != null && !replicaSet.replicas().contains(self);
    }

    private @Nullable PartitionImage find(PartitionId partition) {
        return image.partition(partition.topicId(), partition.partition());
    }
}
