package barnabas.cli.cluster;

import barnabas.cli.common.ReplicaSizes;
import barnabas.cli.common.Topics;
import barnabas.metadata.BrokerRemoval;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * What a broker still has, and what keeps it there, as far as Kafka's protocol shows.
 *
 * @param brokers all brokers. Those that are offline are fenced
 * @param moves the reassignments that are under way in the cluster
 * @param voters the voters of the metadata log
 */
record DrainState(
        int broker,
        Collection<Node> brokers,
        DrainLists lists,
        Collection<TopicDescription> topics,
        Map<TopicPartition, PartitionReassignment> moves,
        Set<Integer> voters,
        int controller,
        ReplicaSizes sizes) {
    /**
     * A replica, a leadership or a vote that has to leave the broker.
     *
     * @param obstacle why it cannot; null if no reason is visible
     */
    record Item(String name, @Nullable String obstacle) {}

    static DrainState read(Admin admin, int broker) throws InterruptedException, ExecutionException {
        Collection<TopicDescription> topics = topics(admin);
        QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
        Collection<Node> brokers = brokers(admin);
        return new DrainState(
                broker,
                brokers,
                DrainLists.read(admin),
                topics,
                admin.listPartitionReassignments().reassignments().get(),
                quorum.voters().stream().map(QuorumInfo.ReplicaState::replicaId).collect(Collectors.toSet()),
                quorum.leaderId(),
                ReplicaSizes.read(admin, brokers));
    }

    static Collection<Node> brokers(Admin admin) throws InterruptedException, ExecutionException {
        return admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes()
                .get();
    }

    /** A drain takes long, so it has to survive the deletion of a topic between the two requests. */
    private static List<TopicDescription> topics(Admin admin) throws InterruptedException, ExecutionException {
        Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        List<TopicDescription> topics = new ArrayList<>();
        for (KafkaFuture<TopicDescription> topic :
                admin.describeTopics(names).topicNameValues().values()) {
            try {
                topics.add(topic.get());
            } catch (ExecutionException failure) {
                if (!(failure.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw failure;
                }
            }
        }
        topics.sort(Comparator.comparing(TopicDescription::name));
        return topics;
    }

    private record Partition(TopicPartition name, TopicPartitionInfo info) {}

    private Stream<Partition> partitions() {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(info -> new Partition(new TopicPartition(topic.name(), info.partition()), info)));
    }

    private Stream<Partition> onBroker() {
        return partitions().filter(partition -> Topics.isAmong(partition.info().replicas(), broker));
    }

    /** Why the drain could not end even if all brokers were online; null if it can. */
    @Nullable String refusal() {
        long others = brokers.stream().filter(this::mayReceive).count();
        return onBroker()
                .filter(partition ->
                        target(partition).contains(broker) && target(partition).size() > others)
                .findFirst()
                .map(partition -> DrainPlan.tooFewBrokers(
                        broker, partition.name(), target(partition).size(), others))
                .orElse(null);
    }

    List<Item> replicas() {
        return onBroker()
                .map(partition -> new Item(partition.name().toString(), obstacle(partition)))
                .toList();
    }

    private @Nullable String obstacle(Partition partition) {
        if (!Topics.hasLeader(partition.info())) {
            return "it has no leader: " + BrokerRemoval.WITHOUT_MAJORITY;
        }
        PartitionReassignment move = moves.get(partition.name());
        if (move != null) {
            return target(partition).stream()
                    .filter(replica -> move.addingReplicas().contains(replica) && !isOnline(replica))
                    .findFirst()
                    .map(replica -> "it is moving to broker " + replica + ", which is offline")
                    .orElse(null);
        }
        return hasDestination(target(partition))
                ? null
                : "no further broker is online and can take the replica; start another one";
    }

    /** Empty if the broker neither votes on the metadata nor is the controller. */
    List<Item> vote() {
        if (voters.contains(broker) && !hasDestination(voters)) {
            return List.of(new Item(
                    "its vote",
                    "no further broker is online and can take it; start another one, or run `barnabas cluster voters"
                            + " remove " + broker + "`"));
        }
        // The voters are those that were chosen. A former voter may lead until the new one has joined (rule M3).
        boolean isNeeded = voters.contains(broker) || !voters.contains(controller);
        return isNeeded ? List.of(new Item("its vote", null)) : List.of();
    }

    List<Item> leaderships() {
        return partitions()
                .filter(partition -> Topics.hasLeader(partition.info())
                        && partition.info().leader().id() == broker)
                .map(partition -> new Item(
                        partition.name().toString(),
                        partition.info().isr().stream()
                                        .anyMatch(replica -> replica.id() != broker && lists.mayLead(replica.id()))
                                ? null
                                : "no other replica is in sync and may lead"))
                .toList();
    }

    /** What each copy under way has got so far. Other brokers' moves count, because they can delay those of this one. */
    Map<TopicPartitionReplica, Long> copies() {
        Map<TopicPartitionReplica, Long> copies = new HashMap<>();
        partitions().forEach(partition -> {
            TopicPartition name = partition.name();
            added(partition)
                    .filter(replica -> !Topics.isAmong(partition.info().isr(), replica))
                    .forEach(replica -> copies.put(
                            new TopicPartitionReplica(name.topic(), name.partition(), replica),
                            sizes.of(replica, name)));
        });
        return copies;
    }

    /** How much of the broker's replicas is still to be copied. */
    long leftBytes() {
        return onBroker()
                .mapToLong(partition ->
                        largest(partition, partition.info().replicas().stream().map(Node::id))
                                - largest(partition, added(partition)))
                .map(left -> Math.max(0, left))
                .sum();
    }

    private long largest(Partition partition, Stream<Integer> replicas) {
        return replicas.mapToLong(replica -> sizes.of(replica, partition.name()))
                .max()
                .orElse(0);
    }

    private Stream<Integer> added(Partition partition) {
        PartitionReassignment move = moves.get(partition.name());
        return move == null ? Stream.empty() : move.addingReplicas().stream();
    }

    private List<Integer> target(Partition partition) {
        PartitionReassignment move = moves.get(partition.name());
        if (move == null) {
            return partition.info().replicas().stream().map(Node::id).toList();
        }
        return move.replicas().stream()
                .filter(replica -> !move.removingReplicas().contains(replica))
                .toList();
    }

    private boolean hasDestination(Collection<Integer> present) {
        return brokers.stream().anyMatch(node -> mayReceive(node) && !node.isFenced() && !present.contains(node.id()));
    }

    private boolean mayReceive(Node node) {
        return node.id() != broker && !lists.draining().contains(node.id());
    }

    private boolean isOnline(int id) {
        return brokers.stream().anyMatch(node -> node.id() == id && !node.isFenced());
    }
}
