package barnabas.cli.cluster;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * Plans where the replicas of a drained broker go. Each goes to the broker with the fewest replicas that has none of
 * the same partition. Brokers in racks without another replica of the partition are preferred. It only plans, and sends
 * no requests.
 */
final class DrainPlan {
    private final int drained;
    private final List<Node> others;
    private final Map<Integer, Integer> load = new HashMap<>();
    private final Map<TopicPartition, List<Integer>> currentReplicas =
            new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));

    /**
     * @param drained the broker to drain
     * @param alive the brokers that are online
     */
    DrainPlan(int drained, Collection<Node> alive, Collection<TopicDescription> topics) {
        this.drained = drained;
        this.others = alive.stream().filter(node -> node.id() != drained).toList();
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
                return "Broker " + drained + " cannot be drained: " + one.getKey() + " has "
                        + one.getValue().size() + " replicas, and without broker " + drained + " only " + others.size()
                        + (others.size() == 1 ? " broker is" : " brokers are")
                        + " left. Start another broker, or lower its replication factor first.";
            }
        }
        return null;
    }

    /** The partitions that prefer this broker as their leader, with this broker moved to the end of their replicas. */
    Map<TopicPartition, List<Integer>> withBrokerLast() {
        Map<TopicPartition, List<Integer>> last =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        currentReplicas.forEach((partition, replicas) -> {
            if (replicas.size() > 1 && replicas.get(0) == drained) {
                List<Integer> order = new ArrayList<>(replicas);
                order.remove((Integer) drained);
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
            order.remove((Integer) drained);
            Node replacement = chooseReplacement(order);
            load.merge(replacement.id(), 1, Integer::sum);
            order.add(replacement.id());
            replaced.put(partition, order);
        });
        return replaced;
    }

    private Node chooseReplacement(List<Integer> staying) {
        Set<String> racks = new HashSet<>();
        others.stream().filter(node -> staying.contains(node.id())).forEach(node -> racks.add(rack(node)));
        return others.stream()
                .filter(node -> !staying.contains(node.id()))
                .min(Comparator.<Node, Boolean>comparing(node -> racks.contains(rack(node)))
                        .thenComparing(node -> load.getOrDefault(node.id(), 0))
                        .thenComparing(Node::id))
                .orElseThrow(() -> new IllegalStateException("no broker is left for replicas=" + staying));
    }

    private static String rack(Node node) {
        return node.rack() == null ? "" : node.rack();
    }
}
