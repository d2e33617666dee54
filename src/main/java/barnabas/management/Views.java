package barnabas.management;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The responses of {@code /api}. Their components become JSON fields of the same names, so renaming one breaks clients.
 */
final class Views {
    private Views() {}

    /** What makes this broker less safe than it could be, one sentence each. */
    record Security(List<String> warnings) {}

    /** {@code clusterId} is null until the cluster has been created, {@code controller} while none is known. */
    record Brokers(@Nullable String clusterId, @Nullable Integer controller, List<Broker> brokers) {}

    /**
     * {@code host} and {@code port} are the address for Kafka clients. {@code alive} says whether the broker that
     * answers is in contact with this one.
     */
    record Broker(int id, String host, int port, @Nullable String rack, boolean alive) {}

    /** The next page begins after {@code next}, which is null on the last page. */
    record Topics(List<TopicStanding> topics, @Nullable String next) {}

    /** {@code underReplicated} and {@code leaderless} are numbers of partitions. */
    record TopicStanding(
            String name, String id, int partitions, int replicationFactor, int underReplicated, int leaderless) {}

    record TopicSummary(String name, String id, int partitions, int replicationFactor) {}

    /**
     * {@code configs} contains only the settings that were made for the topic. It is empty if {@code configsHidden},
     * because the visitor may not see them. {@code next} is as in {@link Topics}.
     */
    record Topic(
            String name,
            String id,
            Map<String, String> configs,
            boolean configsHidden,
            List<Partition> partitions,
            @Nullable Integer next) {
        Topic withoutConfigs() {
            return new Topic(name, id, Map.of(), true, partitions, next);
        }
    }

    /**
     * {@code leader} and {@code leaderEpoch} are null while no leader is known. {@code inSync} is what the leader
     * announced last, also if it no longer leads, and {@code offline} contains the replicas on brokers that are
     * offline.
     *
     * <p>The offsets and {@code sizeBytes} are those of the replica on the broker that answers. They are null if it has
     * none. If it is a follower, they can be behind the leader's. {@code lastStableOffset} is null unless it is below
     * the high watermark, because a transaction is open.
     */
    record Partition(
            int partition,
            @Nullable Integer leader,
            @Nullable Integer leaderEpoch,
            List<Integer> replicas,
            List<Integer> inSync,
            List<Integer> offline,
            @Nullable Long logStartOffset,
            @Nullable Long highWatermark,
            @Nullable Long logEndOffset,
            @Nullable Long sizeBytes,
            @Nullable Long lastStableOffset) {}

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
     * {@code listeners} contains the additional listeners by name, as host:port. {@code next} is as in {@link Topics}.
     */
    record BrokerDetail(
            BrokerState load,
            boolean controller,
            Map<String, String> listeners,
            List<Hosted> partitions,
            @Nullable String next) {}

    /** A replica on the broker. {@code role} is "leader", "in-sync", "behind" or "offline". */
    record Hosted(String topic, int partition, String role, @Nullable Integer leader) {}

    /** The traffic of the last minutes, for each broker that answered. {@code silent} lists the others. */
    record Traffic(List<BrokerTraffic> brokers, List<Integer> silent) {}

    /** {@code everyMs} is the time between two samples. */
    record BrokerTraffic(int broker, int everyMs, List<TrafficSample> samples) {}

    /** Records and bytes written, and bytes read. All are rates per second since the sample before. */
    record TrafficSample(long timeMs, double recordsIn, double bytesIn, double bytesOut, int connections) {}

    /**
     * {@code ended} says why there are no more messages: "end" (of the partitions), "limit", or "bytes" or "time" (the
     * limits of one request). {@code scanned} is the number of records that were searched. {@code leaderless} lists
     * partitions that could not be read because they have no leader.
     */
    record Messages(List<Message> messages, List<Reach> reached, List<Integer> leaderless, int scanned, String ended) {}

    /**
     * The part of a partition that was read. It begins at {@code from}, and {@code next} is the offset behind it.
     * {@code start} and {@code end} are those of the log.
     */
    record Reach(int partition, long start, long end, long from, long next) {}

