package barnabas.broker;

import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines the leader, the in-sync replicas and the offline replicas of partitions. Create one instance for each
 * request. It checks once which brokers are online, so the answer is consistent.
 */
public final class PartitionStatuses {
    private final Leaders leaders;
    private final Set<BrokerId> online;
    private final Set<BrokerId> registered;

    public PartitionStatuses(Leaders leaders, MetadataImage image) {
        this.leaders = leaders;
        this.registered = image.brokers().keySet();
        this.online = registered.stream().filter(leaders::isAlive).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether clients may be referred to a broker: it has registered its address, and it is online. */
    public boolean isOnline(BrokerId broker) {
        return online.contains(broker);
    }

    /**
     * Whether most brokers and most replicas of the metadata log seem to be offline. Then this broker may be the one
     * that is cut off (rule C7).
     */
    public boolean mayBeCutOff() {
        return 2 * online.size() <= registered.size() && !seesMetadataMajority();
    }

    /** The brokers whose addresses clients get. They need all of them to leave a broker that is cut off. */
    public Set<BrokerId> advertisedBrokers() {
        return mayBeCutOff() ? registered : online;
    }

    private boolean seesMetadataMajority() {
        Leaders.Leader controller = leaders.leader(PartitionId.METADATA);
        return controller != null
                && 2 * controller.inSync().stream().filter(leaders::isAlive).count()
                        > controller.inSync().size();
    }

    private List<BrokerId> lastInSync(PartitionId id, PartitionImage partition) {
        Set<BrokerId> inSync = leaders.lastInSync(id);
        return partition.replicas().stream().filter(inSync::contains).toList();
    }

    public PartitionStatus of(TopicImage topic, PartitionImage partition) {
        Leaders.Leader known = leaders.leader(topic, partition.partition());
        Leaders.Leader leader = known != null && isOnline(known.broker()) ? known : null;
        Set<BrokerId> inSync = leader == null ? Set.of() : leader.inSync();
        List<BrokerId> now = partition.replicas().stream()
                .filter(replica -> inSync.contains(replica) && isOnline(replica))
                .toList();
        return new PartitionStatus(
                leader,
                now,
                leader == null
                        ? lastInSync(new PartitionId(topic.name(), partition.partition(), topic.id()), partition)
                        : now,
                partition.replicas().stream()
                        .filter(replica -> !isOnline(replica))
                        .toList());
    }
}
