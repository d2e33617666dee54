package barnabas.balance;

import static java.util.Objects.requireNonNull;

import barnabas.metadata.BalancePolicy;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.Racks;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster while a plan is made. Each planned move changes it, and moves under way count as finished (rule W2). */
final class Loads {
    /** The limit for the moves of a plan, and for what it lists as stuck (rule W14). */
    static final int MOVES_MAX = 10_000;

    final Facts facts;
    final Racks racks;

    /** The voters of the metadata log. */
    List<BrokerId> voters;

    private final Map<BrokerId, BrokerLoad> brokers = new LinkedHashMap<>();
    private final List<PartitionLoad> partitions = new ArrayList<>();

    private final List<Move> moves = new ArrayList<>();
    private final List<Plan.Stuck> stuck = new ArrayList<>();
    private final Map<PartitionId, Long> copiedBytes = new HashMap<>();

    Loads(Facts facts) {
        this.facts = facts;
        this.voters = facts.seen().voters();
        MetadataImage image = facts.seen().image();
        this.racks = Racks.of(image);
        facts.brokers()
                .statuses()
                .forEach((id, status) -> brokers.put(id, new BrokerLoad(id, racks.of(id), status, facts)));
        for (Plan.Moving move : facts.underWay().moving()) {
            copiedBytes.put(move.partition(), move.progress().copiedBytes());
        }
        image.topics().values().stream()
                .sorted(Comparator.comparing(TopicImage::name))
                .forEach(this::add);
    }

    private void add(TopicImage topic) {
        List<String> leaderRacks = BalancePolicy.leaderRacks(topic);
        int factor = BalancePolicy.replicationFactor(topic);
        for (PartitionImage partition : topic.partitions()) {
            PartitionId id = new PartitionId(topic.name(), partition.partition(), topic.id());
            Usage.Partition usage = facts.usage().partitions().get(id.topicIdPartition());
            // A broker may announce a leadership before this image has its registration.
            Observation.Leadership leadership = facts.seen().leaders().apply(id);
            boolean isKnown = leadership != null && brokers.containsKey(leadership.leader());
            if (brokers.keySet().containsAll(partition.replicas())) {
                add(new PartitionLoad(id, partition, usage, isKnown ? leadership : null, leaderRacks, factor));
            }
        }
    }

    private void add(PartitionLoad partition) {
        PartitionImage image = partition.image;
        partitions.add(partition);
        long copied = copiedBytes.getOrDefault(partition.id, 0L);
        image.replicas().forEach(replica -> broker(replica).hold(partition, copied));

        if (partition.leader != null) {
            BrokerLoad leader = broker(partition.leader);
            leader.now.addLeader(partition.usage, 1);
            leader.after.addLeader(partition.usage, 1);
            if (leader.mayLead) { // Any other does not keep the leadership until its replica has left.
                succeedLeaderIfRemoved(partition);
            }
        }
    }

    /** A leader that loses its replica hands over to the first of the others (rule M4). */
    private void succeedLeaderIfRemoved(PartitionLoad partition) {
        if (!partition.replicas.contains(partition.leader)) {
            setLeader(partition, partition.replicas.get(0));
        }
    }

    private void setLeader(PartitionLoad partition, BrokerId leader) {
        broker(requireNonNull(partition.leader)).after.addLeader(partition.usage, -1);
        broker(leader).after.addLeader(partition.usage, 1);
        partition.leader = leader;
    }

    BrokerLoad broker(BrokerId id) {
        return requireNonNull(brokers.get(id));
    }

    /** In the order of their ids. */
    List<BrokerLoad> brokers(Predicate<BrokerLoad> which) {
        return brokers.values().stream().filter(which).toList();
    }

    /** Calls {@code plan} for each partition, until the plan is full. */
    void forEachPartition(Consumer<PartitionLoad> plan) {
        for (int i = 0; i < partitions.size() && !isFull() && stuck.size() < MOVES_MAX; i++) {
            plan.accept(partitions.get(i));
        }
    }

    boolean isFull() {
        return moves.size() >= MOVES_MAX;
    }

    /** Whether nothing moves, and all brokers with replicas are up. */
    boolean isAtRest() {
        return facts.underWay().moving().isEmpty()
                && brokers(broker -> broker.status != BrokerStatus.UP && broker.now.replicas > 0)
                        .isEmpty();
    }

    /** Why no replica of the partition may be added or replaced now; null if one may. */
    @Nullable String obstacle(PartitionLoad partition, MoveReason reason) {
        String obstacle = partition.obstacle(reason, facts.seen().reachable());
        return obstacle == null ? facts.history().failure(partition.id) : obstacle;
    }

