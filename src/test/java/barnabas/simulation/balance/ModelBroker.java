package barnabas.simulation.balance;

import barnabas.model.BrokerId;
import org.jspecify.annotations.Nullable;

/** A broker of the {@link ModelCluster}. */
final class ModelBroker {
    final BrokerId id;
    final @Nullable String rack;
    final long diskBytes;

    /** What other programs have on the disk. */
    long otherBytes;

    boolean isOnline = true;

    /** When it came online, or went offline. */
    long sinceMs;

    /** How often it has come back since it last stayed for {@code balance.settle}. */
    int returns;

    /** Until then, it stores nothing of the replicas that move to it. */
    long stalledUntilMs;

    ModelBroker(BrokerId id, @Nullable String rack, long diskBytes, long nowMs) {
        this.id = id;
        this.rack = rack;
        this.diskBytes = diskBytes;
        this.sinceMs = nowMs;
    }
}
