package barnabas.cli.cluster;

import barnabas.metadata.Racks;
import barnabas.model.BrokerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Plans where the replicas of a drained broker go. Each goes to the broker with the fewest replicas that has none of
 * the same partition. {@link Racks} come first. It only plans, and sends no requests.
 */
final class DrainPlan {
    private final int drained;
    private final List<BrokerId> others;
    private final Racks racks;
    private final Map<Integer, Integer> load = new HashMap<>();
    private final Map<TopicPartition, List<Integer>> currentReplicas =
            new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));

    /**
     * @param drained the broker to drain
     * @param brokers all brokers. Those that are offline are fenced
     */
    DrainPlan(int drained, Collection<Node> brokers, Collection<TopicDescription> topics) {
        this.drained = drained;
        this.others = brokers.stream()
                .filter(node -> node.id() != drained && !node.isFenced())
                .map(node -> new BrokerId(node.id()))
                .toList();
        Map<BrokerId, @Nullable String> rackOf = new HashMap<>();
        brokers.forEach(node -> rackOf.put(new BrokerId(node.id()), node.rack()));
        this.racks = new Racks(rackOf);
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                List<Integer> replicas =
                        partition.replicas().stream().map(Node::id).toList();
                replicas.forEach(replica -> load.merge(replica, 1, Integer::sum));
                if (replicas.contains(drained)) {
                    currentReplicas.put(new TopicPartition(topic.name(), partition.partition()), replicas);
                }
            }
        }
    }

    /** Number of partitions with a replica on the broker. */
    int size() {
        return currentReplicas.size();
    }

    /** Why the broker cannot be drained, or null if it can. */
    @Nullable String refusal() {
        for (Map.Entry<TopicPartition, List<Integer>> one : currentReplicas.entrySet()) {
            if (one.getValue().size() > others.size()) {
                return tooFewBrokers(drained, one.getKey(), one.getValue().size(), others.size());
            }
        }
        return null;
    }

    static String tooFewBrokers(int drained, TopicPartition partition, int replicas, long others) {
        return "Broker " + drained + " cannot be drained: " + partition + " has " + replicas
                + " replicas, and without broker " + drained + " only " + others
                + (others == 1 ? " broker is" : " brokers are")
                + " left. Start another broker, or lower its replication factor first.";
    }

    /** The partitions that prefer this broker as their leader, with this broker moved to the end of their replicas. */
    Map<TopicPartition, List<Integer>> withBrokerLast() {
        Map<TopicPartition, List<Integer>> last =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        currentReplicas.forEach((partition, replicas) -> {
            if (replicas.size() > 1 && replicas.get(0) == drained) {
                List<Integer> order = new ArrayList<>(replicas);
                order.removeIf(broker -> broker == drained);
                order.add(drained);
                last.put(partition, order);
            }
        });
        return last;
    }

    /**
     * All partitions of this broker, with another broker in its place. Call this once, and only if {@link #refusal}
     * returns null.
     */
    Map<TopicPartition, List<Integer>> withBrokerReplaced() {
        Map<TopicPartition, List<Integer>> replaced =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        currentReplicas.forEach((partition, replicas) -> {
            List<Integer> order = new ArrayList<>(replicas);
            order.removeIf(broker -> broker == drained);
            int replacement = chooseReplacement(
                            order.stream().map(BrokerId::new).toList())
                    .value();
            load.merge(replacement, 1, Integer::sum);
            order.add(replacement);
            replaced.put(partition, order);
        });
        return replaced;
    }

    private BrokerId chooseReplacement(List<BrokerId> staying) {
        return others.stream()
                .filter(broker -> !staying.contains(broker))
                .min(racks.preference(staying, broker -> load.getOrDefault(broker.value(), 0))
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow(() -> new IllegalStateException("no broker is left for replicas=" + staying));
    }
}
