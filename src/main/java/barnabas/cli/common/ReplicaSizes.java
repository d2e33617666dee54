package barnabas.cli.common;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** The bytes of the replicas on each broker that has told them. */
public record ReplicaSizes(Map<Integer, Map<TopicPartition, Long>> byBroker) {
    /** A broker that hangs must not hold up the command. */
    private static final int TIMEOUT_MS = 5_000;

    /** Asks the brokers that are online. Blocks. */
    public static ReplicaSizes read(Admin admin, Collection<Node> brokers) throws InterruptedException {
        List<Integer> online =
                brokers.stream().filter(node -> !node.isFenced()).map(Node::id).toList();
        Map<Integer, Map<TopicPartition, Long>> byBroker = new HashMap<>();
        for (var answer : admin.describeLogDirs(online, new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS))
                .descriptions()
                .entrySet()) {
            sizes(answer.getValue()).ifPresent(sizes -> byBroker.put(answer.getKey(), sizes));
        }
        return new ReplicaSizes(byBroker);
    }

    private static Optional<Map<TopicPartition, Long>> sizes(KafkaFuture<Map<String, LogDirDescription>> answer)
            throws InterruptedException {
        try {
            Map<TopicPartition, Long> sizes = new HashMap<>();
            for (LogDirDescription folder : answer.get().values()) {
                folder.replicaInfos().forEach((partition, replica) -> sizes.put(partition, replica.size()));
            }
            return Optional.of(sizes);
        } catch (ExecutionException silent) {
            return Optional.empty();
        }
    }

    /** 0 if unknown. */
    public long of(int broker, TopicPartition partition) {
        return byBroker.getOrDefault(broker, Map.of()).getOrDefault(partition, 0L);
    }

    /** The replicas that each broker has open. */
    public Map<Integer, Set<TopicPartition>> openReplicas() {
        return byBroker.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, broker -> broker.getValue().keySet()));
    }

    /** The size of each partition's largest replica, as far as it is known. */
    Map<TopicPartition, Long> largest() {
        Map<TopicPartition, Long> largest = new HashMap<>();
        byBroker.values()
                .forEach(sizes -> sizes.forEach((partition, bytes) -> largest.merge(partition, bytes, Math::max)));
        return largest;
    }
}
