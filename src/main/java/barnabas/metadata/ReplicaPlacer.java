package barnabas.metadata;

import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/**
 * Places the replicas of new partitions on brokers. A topic's preferred leaders are spread evenly over the brokers that
 * may lead. The replicas of a partition are spread evenly over the {@link Racks}. As far as the racks allow, a topic's
 * replicas are spread evenly over brokers. What the brokers have of all topics breaks ties (rule W16). Draining brokers
 * are never used (rule W9), and offline brokers only if there are not enough others. The same holds for brokers at their
 * limit of replicas, unless the racks need them. Beyond that, which brokers share partitions is random, so that the load
 * of a dead broker is spread over the others.
 *
 * <p>Kafka's StripedReplicaPlacer has the same aims. This class also balances racks of different sizes.
 */
final class ReplicaPlacer {
    private final MetadataImage image;
    private final BalancePolicy policy;
    private final Racks racks;
    private final List<BrokerId> brokers;
    private final Set<BrokerId> offline;
    private final Map<BrokerId, Integer> replicasMax;
    private final Random random;
    private final Counts ofAll;

    /** The preferred leaders and the replicas of each broker. */
    private static final class Counts {
        private final Map<BrokerId, Integer> leaders;
        private final Map<BrokerId, Integer> replicas;

        Counts(Map<BrokerId, Integer> leaders, Map<BrokerId, Integer> replicas) {
            this.leaders = new HashMap<>(leaders);
            this.replicas = new HashMap<>(replicas);
        }

        void add(List<BrokerId> placed) {
            leaders.merge(placed.get(0), 1, Integer::sum);
            placed.forEach(this::addReplica);
        }

        void addReplica(BrokerId broker) {
            replicas.merge(broker, 1, Integer::sum);
        }

        int leaders(BrokerId broker) {
            return leaders.getOrDefault(broker, 0);
        }

        int replicas(BrokerId broker) {
            return replicas.getOrDefault(broker, 0);
        }
    }

    /** One placer serves all topics of a request, because the image does not contain them yet. */
    ReplicaPlacer(MetadataImage image, Placement placement) {
        this.image = image;
        this.policy = BalancePolicy.of(image);
        this.racks = Racks.of(image);
        this.brokers = new ArrayList<>(policy.usable(image));
        this.offline = brokers.stream().filter(placement.alive().negate()).collect(Collectors.toUnmodifiableSet());
        this.replicasMax =
                brokers.stream().collect(Collectors.toMap(broker -> broker, placement.replicasMax()::applyAsInt));
        this.random = placement.random();
        this.ofAll = new Counts(image.index().leaders(), image.index().replicas());
    }

    /** Returns INVALID_REPLICATION_FACTOR with the reason if there are too few brokers, or {@link Outcome#DONE}. */
    Outcome validate(int replicationFactor) {
        if (replicationFactor <= brokers.size()) {
            return Outcome.DONE;
        }
        int draining = image.brokers().size() - brokers.size();
        return Outcome.refused(
                Errors.INVALID_REPLICATION_FACTOR,
                replicationFactor + " replicas need as many brokers, and the cluster has " + brokers.size()
                        + (draining == 0 ? "." : " besides " + draining + " draining."));
    }

    /** The brokers that {@link #place} can choose. */
    List<BrokerId> candidates(int replicationFactor) {
        List<BrokerId> online =
                brokers.stream().filter(broker -> !offline.contains(broker)).toList();
        return online.size() >= replicationFactor ? online : List.copyOf(brokers);
    }

    /**
     * Chooses brokers for further partitions of one topic, the preferred leader first. {@link #validate} must have
     * accepted the {@code replicationFactor}.
     *
     * @param present the partitions that the topic has already, which the new ones balance
     */
    List<PartitionImage> place(List<PartitionImage> present, int count, int replicationFactor) {
        Counts ofTopic = new Counts(Map.of(), Map.of());
        present.forEach(partition -> ofTopic.add(partition.target()));
        // All leaders come first. Otherwise a broker with its share of followers could still be due to lead.
        List<BrokerId> leaders = new ArrayList<>(count);
        while (leaders.size() < count) {
            BrokerId leader = chooseLeader(ofTopic);
            ofTopic.add(List.of(leader));
            ofAll.add(List.of(leader));
            leaders.add(leader);
        }
        List<PartitionImage> added = new ArrayList<>(count);
        Map<BrokerId, Integer> leadsLater = new HashMap<>();
        leaders.forEach(leader -> leadsLater.merge(leader, 1, Integer::sum));
        for (BrokerId leader : leaders) {
            leadsLater.merge(leader, -1, Integer::sum);
            List<BrokerId> placed = new ArrayList<>(List.of(leader));
            while (placed.size() < replicationFactor) {
                BrokerId follower = chooseFollower(ofTopic, placed, leadsLater);
                ofTopic.addReplica(follower);
                ofAll.addReplica(follower);
                placed.add(follower);
            }
            added.add(PartitionImage.on(image.brokers(), present.size() + added.size(), placed, false));
        }
        return added;
    }

    private BrokerId chooseLeader(Counts ofTopic) {
        Collections.shuffle(brokers, random);
        return Collections.min(
                brokers,
                onlineFirst()
                        .thenComparing(broker -> !policy.mayLead(broker))
                        .thenComparing(this::isFull)
                        .thenComparingInt(ofTopic::leaders)
                        .thenComparingInt(ofTopic::replicas)
                        .thenComparingInt(ofAll::replicas)
                        .thenComparingInt(ofAll::leaders));
    }

    /** A broker that leads more of the remaining partitions has fewer chances to follow, so it wins a tie. */
    private BrokerId chooseFollower(Counts ofTopic, List<BrokerId> placed, Map<BrokerId, Integer> leadsLater) {
        Collections.shuffle(brokers, random);
        return brokers.stream()
                .filter(broker -> !placed.contains(broker))
                .min(onlineFirst()
                        .thenComparing(racks.preference(
                                placed, broker -> isFull(broker) ? Integer.MAX_VALUE : ofTopic.replicas(broker)))
                        .thenComparingInt(broker -> -leadsLater.getOrDefault(broker, 0))
                        .thenComparingInt(ofAll::replicas))
                .orElseThrow();
    }

    private boolean isFull(BrokerId broker) {
        return ofAll.replicas(broker) >= replicasMax.getOrDefault(broker, Integer.MAX_VALUE);
    }

    private Comparator<BrokerId> onlineFirst() {
        return Comparator.comparing(offline::contains);
    }

    /** The partitions that a client has assigned to brokers by hand. The balancer leaves them alone (rule W3). */
    List<PartitionImage> assign(int firstPartition, List<List<BrokerId>> assignment) {
        List<PartitionImage> added = new ArrayList<>(assignment.size());
        for (List<BrokerId> replicas : assignment) {
            ofAll.add(replicas);
            added.add(PartitionImage.on(
                    image.brokers(), firstPartition + added.size(), replicas, Reassignments.marks(image)));
        }
        return added;
    }
}
