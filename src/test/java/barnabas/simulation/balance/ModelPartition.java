package barnabas.simulation.balance;

import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the metadata do not say about a partition of the {@link ModelCluster}. */
final class ModelPartition {
    final PartitionId id;
    final long bytes;

    /** Bytes per second. */
    long rateIn;

    long rateOut;

    long countedIn;
    long countedOut;

    @Nullable BrokerId leader;

    int leaderEpoch;

    /** A replica that is online and not in sync. */
    @Nullable BrokerId lagging;

    /** How much the replicas that are being added have. */
    long copiedBytes;

    /** The replicas that the move under way has added, and that vote already. */
    final Set<BrokerId> joined = new HashSet<>();

    /** Whether its move has copied anything in the last step. */
    boolean hasCopied;

    ModelPartition(PartitionId id, long bytes) {
        this.id = id;
        this.bytes = bytes;
    }

    void elect(@Nullable BrokerId next) {
        if (!Objects.equals(next, leader)) {
            leader = next;
            leaderEpoch++;
            countedIn = 0;
            countedOut = 0;
        }
    }
}
