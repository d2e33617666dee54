package barnabas.balance;

import barnabas.balance.Observation.Leadership;
import barnabas.metadata.BrokerRemoval;
import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A partition as it will be after its move under way, and after the moves that are planned so far. */
final class PartitionLoad {
    private static final Usage.Partition NOT_REPORTED = new Usage.Partition(0, 0, 0, false);

    final PartitionId id;
    final PartitionImage image;
    final Usage.Partition usage;
    final boolean isReported;

    /** The racks in which the leader is to be, by preference (rule W12). */
    final List<String> leaderRacks;

    /** The least number of replicas that an operator wants (rule W11). */
    final int factor;

    List<BrokerId> replicas;
    Set<BrokerId> inSync;

    @Nullable BrokerId leader;

    boolean isLeaderMovePlanned;

    PartitionLoad(
            PartitionId id,
            PartitionImage image,
            Usage.@Nullable Partition usage,
            @Nullable Leadership leadership,
            List<String> leaderRacks,
            int factor) {
        this.id = id;
        this.image = image;
        this.usage = usage == null ? NOT_REPORTED : usage;
        this.isReported = usage != null;
        this.leaderRacks = leaderRacks;
        this.factor = factor;
        this.replicas = image.target();
        this.inSync = leadership == null ? Set.of() : leadership.inSync();
        this.leader = leadership == null ? null : leadership.leader();
    }

    /** Whether a move under way adds a replica that is not in sync yet. */
    boolean isCopying() {
        return image.adding().stream()
                .anyMatch(added -> !inSync.contains(added) && !image.removing().contains(added));
    }

    /** Why no replica may be added or replaced for this reason now; null if one may (rule W4). */
    @Nullable String obstacle(MoveReason reason, Set<BrokerId> reachable) {
        if (image.isMoving() && leader != null && (isCopying() || !reason.emptiesBroker())) {
            return "a reassignment is under way";
        }
        if (leader == null) {
            return "it has no leader" + (reason.emptiesBroker() ? ": " + BrokerRemoval.WITHOUT_MAJORITY : "");
        }
        int count = 0;
        for (BrokerId replica : replicas) {
            count += inSync.contains(replica) ? 1 : 0;
        }
        // A partition that has a leader although most of its brokers are offline was recovered, and they vote no more.
        if (reason.emptiesBroker()
                && 2 * count <= replicas.size()
                && replicas.stream().anyMatch(replica -> reachable.contains(replica) && !inSync.contains(replica))) {
            return "no majority of its replicas is in sync";
        }
        if (!reason.emptiesBroker() && count < replicas.size()) {
            return "not all its replicas are in sync";
        }
        return isReported ? null : "its leader has not reported its size";
    }

    /** 0 for the rack that is preferred most. All racks that are not listed have the same, last rank. */
    int rank(String rack) {
        int rank = leaderRacks.indexOf(rack);
        return rank < 0 ? leaderRacks.size() : rank;
    }

    /** The replicas with one replaced. The new one takes its place in the list (rule W13). */
    List<BrokerId> replacing(BrokerId old, BrokerId by) {
        return replicas.stream()
                .map(replica -> replica.equals(old) ? by : replica)
                .toList();
    }

    List<BrokerId> without(BrokerId broker) {
        return replicas.stream().filter(replica -> !replica.equals(broker)).toList();
    }

    /** Breaks ties between partitions of a broker in the same way in each plan, and differently for each broker. */
    int hash(BrokerId broker) {
        long mixed = (id.topicId().getLeastSignificantBits() + 1_000_003L * id.partition() + broker.value())
                * 0x9E3779B97F4A7C15L;
        return Long.hashCode((mixed ^ (mixed >>> 29)) * 0xBF58476D1CE4E5B9L);
    }
}
