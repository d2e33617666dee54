package barnabas.cli.cluster;

import barnabas.cli.common.ExpectedReplicas;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.ReplicaSizes;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.Topics;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas cluster status}: shows the brokers, and how many partitions have problems. */
@Command(
        name = "status",
        description = "Show the brokers with their leaderships and replicas, and count the partitions with problems.",
        footer = {"", "Examples:", "  barnabas cluster status", "  barnabas cluster status --format json"})
final class ClusterStatusCommand extends KafkaCommand {
    /**
     * The state of the cluster in JSON, as the contacted broker knows it.
     *
     * @param controller null if there is none
     * @param leaderless number of partitions without a leader, which take no records
     * @param behind number of partitions with a replica that is not in sync
     * @param offline number of replicas that an online broker should have but does not serve, because its disk is
     *     damaged or full, or because it has just started
     */
    record Status(
            String clusterId,
            @Nullable Integer controller,
            List<Broker> brokers,
            long partitions,
            long leaderless,
            long behind,
            long offline) {}

    /**
     * A broker in JSON.
     *
     * @param leads number of partitions that it leads
     * @param replicas number of replicas that it should have
     * @param inSync number of its replicas that are in sync
     * @param offline number of its replicas that are offline while the broker is online
     */
    record Broker(
            int id,
            String host,
            int port,
            @Nullable String rack,
            boolean alive,
            long leads,
            long replicas,
            long inSync,
            long offline) {}

    @Mixin
    private final FormatOption format = new FormatOption();

    ClusterStatusCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            var cluster = admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true));
            var topics = ExpectedReplicas.describeAll(admin);
            Node controller = cluster.controller().get();
            Status status = status(
                    cluster.clusterId().get(),
                    controller == null || controller.isEmpty() ? null : (Integer) controller.id(),
                    cluster.nodes().get(),
                    topics,
                    ReplicaSizes.read(admin, cluster.nodes().get()).openReplicas());
            terminal.print(format.of(status, () -> text(status)));
            return 0;
        }
    }

    static Status status(
            String clusterId,
            @Nullable Integer controller,
            Collection<Node> nodes,
            Collection<TopicDescription> topics,
            Map<Integer, Set<TopicPartition>> open) {
        List<TopicPartitionInfo> partitions =
                topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
        List<Broker> brokers = nodes.stream()
                .sorted(Comparator.comparingInt(Node::id))
                .map(node -> broker(node, partitions, countOffline(node, topics, open.get(node.id()))))
                .toList();
        return new Status(
                clusterId,
                controller,
                brokers,
                partitions.size(),
                partitions.stream()
                        .filter(partition -> !Topics.hasLeader(partition))
                        .count(),
                partitions.stream()
                        .filter(partition ->
                                partition.isr().size() < partition.replicas().size())
                        .count(),
                brokers.stream().mapToLong(Broker::offline).sum());
    }

    private static long countOffline(
            Node node, Collection<TopicDescription> topics, @Nullable Set<TopicPartition> open) {
        return open == null ? 0 : Topics.offline(node.id(), topics, open).size();
    }

    private static Broker broker(Node node, List<TopicPartitionInfo> partitions, long offline) {
        return new Broker(
                node.id(),
                node.host(),
                node.port(),
                node.rack(),
                !node.isFenced(),
                partitions.stream()
                        .filter(partition -> Topics.hasLeader(partition)
                                && partition.leader().id() == node.id())
                        .count(),
                partitions.stream()
                        .filter(partition -> Topics.isAmong(partition.replicas(), node.id()))
                        .count(),
                partitions.stream()
                        .filter(partition -> Topics.isAmong(partition.isr(), node.id()))
                        .count(),
                offline);
    }

    static String text(Status status) {
        var table = new Table("BROKER", "ADDRESS", "RACK", "STATE", "LEADS", "REPLICAS", "IN-SYNC", "OFFLINE");
        for (Broker broker : status.brokers()) {
            table.row(
                    broker.id(),
                    broker.host() + ":" + broker.port(),
                    broker.rack() == null ? "none" : broker.rack(),
                    broker.alive() ? "online" : "offline",
                    broker.leads(),
                    broker.replicas(),
                    broker.inSync(),
                    broker.offline());
        }
        return "Cluster " + status.clusterId() + ", controller "
                + (status.controller() == null ? "none" : status.controller()) + "\n" + table + "Partitions: "
                + status.partitions() + ", without a leader " + status.leaderless() + ", not fully in sync "
                + status.behind() + (status.offline() == 0 ? "" : ", replicas offline " + status.offline()) + "\n";
    }
}
