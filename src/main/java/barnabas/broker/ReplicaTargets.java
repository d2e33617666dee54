package barnabas.broker;

import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataVoters;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.partition.ReplicaCommand.Retarget;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * Derives a partition's target replicas from the committed metadata (rule M4). They are on the brokers that the
 * metadata names, each with the data directory of its last registration. So a broker that returns with another disk
 * gets a new replica, and the lost one is removed (rule M1).
 */
public final class ReplicaTargets {
    private ReplicaTargets() {}

    /**
     * The target of a data partition, without replicas that are to be removed. While one of its brokers is not
     * registered, the target is empty, which changes nothing.
     */
    static Retarget of(MetadataImage image, PartitionId partition) {
        PartitionImage replicaSet = image.partition(partition.topicId(), partition.partition());
        if (replicaSet == null) {
            return new Retarget(List.of(), Set.of());
        }
        List<ReplicaId> voters = new ArrayList<>();
        for (BrokerId broker : replicaSet.target()) {
            BrokerImage registered = image.brokers().get(broker);
            if (registered == null || registered.directory().equals(Uuid.ZERO_UUID)) {
                return new Retarget(List.of(), Set.of());
            }
            voters.add(replica(registered));
        }
        return new Retarget(voters, Set.of(), BalancePolicy.of(image).draining());
    }

    /**
     * The target of the metadata log. The chosen voters vote, or else the brokers that created the log (rule M2). All
     * other brokers are learners.
     */
    static Retarget ofMetadata(MetadataImage image, Membership initialVoters) {
        List<ReplicaId> voters = new ArrayList<>();
        for (BrokerId broker : metadataVoters(image, initialVoters)) {
            BrokerImage known = image.brokers().get(broker);
            initialVoters.voters().stream()
                    .filter(founder -> known == null && founder.broker().equals(broker))
                    .forEach(voters::add);
            if (known != null) {
                voters.add(replica(known));
            }
        }
        Set<ReplicaId> learners = new HashSet<>();
        image.brokers().values().stream()
                .filter(broker -> !broker.directory().equals(Uuid.ZERO_UUID))
                .map(ReplicaTargets::replica)
                .filter(broker -> !voters.contains(broker))
                .forEach(learners::add);
        return new Retarget(voters, learners);
    }

    /** The brokers that are to vote on the metadata, in their order. */
    public static List<BrokerId> metadataVoters(MetadataImage image, Membership initialVoters) {
        return MetadataVoters.of(
                image, initialVoters.voters().stream().map(ReplicaId::broker).toList());
    }

    private static ReplicaId replica(BrokerImage broker) {
        return ReplicaId.of(broker.id(), broker.directory());
    }
}
