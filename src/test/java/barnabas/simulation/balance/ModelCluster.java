package barnabas.simulation.balance;

import barnabas.balance.CopyReport;
import barnabas.balance.Observation;
import barnabas.balance.Usage;
import barnabas.balance.UsageReport;
import barnabas.metadata.BalancePolicy;
import barnabas.metadata.Clusters;
import barnabas.metadata.Decision;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.BrokerRegistered;
import barnabas.metadata.MetadataRecord.TopicConfigChanged;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.MetadataVoters;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.Reassignment;
import barnabas.metadata.Reassignments;
import barnabas.metadata.ReplicasMoved;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Modelled brokers with real metadata. They elect leaders and copy replicas, in virtual time. */
final class ModelCluster {
    static final long GIB = 1L << 30;
    static final long MIB = 1L << 20;

    private static final long COPIED_PER_SECOND = 20 * MIB;
    private static final int FLAPPING_RETURNS = 3;

    final Map<BrokerId, ModelBroker> brokers = new TreeMap<>();
    final Map<PartitionId, ModelPartition> partitions = new LinkedHashMap<>();
    MetadataImage image = Clusters.EMPTY;
    long nowMs;

    /** When a broker last joined, went offline or came back. One that flaps does not count. */
    long changedMs;

    /** The first three brokers. */
    final List<BrokerId> founders = new ArrayList<>();

    // What happens to the cluster

    BrokerId addBroker(@Nullable String rack, long diskBytes) {
        BrokerId id = new BrokerId(brokers.size() + 1);
        brokers.put(id, new ModelBroker(id, rack, diskBytes, nowMs));
        register(id);
        if (founders.size() < 3) {
            founders.add(id);
        }
        return id;
    }

    /** Starts a broker again, in another rack. */
    void moveToRack(BrokerId id, String rack) {
        brokers.put(id, new ModelBroker(id, rack, brokers.get(id).diskBytes, nowMs));
        register(id);
    }

    private void register(BrokerId id) {
        image = image.replay(
                new BrokerRegistered(id, nowMs, new Uuid(1, id.value()), "host", 9092, brokers.get(id).rack));
        changedMs = nowMs;
    }

    void setOnline(BrokerId id, boolean isOnline) {
        ModelBroker broker = brokers.get(id);
        if (broker.isOnline != isOnline) {
            if (isOnline) {
                broker.returns++;
            } else if (nowMs - broker.sinceMs
                    >= ModelController.SETTINGS.settle().toMillis()) {
                broker.returns = 0;
            }
            broker.isOnline = isOnline;
            broker.sinceMs = nowMs;
            if (broker.returns < FLAPPING_RETURNS) {
                changedMs = nowMs;
            }
            // As PreferredLeaderRestorer does, a broker that was away gets its preferred leaderships back.
            for (ModelPartition partition : partitions.values()) {
                if (isOnline && placement(partition).replicas().get(0).equals(id) && policy().mayLead(id)) {
                    partition.elect(id);
                }
                electIfNeeded(partition);
            }
        }
    }

    /** Creates a topic without an operator's mark. */
    List<ModelPartition> addTopic(String name, List<List<BrokerId>> replicas, IntToLongFunction bytes) {
        return addTopic(name, replicas, bytes, 0);
    }

    List<ModelPartition> addTopic(String name, List<List<BrokerId>> replicas, IntToLongFunction bytes, int growsTo) {
        Uuid id = new Uuid(7, image.topics().size() + 100);
        List<PartitionImage> images = IntStream.range(0, replicas.size())
                .mapToObj(number -> new PartitionImage(number, replicas.get(number)))
                .toList();
        image = image.replay(new TopicCreated(id, name, images, Map.of(), null, growsTo));
        List<ModelPartition> added = IntStream.range(0, replicas.size())
                .mapToObj(number -> new ModelPartition(new PartitionId(name, number, id), bytes.applyAsLong(number)))
                .toList();
        added.forEach(partition -> partitions.put(partition.id, partition));
        added.forEach(this::electIfNeeded);
        return added;
    }

