package barnabas.broker;

import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.MirrorEra;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * Determines the voters of a partition before its log names them (rules L3, M4). They are the replicas that were chosen
 * when the partition was created, with the data directories that their brokers had at that time. This applies to
 * partitions in the image. The first voters of the metadata log are in the configuration (rule M2).
 */
public final class InitialVoters {
    private InitialVoters() {}

    /**
     * The first voters in assignment order, or {@link Membership#NONE} if {@code self} is not one of them. Then the
     * partition is not in the image, or the replica was added later, or the broker has lost its former disk (rule M1).
     * Such a replica does not vote until the leader has added it.
     *
     * @param image must contain the partition; with an older image the result is NONE
     */
    public static Membership of(MetadataImage image, PartitionId partition, ReplicaId self) {
        List<ReplicaId> voters = listFor(image, partition, self);
        return voters.contains(self) ? new Membership(voters) : Membership.NONE;
    }

    /** The first voters, whether or not {@code self} is one of them. Empty if the partition is not in the image. */
    public static List<ReplicaId> listFor(MetadataImage image, PartitionId partition, ReplicaId self) {
        PartitionImage replicaSet = image.partition(partition.topicId(), partition.partition());
        if (replicaSet == null) {
            return List.of();
        }
        List<ReplicaId> voters = new ArrayList<>();
        for (PartitionImage.Founder founder : replicaSet.founders()) {
            voters.add(replica(image, founder.broker(), founder.directory(), self));
        }
        return voters;
    }

    /** The newest era of a partition that a mirror has created (rule Y2); empty for all others. */
    public static Optional<MirrorEra> era(MetadataImage image, PartitionId partition, ReplicaId self) {
        TopicImage topic = image.topic(partition.topicId());
        PartitionImage replicaSet = topic == null ? null : topic.partition(partition.partition());
        if (topic == null || replicaSet == null || replicaSet.firstEpochOfEra() == 0) {
            return Optional.empty();
        }
        String mirror = topic.origin() == null ? "" : topic.origin().mirror();
        return Optional.of(
                new MirrorEra(mirror, replicaSet.firstEpochOfEra(), new Membership(listFor(image, partition, self))));
    }

    private static ReplicaId replica(MetadataImage image, BrokerId broker, Uuid stored, ReplicaId self) {
        if (!stored.equals(Uuid.ZERO_UUID)) {
            return ReplicaId.of(broker, stored);
        }
        // The record comes from a version that did not store directories. That version had clusters of one broker only,
        // so the replica is in that broker's current directory.
        BrokerImage registered = image.brokers().get(broker);
        if (registered != null && !registered.directory().equals(Uuid.ZERO_UUID)) {
            return ReplicaId.of(broker, registered.directory());
        }
        return broker.equals(self.broker()) ? self : ReplicaId.of(broker, stored);
    }
}
