package barnabas.broker;

import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a partition at one moment, as clients and operators see it (rules C1, C4).
 *
 * @param leader null if none is known, or if clients are not referred to its broker
 * @param inSync in the order of the partition's replicas; empty without a leader
 * @param lastInSync the same, or without a leader the replicas that were in sync last, even if their brokers are
 *     offline; for operators
 * @param offline the replicas whose brokers are offline
 */
public record PartitionStatus(
        Leaders.@Nullable Leader leader, List<BrokerId> inSync, List<BrokerId> lastInSync, List<BrokerId> offline) {
    /** Whether too few replicas are in sync. One that a move adds is not missed (KIP-352). */
    public boolean isUnderReplicated(PartitionImage partition) {
        return inSync.size() < partition.replicas().size() - partition.adding().size();
    }
}
