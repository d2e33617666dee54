package barnabas.cli.common;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Leaves out of descriptions the replicas that are out of sync only because they move, as KIP-352 does. */
public final class ExpectedReplicas {
    private static final int TIMEOUT_MS = 2000;

    private ExpectedReplicas() {}

    /** Describes all topics. Blocks. */
    public static List<TopicDescription> describeAll(Admin admin) throws InterruptedException, ExecutionException {
        // A move can begin or end between two requests, so moves are listed before and after the description.
        Optional<Map<TopicPartition, PartitionReassignment>> before = listMoves(admin);
        Collection<TopicDescription> topics = Topics.describeAll(admin, true);
        Map<TopicPartition, PartitionReassignment> moves = new HashMap<>();
        if (before.isPresent()) {
            moves.putAll(before.get());
            listMoves(admin).ifPresent(moves::putAll);
        }
        return topics.stream().map(topic -> of(topic, moves)).toList();
    }

    /** Empty without a controller or the permission. Then all replicas count. */
    private static Optional<Map<TopicPartition, PartitionReassignment>> listMoves(Admin admin)
            throws InterruptedException {
        try {
            return Optional.of(
                    admin.listPartitionReassignments(new ListPartitionReassignmentsOptions().timeoutMs(TIMEOUT_MS))
                            .reassignments()
                            .get());
        } catch (ExecutionException unavailable) {
            return Optional.empty();
        }
    }

    private static TopicDescription of(TopicDescription topic, Map<TopicPartition, PartitionReassignment> moves) {
        List<TopicPartitionInfo> partitions = new ArrayList<>();
        for (TopicPartitionInfo partition : topic.partitions()) {
            PartitionReassignment move = moves.get(new TopicPartition(topic.name(), partition.partition()));
            partitions.add(move == null ? partition : of(partition, move));
        }
        return new TopicDescription(topic.name(), topic.isInternal(), partitions);
    }

    private static TopicPartitionInfo of(TopicPartitionInfo partition, PartitionReassignment move) {
        boolean isCopied = move.addingReplicas().stream().allMatch(added -> Topics.isAmong(partition.isr(), added));
        List<Integer> excused = isCopied ? move.removingReplicas() : move.addingReplicas();
        List<Node> expected = partition.replicas().stream()
                .filter(replica -> Topics.isAmong(partition.isr(), replica.id()) || !excused.contains(replica.id()))
                .toList();
        return new TopicPartitionInfo(partition.partition(), partition.leader(), expected, partition.isr());
    }
}
