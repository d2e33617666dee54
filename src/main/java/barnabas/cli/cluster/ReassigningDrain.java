package barnabas.cli.cluster;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Progress;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.Topics;
import java.io.IOException;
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
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * Drains a broker with reassignments, in a cluster whose feature level has no balancer. It can be interrupted at any
 * time, and continues when it is run again.
 */
final class ReassigningDrain {
    /** Number of replicas that move at the same time. The limit leaves bandwidth for clients. */
    private static final int MOVES_AT_ONCE = 50;

    private static final long POLL_MS = 500;

    private final Admin admin;
    private final Terminal terminal;
    private final int broker;

    ReassigningDrain(Admin admin, Terminal terminal, int broker) {
        this.admin = admin;
        this.terminal = terminal;
        this.broker = broker;
    }

    /** @param all the brokers of the cluster. Those that are offline are fenced */
    void run(Collection<Node> all, boolean leadersOnly) throws InterruptedException, ExecutionException, IOException {
        DrainPlan plan = new DrainPlan(broker, all, Topics.describeAll(admin, true));
        String refusal = leadersOnly ? null : plan.refusal();
        if (refusal != null) {
            throw CommandFailure.failed(refusal);
        }
        long left = moveLeaders(plan);
        if (!leadersOnly) {
            moveReplicas(plan);
            terminal.print("Broker " + broker + " has no replicas any more: " + plan.size()
                    + " were moved to other brokers.\n");
        } else if (left > 0) {
            throw CommandFailure.failed("Broker " + broker + " still leads " + left
                    + " partitions that have no other replica in sync. Try again, or without"
                    + " --leaders-only.");
        } else {
            terminal.print("Broker " + broker + " does not lead any partition now.\n");
        }
    }

    /** Makes other brokers the preferred leaders, and returns how many partitions this broker still leads. */
    private long moveLeaders(DrainPlan plan) throws InterruptedException, ExecutionException {
        Map<TopicPartition, List<Integer>> last = plan.withBrokerLast();
        alter(last);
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
    private void moveReplicas(DrainPlan plan) throws InterruptedException, ExecutionException {
        List<Map.Entry<TopicPartition, List<Integer>>> waiting =
                new ArrayList<>(plan.withBrokerReplaced().entrySet());
        Set<TopicPartition> ours = new HashSet<>();
        try (var progress = new Progress(terminal, "Draining", "replicas", plan.size(), true)) {
            int moving = 0;
            while (!waiting.isEmpty() || moving > 0) {
                Map<TopicPartition, List<Integer>> next = new HashMap<>();
                while (!waiting.isEmpty() && moving + next.size() < MOVES_AT_ONCE) {
                    var one = waiting.removeLast();
                    next.put(one.getKey(), one.getValue());
                    ours.add(one.getKey());
                }
                alter(next);
                Thread.sleep(POLL_MS);
                moving = admin.listPartitionReassignments(ours)
                        .reassignments()
                        .get()
                        .size();
                progress.update(plan.size() - waiting.size() - moving);
            }
        }
    }

    private void alter(Map<TopicPartition, List<Integer>> targets) throws InterruptedException, ExecutionException {
        if (targets.isEmpty()) {
            return;
        }
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        targets.forEach(
                (partition, replicas) -> moves.put(partition, Optional.of(new NewPartitionReassignment(replicas))));
        admin.alterPartitionReassignments(moves).all().get();
    }
}