    /**
     * {@code producerId} and {@code transaction} are null unless the record belongs to a transaction. That is
     * "committed", "aborted", "pending" (consumers with {@code read_committed} wait before the record) or "unknown".
     */
    record Message(
            int partition,
            long offset,
            long timestampMs,
            Data key,
            Data value,
            List<Header> headers,
            @Nullable Long producerId,
            @Nullable String transaction) {
        Message in(String outcome) {
            return new Message(partition, offset, timestampMs, key, value, headers, producerId, outcome);
        }
    }

    /**
     * The first bytes of a key, a value or a header: {@code text} if they are UTF-8, otherwise {@code base64}.
     * {@code size} is the full length, or -1 for null. {@code cut} says whether there is more.
     */
    record Data(int size, boolean cut, @Nullable String text, @Nullable String base64) {}

    record Header(String name, Data value) {}

    /**
     * One event in a stream of new messages. {@code passedOver} counts messages that were left out because too many
     * arrived.
     */
    record Tailed(List<Message> messages, long passedOver) {}

    record Produced(int partition, long offset) {}

    /** The partition's new leader. */
    record Moved(int leader) {}

    /** The levels by the names of the loggers that have one of their own. */
    record LogLevels(Map<String, String> levels) {}

    record Deleted(String topic) {}

    /** The partition's target replicas. */
    record Moving(List<Integer> replicas) {}

    record Voters(List<Voter> voters) {}

    /**
     * {@code votes} says whether the broker is meant to vote on the metadata. {@code state} is "controller", "in step"
     * (in sync), "behind", "learns" (copies the log without a vote), "leaving" (still votes, but is to be removed) or
     * "away" (offline).
     */
    record Voter(int broker, boolean votes, String state) {}

    /**
     * The consumer groups of all brokers, in order of their names. {@code incomplete} is true while a broker does not
     * answer, or is still loading its groups. {@code next} is as in {@link Topics}.
     */
    record Groups(List<GroupSummary> groups, boolean incomplete, @Nullable String next) {}

    record GroupSummary(String name, String type, String state, int members) {}

    /** {@code protocol} is the one that the members have agreed on, and is empty until then. */
    record Group(
            String name,
            String type,
            String state,
            int generation,
            String protocol,
            List<GroupMember> members,
            List<GroupOffset> offsets,
            List<GroupRebalance> rebalances) {
        Group with(List<GroupOffset> other) {
            return new Group(name, type, state, generation, protocol, members, other, rebalances);
        }
    }

    record GroupMember(String id, @Nullable String instanceId, String clientId, String host, List<String> partitions) {}

    /**
     * {@code end} and the lags are from the partition's leader, and null while there is none. {@code lagSeconds} is the
     * age of the first record that is not committed by the group, apart from aborted ones. It is also null if that
     * record does not exist any more. {@code committed} is -1 if the group has no commit, and all records count then.
     */
    record GroupOffset(
            String topic,
            int partition,
            long committed,
            String metadata,
            @Nullable Long end,
            @Nullable Long lagRecords,
            @Nullable Double lagSeconds) {
        GroupOffset behind(Lag lag) {
            return new GroupOffset(topic, partition, committed, metadata, lag.end(), lag.records(), lag.seconds());
        }
    }

    /** How far an offset is behind the end of its partition, as in {@link GroupOffset}. */
    record Lag(@Nullable Long end, @Nullable Long records, @Nullable Double seconds) {
        static final Lag UNKNOWN = new Lag(null, null, null);
    }

    /**
     * One of the rebalances since the coordinator took over, which are listed oldest first. {@code by} is the member
     * that caused it.
     */
    record GroupRebalance(String cause, String by, long startedMs, long tookMs, int generation) {}

    /** The new offsets of a group. With {@code dryRun} they were not stored. */
    record Sought(String group, boolean dryRun, List<OffsetMove> partitions) {}

    /** {@code from} is null if the group had no offset. */
    record OffsetMove(String topic, int partition, @Nullable Long from, long to) {}

    record DeletedGroup(String group) {}

    /**
     * The transactional ids of all brokers, in their order. {@code incomplete} is true while a broker does not answer,
     * or is still loading them. {@code next} is as in {@link Topics}.
     */
    record Transactions(List<TransactionSummary> transactions, boolean incomplete, @Nullable String next) {}

