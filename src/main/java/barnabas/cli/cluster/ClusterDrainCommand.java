package barnabas.cli.cluster;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Progress;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.Topics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code barnabas cluster drain}: moves all leaderships and replicas of a broker to others. It uses only Kafka's own
 * protocol. It can be interrupted at any time, and continues when it is run again.
 */
@Command(
        name = "drain",
        description = {
            "Move all leaderships and replicas of a broker to others, so that it can be stopped for good.",
            "You can interrupt this command. Moves that have begun continue, and the next run does the rest."
        },
        footer = {
            "",
            "New topics may be placed on the broker while it runs. It keeps its copy of the cluster's metadata,",
            "and stays a voter if it is one: see barnabas cluster voters.",
            "",
            "Examples:",
            "  barnabas cluster drain 4",
            "  barnabas cluster drain 4 --leaders-only"
        })
final class ClusterDrainCommand extends KafkaCommand {
    /** Number of replicas that move at the same time. The limit leaves bandwidth for clients. */
    private static final int MOVES_AT_ONCE = 50;

    private static final long POLL_MS = 500;

    @Parameters(paramLabel = "N", description = "The number of the broker")
    private int broker;

    @Option(names = "--leaders-only", description = "Move only the leaderships, not the replicas")
    private boolean leadersOnly;

    ClusterDrainCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            Collection<Node> all = admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                    .nodes()
                    .get();
            if (all.stream().noneMatch(node -> node.id() == broker)) {
                throw CommandFailure.failed("There is no broker " + broker + " in this cluster.");
            }
            DrainPlan plan = new DrainPlan(
                    broker, all.stream().filter(node -> !node.isFenced()).toList(), Topics.describeAll(admin, true));
            String refusal = leadersOnly ? null : plan.refusal();
            if (refusal != null) {
                throw CommandFailure.failed(refusal);
            }
            long left = moveLeaders(admin, plan);
            if (!leadersOnly) {
                moveReplicas(admin, plan);
                terminal.print("Broker " + broker + " has no replicas any more: " + plan.size()
                        + " were moved to other brokers.\n");
            } else if (left > 0) {
                throw CommandFailure.failed("Broker " + broker + " still leads " + left
                        + " partitions that have no other replica in sync. Try again, or without"
                        + " --leaders-only.");
            } else {
                terminal.print("Broker " + broker + " does not lead any partition now.\n");
            }
            return 0;
        }
    }

    /** Makes other brokers the preferred leaders, and returns how many partitions this broker still leads. */
    private long moveLeaders(Admin admin, DrainPlan plan) throws InterruptedException, ExecutionException {
        Map<TopicPartition, List<Integer>> last = plan.withBrokerLast();
        alter(admin, last);
        Set<TopicPartition> led = ledBy(broker, Topics.describeAll(admin, true));
        if (!led.isEmpty()) {
            // A leadership that cannot be handed over now moves later, together with its replica.
            admin.electLeaders(ElectionType.PREFERRED, led).partitions().get();
        }
        return ledBy(broker, Topics.describeAll(admin, true)).size();
    }

    static Set<TopicPartition> ledBy(int broker, Collection<TopicDescription> topics) {
        Set<TopicPartition> led = new HashSet<>();
        for (TopicDescription topic : topics) {
            topic.partitions().stream()
                    .filter(partition ->
                            Topics.hasLeader(partition) && partition.leader().id() == broker)
                    .forEach(partition -> led.add(new TopicPartition(topic.name(), partition.partition())));
        }
        return led;
    }

    /** Moves the replicas, some at a time, until all have moved. */
    private void moveReplicas(Admin admin, DrainPlan plan) throws InterruptedException, ExecutionException {
        List<Map.Entry<TopicPartition, List<Integer>>> waiting =
                new ArrayList<>(plan.withBrokerReplaced().entrySet());
        Set<TopicPartition> ours = new HashSet<>();
        try (var progress = new Progress(terminal, "Draining", "replicas", plan.size(), true)) {
            int moving = 0;
            while (!waiting.isEmpty() || moving > 0) {
                Map<TopicPartition, List<Integer>> next = new HashMap<>();
                while (!waiting.isEmpty() && moving + next.size() < MOVES_AT_ONCE) {
                    var one = waiting.remove(waiting.size() - 1);
                    next.put(one.getKey(), one.getValue());
                    ours.add(one.getKey());
                }
                alter(admin, next);
                Thread.sleep(POLL_MS);
                moving = admin.listPartitionReassignments(ours)
                        .reassignments()
                        .get()
                        .size();
                progress.update(plan.size() - waiting.size() - moving);
            }
        }
    }

    private static void alter(Admin admin, Map<TopicPartition, List<Integer>> targets)
            throws InterruptedException, ExecutionException {
        if (targets.isEmpty()) {
            return;
        }
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        targets.forEach(
                (partition, replicas) -> moves.put(partition, Optional.of(new NewPartitionReassignment(replicas))));
        admin.alterPartitionReassignments(moves).all().get();
    }
}