    /** Sets a cluster-wide setting whose name begins with {@code barnabas.balance.}. */
    void set(String name, Object value) {
        image = image.replay(new BrokerConfigChanged(null, Map.of("barnabas.balance." + name, text(value))));
    }

    void setForTopic(String topic, String name, Object value) {
        image = image.replay(new TopicConfigChanged(image.topic(topic).id(), Map.of(name, text(value))));
    }

    private static String text(Object value) {
        return value instanceof Collection<?> list
                ? list.stream().map(Object::toString).collect(Collectors.joining(","))
                : value.toString();
    }

    /** An operator's reassignment. Null cancels the one under way. Returns whether it was accepted. */
    boolean reassign(PartitionId id, @Nullable List<BrokerId> replicas) {
        return apply(new Reassignments(image)
                        .alter(List.of(new Reassignment(id.topic(), id.partition(), replicas)), true))
                .get(0)
                .succeeded();
    }

    <A> A apply(Decision<A> decision) {
        decision.records().forEach(record -> image = image.replay(record));
        return decision.answer();
    }

    /** @param noise gives the factor by which a rate differs in this step */
    void pass(Duration time, DoubleSupplier noise) {
        nowMs += time.toMillis();
        for (ModelPartition partition : partitions.values()) {
            partition.countedIn += (long) (partition.rateIn * time.toSeconds() * noise.getAsDouble());
            partition.countedOut += (long) (partition.rateOut * time.toSeconds() * noise.getAsDouble());
            copy(partition, time);
            electIfNeeded(partition);
        }
    }

    private void copy(ModelPartition partition, Duration time) {
        partition.hasCopied = false;
        if (!placement(partition).isMoving() || partition.leader == null) {
            return;
        }
        List<BrokerId> receivers = receivers(partition);
        if (!receivers.isEmpty() && receivers.stream().allMatch(this::storesCopies)) {
            partition.hasCopied = true;
            partition.copiedBytes += COPIED_PER_SECOND * time.toSeconds();
            if (partition.copiedBytes >= partition.bytes) {
                partition.joined.addAll(receivers);
            }
        }
        if (receivers(partition).isEmpty()) {
            partition.copiedBytes = 0;
            completeIfSafe(partition);
        }
    }

    /** As the leader does, which {@code MoveSimulation} checks: a live replica waits for a dead one that stays. */
    private void completeIfSafe(ModelPartition partition) {
        PartitionImage placement = placement(partition);
        boolean removesLiveReplica = voters(partition).stream()
                .filter(placement.removing()::contains)
                .anyMatch(replica -> isOnline(replica) && !policy().draining().contains(replica));
        if (!removesLiveReplica || placement.target().stream().allMatch(this::isOnline)) {
            PartitionId id = partition.id;
            apply(new Reassignments(image)
                    .complete(List.of(
                            new ReplicasMoved(id.topicId(), id.partition(), placement.epoch(), placement.target()))));
            partition.joined.clear();
        }
    }

    private void electIfNeeded(ModelPartition partition) {
        List<BrokerId> voters = voters(partition);
        List<BrokerId> online = voters.stream().filter(this::isOnline).toList();
        if (2 * online.size() <= voters.size()) {
            partition.elect(null);
        } else if (partition.leader == null || !online.contains(partition.leader)) {
            partition.elect(online.get(0));
        }
    }

    // What it is like

    boolean isOnline(BrokerId broker) {
        return brokers.get(broker).isOnline;
    }

    private boolean storesCopies(BrokerId broker) {
        return isOnline(broker) && nowMs > brokers.get(broker).stalledUntilMs;
    }

    /** The brokers that get a replica of the partition, and do not vote yet. */
    List<BrokerId> receivers(ModelPartition partition) {
        List<BrokerId> voters = voters(partition);
        return placement(partition).target().stream()
                .filter(replica -> !voters.contains(replica))
                .toList();
    }

    BalancePolicy policy() {
        return BalancePolicy.of(image);
    }