    /**
     * {@code startedMs} is null if no transaction is open. {@code partitions} is the number of partitions in which the
     * transaction has not ended. {@code client} is empty if the producer was initialized at a former coordinator.
     * {@code twoPhaseCommit} says whether an external coordinator decides, so that there is no timeout (rule X46).
     */
    record TransactionSummary(
            String id,
            String state,
            long producerId,
            String client,
            @Nullable Long startedMs,
            int partitions,
            boolean twoPhaseCommit) {}

    /** {@code coordinator} is the id of a broker. The other components are as in {@link TransactionSummary}. */
    record Transaction(
            String id,
            String state,
            long producerId,
            int producerEpoch,
            String client,
            int timeoutMs,
            @Nullable Long startedMs,
            List<String> partitions,
            int coordinator) {
        Transaction with(List<String> other) {
            return new Transaction(
                    id, state, producerId, producerEpoch, client, timeoutMs, startedMs, other, coordinator);
        }
    }

    record AbortedTransaction(String id) {}

    /**
     * The open transactions of a partition, the oldest first, according to its leader. Consumers with
     * {@code read_committed} read up to {@code lastStableOffset}.
     */
    record PartitionTransactions(long lastStableOffset, long highWatermark, List<PartitionTransaction> transactions) {}

    /**
     * {@code id}, {@code client}, {@code startedMs} and {@code twoPhaseCommit} are from the coordinator. The first three
     * are null if no coordinator that has answered knows the transaction. {@code hanging} is true if all have answered
     * (rule X43).
     * {@code lastWriteMs} is the time of the producer's last record in the partition.
     */
    record PartitionTransaction(
            long producerId,
            int producerEpoch,
            long firstOffset,
            long lastWriteMs,
            @Nullable String id,
            @Nullable String client,
            @Nullable Long startedMs,
            boolean hanging,
            boolean twoPhaseCommit) {
        /** For visitors who may not know of the transactional id. */
        PartitionTransaction anonymous() {
            return new PartitionTransaction(
                    producerId,
                    producerEpoch,
                    firstOffset,
                    lastWriteMs,
                    null,
                    null,
                    startedMs,
                    hanging,
                    twoPhaseCommit);
        }
    }

    /**
     * {@code timeMs} is the time of the broker that answers. {@code silent} lists the brokers that did not report in
     * time.
     */
    record Load(long timeMs, List<BrokerLoad> brokers, List<Integer> silent) {}

    /**
     * {@code upMs} and the numbers of bytes count from the broker's start. The broker's clock is {@code aheadMs} ahead
     * of the clock of the broker that answers, with an error of at most {@code withinMs}. {@code underReplicated} is
     * the number of under-replicated partitions among those that it leads. The lists contain the 500 topics with the
     * most bytes and the 500 groups with the largest lag. {@code clockDoubt} says why the broker deletes nothing by age
     * at the moment. It is null while the broker trusts its clock.
     */
    record BrokerLoad(
            int broker,
            long upMs,
            double aheadMs,
            double withinMs,
            ProcessLoad process,
            int connections,
            int leads,
            int underReplicated,
            long bytesIn,
            long bytesOut,
            List<TopicLoad> topics,
            List<GroupLoad> groups,
            @Nullable String clockDoubt) {
        BrokerLoad ahead(double ms, double within) {
            return new BrokerLoad(
                    broker,
                    upMs,
                    ms,
                    within,
                    process,
                    connections,
                    leads,
                    underReplicated,
                    bytesIn,
                    bytesOut,
                    topics,
                    groups,
                    clockDoubt);
        }
    }

    /** {@code cpuMs} is the processor time of all threads, null if the operating system does not report it. */
    record ProcessLoad(@Nullable Long cpuMs, int processors, long heapBytes, long heapMaxBytes) {}

    /** What clients have written and read on that broker. */
    record TopicLoad(String name, long recordsIn, long bytesIn, long bytesOut) {}

    /**
     * {@code lagRecords} covers the partitions that have a replica on the group's coordinator. It is null if there are
     * none.
     */
    record GroupLoad(String name, String state, int members, @Nullable Long lagRecords) {}

    /** {@code error} is a message for people. */
    record Failure(String error) {}
}