    /**
     * The best of the {@code candidates} for a new replica, by the rules for racks and counts. Null if none has room.
     *
     * @param staying the replicas beside which the new one will be
     */
    @Nullable BrokerLoad destination(
            PartitionLoad partition, List<BrokerId> staying, List<BrokerLoad> candidates, MoveReason reason) {
        long bytes = partition.usage.bytes();
        Predicate<BrokerLoad> hasCopy =
                broker -> partition.image.removing().contains(broker.id) && partition.inSync.contains(broker.id);
        Predicate<BrokerLoad> isAvoided = broker -> facts.history().isAvoided(broker.id);
        // A lost replica is better replaced in the wrong rack than not at all.
        boolean isUrgent = reason == MoveReason.BROKER_GONE;
        return candidates.stream()
                .filter(broker -> !partition.replicas.contains(broker.id)
                        && (hasCopy.test(broker) || broker.hasRoomFor(bytes, reason)))
                .min(Comparator.comparing((BrokerLoad broker) -> isUrgent && isAvoided.test(broker))
                        .thenComparingInt(broker -> racks.count(staying, broker.rack))
                        .thenComparing(broker -> !hasCopy.test(broker))
                        .thenComparing(isAvoided::test)
                        .thenComparing(broker -> !broker.hasRoomFor(bytes))
                        .thenComparingInt(broker -> broker.after.replicas))
                .orElse(null);
    }

    /** The best broker for the vote of {@code from}; null if all that are open vote already. */
    @Nullable BrokerLoad voteDestination(BrokerId from) {
        List<BrokerId> staying =
                voters.stream().filter(voter -> !voter.equals(from)).toList();
        return brokers(broker -> broker.isOpen() && !voters.contains(broker.id)).stream()
                .min(preference(staying))
                .orElse(null);
    }

    Comparator<BrokerLoad> preference(List<BrokerId> staying) {
        return Comparator.comparing(broker -> broker.id, racks.preference(staying, id -> broker(id).after.replicas));
    }

    // Planning

    void addReplica(PartitionLoad partition, BrokerLoad to, MoveReason reason, String detail) {
        List<BrokerId> next = new ArrayList<>(partition.replicas);
        next.add(to.id);
        copy(partition, next, to, reason, detail);
    }

    void moveReplica(PartitionLoad partition, BrokerLoad from, BrokerLoad to, MoveReason reason, String detail) {
        copy(partition, partition.replacing(from.id, to.id), to, reason, detail);
        from.giveAway(partition);
        succeedLeaderIfRemoved(partition);
    }

    private void copy(PartitionLoad partition, List<BrokerId> next, BrokerLoad to, MoveReason reason, String detail) {
        int epoch = partition.image.epoch();
        plan(new Move(partition.id, epoch, partition.replicas, next, null, partition.usage.bytes(), reason, detail));
        partition.replicas = next;
        partition.inSync = new HashSet<>(partition.inSync);
        partition.inSync.add(to.id);
        to.receive(partition);
    }

    /** The new leader becomes the preferred one (rule W13), unless the replicas are moving. */
    void moveLeader(PartitionLoad partition, BrokerLoad to, MoveReason reason, String detail) {
        List<BrokerId> next = partition.image.isMoving()
                ? partition.replicas
                : Stream.concat(Stream.of(to.id), partition.without(to.id).stream())
                        .toList();
        plan(new Move(partition.id, partition.image.epoch(), partition.replicas, next, to.id, 0, reason, detail));
        partition.replicas = next;
        partition.isLeaderMovePlanned = true;
        setLeader(partition, to.id);
    }

    void moveVote(BrokerId from, BrokerId to, MoveReason reason, String detail) {
        List<BrokerId> next =
                voters.stream().map(voter -> voter.equals(from) ? to : voter).toList();
        plan(new Move(PartitionId.METADATA, 0, voters, next, null, 0, reason, detail));
        voters = next;
    }

    private void plan(Move move) {
        if (!isFull()) {
            moves.add(move);
        }
    }

    void stuck(@Nullable PartitionId partition, MoveReason reason, String detail) {
        if (stuck.size() < MOVES_MAX) {
            stuck.add(new Plan.Stuck(partition, reason, detail));
        }
    }

    Plan toPlan() {
        return new Plan(
                facts.policy().mode(),
                null,
                facts.underWay().moving(),
                List.copyOf(moves),
                List.copyOf(stuck),
                brokers.values().stream().map(BrokerLoad::view).toList(),
                facts.underWay().copiedBytes());
    }
}
