package barnabas.bench;

import static org.awaitility.Awaitility.await;

import barnabas.bench.figures.Figure;
import barnabas.bench.load.Confirmations;
import barnabas.bench.load.Workers;
import barnabas.it.cluster.Node;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;

/**
 * Kills a broker while consumers work on the backlog of one partition, and measures the longest time between two
 * confirmations. The leader and the coordinator are different brokers.
 */
enum QueueFailover implements QueueExercise {
    LEADER,
    /** The broker that stores the acknowledgements. In Apache Kafka that is the share coordinator, not the group's. */
    COORDINATOR;

    private static final Workers.Plan PLAN = Workers.Plan.oneByOne(4, 5);
    private static final int BACKLOG = 100_000;

    /** So many confirmations before and after the kill show that the group works. */
    private static final int WORKING = 200;

    private static final int NAMES_MAX = 100;

    @Override
    public void prepare(Bout bout) throws Exception {
        fillKeptTopic(bout, 1, BACKLOG);
        // The first group makes the brokers create the topic for the state.
        join(bout, bout.newName(), bout.keptTopic(), PLAN, new Confirmations(1)).close();
    }

    @Override
    public Outcome turn(Bout bout) throws Exception {
        // Apache Kafka spreads its leaders again only every five minutes.
        bout.cluster()
                .admin()
                .electLeaders(ElectionType.PREFERRED, null)
                .partitions()
                .get(1, TimeUnit.MINUTES);
        String group = groupCoordinatedByAFollower(bout);
        configure(bout, group, Map.of());
        Confirmations confirmations = new Confirmations(1);
        Node victim;
        double gapMs;
        String roles;
        try (Workers workers = join(bout, group, bout.keptTopic(), PLAN, confirmations)) {
            awaitWorking(confirmations);
            Node leader = bout.cluster().leader(bout.keptTopic(), 0);
            Node coordinator = coordinator(bout, group);
            roles = "leader=" + leader.id() + " coordinator=" + coordinator.id() + " controller="
                    + bout.cluster().controller().id();
            victim = this == LEADER ? leader : coordinator;
            confirmations.lapGapNanos();
            victim.kill();
            awaitWorking(confirmations);
            gapMs = confirmations.lapGapNanos() / 1e6;
            workers.finish(confirmations.passed());
        }
        restart(bout, victim, stateTopic(bout));
        return Outcome.of(Map.of(Figure.GAP, gapMs), confirmations.fault(), List.of(roles + " " + confirmations));
    }

    private static void awaitWorking(Confirmations confirmations) {
        long enough = confirmations.count() + WORKING;
        await("records are confirmed").atMost(WAIT_MAX).until(() -> confirmations.count() >= enough);
    }

    private static String groupCoordinatedByAFollower(Bout bout) throws Exception {
        for (int i = 0; i < NAMES_MAX; i++) {
            String group = bout.newName();
            if (!Objects.equals(coordinator(bout, group), bout.cluster().leader(bout.keptTopic(), 0))) {
                return group;
            }
        }
        throw new IllegalStateException("the partition's leader coordinates all groups");
    }

    private static Node coordinator(Bout bout, String group) throws Exception {
        Uuid topicId = bout.cluster().describe(bout.keptTopic()).topicId();
        String key = bout.contender().isKafka() ? group + ":" + topicId + ":0" : group;
        TopicDescription state = bout.cluster().describe(stateTopic(bout));
        return bout.cluster()
                .leader(
                        state.name(),
                        Utils.abs(key.hashCode()) % state.partitions().size());
    }

    private static String stateTopic(Bout bout) {
        return bout.contender().isKafka() ? Topic.SHARE_GROUP_STATE_TOPIC_NAME : Topic.GROUP_METADATA_TOPIC_NAME;
    }

    @Override
    public void finish(Bout bout) throws Exception {
        bout.deleteTopic(bout.keptTopic());
    }
}
