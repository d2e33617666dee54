package barnabas.cli.common;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Requests about topics that several commands need. */
public final class Topics {
    private Topics() {}

    /** Describes all topics. Blocks. */
    public static Collection<TopicDescription> describeAll(Admin admin, boolean internal)
            throws InterruptedException, ExecutionException {
        var names = admin.listTopics(new ListTopicsOptions().listInternal(internal))
                .names()
                .get();
        return admin.describeTopics(names).allTopicNames().get().values();
    }

    public static boolean hasLeader(TopicPartitionInfo partition) {
        return partition.leader() != null && !partition.leader().isEmpty();
    }

    public static boolean isAmong(List<Node> nodes, int broker) {
        return nodes.stream().anyMatch(node -> node.id() == broker);
    }

    /** The replicas that a broker should have, but does not have open. */
    public static List<TopicPartition> offline(
            int broker, Collection<TopicDescription> topics, Set<TopicPartition> open) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> isAmong(partition.replicas(), broker))
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .filter(replica -> !open.contains(replica))
                .toList();
    }
}
