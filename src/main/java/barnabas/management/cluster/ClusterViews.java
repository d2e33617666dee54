package barnabas.management.cluster;

import barnabas.balance.Usage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The responses on the cluster and its brokers. Renaming a component renames a JSON field, and breaks clients. */
final class ClusterViews {

    private ClusterViews() {}

    /** What makes this broker less safe than it could be, one sentence each. */
    record Security(List<String> warnings) {}

    /**
     * {@code clusterId} is null until the cluster has been created, {@code controller} while none is known.
     * {@code silent} lists the brokers that have not reported their usage. It is null below feature level 3, which has
     * none.
     */
    record Brokers(
            @Nullable String clusterId,
            @Nullable Integer controller,
            List<Broker> brokers,
            @Nullable List<Integer> silent) {}

    /**
     * {@code host} and {@code port} are the address for Kafka clients. {@code alive} says whether the broker that
     * answers is in contact with this one. {@code disk} is null if this one has not reported it.
     */
    record Broker(
            int id,
            String host,
            int port,
            @Nullable String rack,
            boolean alive,
            @Nullable Disk disk) {}

    /** The file system of a data directory, as {@code df} shows it, and what the broker's replicas take of it. */
    record Disk(long sizeBytes, long usedBytes, int usedPercent, long replicaBytes) {
        static @Nullable Disk of(Usage.@Nullable Disk disk) {
            return disk == null
                    ? null
                    : new Disk(
                            disk.sizeBytes(),
                            disk.usedBytes(),
                            (int) Math.ceil(100.0 * disk.usedBytes() / disk.sizeBytes()),
                            disk.replicaBytes());
        }
    }

    /**
     * The state of the cluster. {@code underReplicated} and {@code leaderless} are numbers of partitions, and
     * {@code troubled} lists the first of these. {@code self} is the broker that answers, and {@code waitsFor} says why
     * it does not serve yet.
     */
    record Cluster(
            @Nullable String clusterId,
            @Nullable Integer controller,
            int self,
            int topics,
            int partitions,
            int underReplicated,
            int leaderless,
            List<BrokerState> brokers,
            List<Troubled> troubled,
            @Nullable String waitsFor) {}

    /**
     * {@code replicas} is the number of replicas on the broker. It leads {@code leads} of them, and {@code behind} of
     * them are not in sync.
     */
    record BrokerState(
            int id, String host, int port, @Nullable String rack, boolean alive, int leads, int replicas, int behind) {}

    record Troubled(
            String topic,
            int partition,
            @Nullable Integer leader,
            List<Integer> replicas,
            List<Integer> inSync,
            List<Integer> offline) {}

    /**
     * {@code listeners} contains the additional listeners by name, as host:port. The next page begins after {@code next}.
     * {@code silent} is as in {@link Brokers}, for this broker only.
     */
    record BrokerDetail(
            BrokerState load,
            boolean controller,
            Map<String, String> listeners,
            List<Hosted> partitions,
            @Nullable String next,
            @Nullable Disk disk,
            @Nullable List<Integer> silent) {}

    /** A replica on the broker. {@code role} is "leader", "in-sync", "behind" or "offline". */
    record Hosted(
            String topic,
            int partition,
            String role,
            @Nullable Integer leader) {}

    /** The levels by the names of the loggers that have one of their own. */
    record LogLevels(Map<String, String> levels) {}

    record Voters(List<Voter> voters) {}

    /**
     * {@code votes} says whether the broker is meant to vote on the metadata. {@code state} is "controller", "in step"
     * (in sync), "behind", "learns" (copies the log without a vote), "leaving" (still votes, but is to be removed) or
     * "away" (offline).
     */
    record Voter(int broker, boolean votes, String state) {}
}
