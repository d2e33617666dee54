package barnabas.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.cluster.DrainState.Item;
import barnabas.cli.common.ReplicaSizes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.junit.jupiter.api.Test;

/** What a drain of broker 1 sees, in a cluster of four. */
class DrainStateTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Set<Integer> offline = new HashSet<>();
    private final Set<Integer> draining = new HashSet<>(Set.of(1));
    private final Set<Integer> noLeaders = new HashSet<>();
    private final Map<TopicPartition, PartitionReassignment> moves = new HashMap<>();
    private Set<Integer> voters = Set.of(2, 3, 4);
    private int controller = 2;

    /** The first replica that is online leads, if a majority is. */
    private DrainState state(int... replicas) {
        List<Node> all = IntStream.of(replicas).mapToObj(this::node).toList();
        List<Node> inSync = all.stream().filter(node -> !node.isFenced()).toList();
        Node leader = 2 * inSync.size() > all.size() ? inSync.get(0) : null;
        return new DrainState(
                1,
                IntStream.rangeClosed(1, 4).mapToObj(this::node).toList(),
                new DrainLists(draining, noLeaders),
                List.of(new TopicDescription("orders", false, List.of(new TopicPartitionInfo(0, leader, all, inSync)))),
                moves,
                voters,
                controller,
                new ReplicaSizes(Map.of(1, Map.of(ORDERS, 900L), 4, Map.of(ORDERS, 200L))));
    }

    private Node node(int id) {
        return new Node(id, "host", 9092, null, offline.contains(id));
    }

    private DrainState movingToFour() {
        moves.put(ORDERS, new PartitionReassignment(List.of(4, 2, 3, 1), List.of(4), List.of(1)));
        return state(4, 2, 3, 1);
    }

    @Test
    void theReplicaOfADeadBrokerCanMoveWhileItsPartitionHasALeader() {
        offline.add(1);
        assertThat(state(1, 2, 3).replicas()).containsExactly(new Item("orders-0", null));
        assertThat(state(1, 2).replicas().get(0).obstacle())
                .startsWith("it has no leader")
                .contains("cluster recover", "delete the topic");
        assertThat(state(2, 3, 4).replicas()).isEmpty();
    }

    @Test
    void anOfflineBrokerIsAnObstacleAndOnlyADrainingOneAReasonToRefuse() {
        offline.add(4);
        assertThat(state(1, 2, 3).refusal()).isNull();
        assertThat(state(1, 2, 3).replicas().get(0).obstacle()).startsWith("no further broker is online");

        draining.add(4);
        assertThat(state(1, 2, 3).refusal()).contains("orders-0 has 3 replicas", "only 2 brokers are left");
    }

    @Test
    void aMoveUnderWayIsProgressWhileItsDestinationIsOnline() {
        assertThat(movingToFour().refusal()).isNull();
        assertThat(movingToFour().replicas()).containsExactly(new Item("orders-0", null));
        assertThat(movingToFour().leftBytes()).isEqualTo(700);

        offline.add(4);
        assertThat(movingToFour().replicas().get(0).obstacle()).isEqualTo("it is moving to broker 4, which is offline");
        assertThat(movingToFour().copies()).isEqualTo(Map.of(new TopicPartitionReplica("orders", 0, 4), 200L));
    }

    @Test
    void theVoteIsLeftUntilOneOfTheNewVotersLeads() {
        assertThat(state(2).vote()).isEmpty();
        controller = 1;
        assertThat(state(2).vote()).containsExactly(new Item("its vote", null));
        voters = Set.of(1, 2, 3, 4);
        assertThat(state(2).vote().get(0).obstacle()).contains("barnabas cluster voters remove 1");
    }

    @Test
    void aLeadershipNeedsAnotherReplicaThatIsInSyncAndMayLead() {
        offline.add(2);
        assertThat(state(1, 2, 3).leaderships()).containsExactly(new Item("orders-0", null));
        assertThat(state(3, 2, 1).leaderships()).isEmpty();

        noLeaders.add(3);
        assertThat(state(1, 2, 3).leaderships().get(0).obstacle()).startsWith("no other replica is in sync");
    }
}