    List<BrokerId> voters() {
        return MetadataVoters.of(image, founders);
    }

    private List<BrokerId> voters(ModelPartition partition) {
        PartitionImage placement = placement(partition);
        return partition.joined.isEmpty()
                ? placement.original()
                : placement.replicas().stream()
                        .filter(replica -> !placement.adding().contains(replica) || partition.joined.contains(replica))
                        .toList();
    }

    PartitionImage placement(ModelPartition partition) {
        return image.partition(partition.id.topicId(), partition.id.partition());
    }

    Set<BrokerId> inSync(ModelPartition partition) {
        return voters(partition).stream()
                .filter(replica -> partition.leader != null && isOnline(replica))
                .filter(replica -> replica.equals(partition.leader)
                        || !replica.equals(partition.lagging)
                        || partition.joined.contains(replica))
                .collect(Collectors.toSet());
    }

    /** The partitions for which {@code which} gives a list with the broker. */
    List<ModelPartition> on(BrokerId broker, Function<PartitionImage, List<BrokerId>> which) {
        return partitions.values().stream()
                .filter(partition -> which.apply(placement(partition)).contains(broker))
                .toList();
    }

    int replicas(BrokerId broker) {
        return on(broker, PartitionImage::target).size();
    }

    int leaders(BrokerId broker) {
        return (int) partitions.values().stream()
                .filter(partition -> broker.equals(partition.leader))
                .count();
    }

    /** What the disk holds if it has those replicas in full. */
    long usedBytes(BrokerId broker, Function<PartitionImage, List<BrokerId>> which) {
        return brokers.get(broker).otherBytes
                + on(broker, which).stream()
                        .mapToLong(partition -> partition.bytes)
                        .sum();
    }

    Observation observe() {
        Set<BrokerId> online = brokers.keySet().stream().filter(this::isOnline).collect(Collectors.toSet());
        return new Observation(image, voters(), online, online, id -> {
            ModelPartition partition = partitions.get(id);
            return partition == null || partition.leader == null
                    ? null
                    : new Observation.Leadership(partition.leader, inSync(partition));
        });
    }

    CopyReport reportCopies(List<TopicIdPartition> asked) {
        return new CopyReport(image.moving().stream()
                .filter(id -> asked.contains(id.topicIdPartition()))
                .map(partitions::get)
                .collect(Collectors.toMap(
                        partition -> partition.id.topicIdPartition(),
                        partition -> new CopyReport.Copy(partition.copiedBytes, partition.copiedBytes))));
    }

    Map<BrokerId, UsageReport> reports() {
        Map<BrokerId, Long> held = new HashMap<>();
        Map<BrokerId, Map<TopicIdPartition, UsageReport.Led>> led = new HashMap<>();
        for (ModelPartition partition : partitions.values()) {
            PartitionImage placement = placement(partition);
            for (BrokerId replica : placement.replicas()) {
                held.merge(
                        replica,
                        placement.adding().contains(replica) && !partition.joined.contains(replica)
                                ? partition.copiedBytes
                                : partition.bytes,
                        Long::sum);
            }
            if (partition.leader != null) {
                led.computeIfAbsent(partition.leader, leader -> new HashMap<>())
                        .put(
                                partition.id.topicIdPartition(),
                                new UsageReport.Led(
                                        partition.leaderEpoch,
                                        partition.bytes,
                                        0,
                                        partition.countedIn,
                                        partition.countedOut,
                                        0,
                                        0));
            }
        }
        Map<BrokerId, UsageReport> reports = new HashMap<>();
        for (ModelBroker broker : brokers.values()) {
            long bytes = held.getOrDefault(broker.id, 0L);
            if (broker.isOnline) {
                Usage.Disk disk = new Usage.Disk(broker.diskBytes, broker.diskBytes - broker.otherBytes - bytes, bytes);
                reports.put(broker.id, new UsageReport(disk, led.getOrDefault(broker.id, Map.of())));
            }
        }
        return reports;
    }
}
