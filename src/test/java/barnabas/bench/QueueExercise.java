package barnabas.bench;

import static org.awaitility.Awaitility.await;

import barnabas.bench.load.Confirmations;
import barnabas.bench.load.Jobs;
import barnabas.bench.load.Workers;
import barnabas.it.cluster.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ShareGroupDescription;

/** An exercise with a share group, and the steps that such exercises have in common. */
interface QueueExercise extends Exercise {
    Duration WAIT_MAX = Duration.ofMinutes(2);

    @Override
    default boolean needsWarmBrokers() {
        return true;
    }

    @Override
    default String load() {
        return "queue";
    }

    /** Creates the topic that all turns share. Each turn reads it from the start with a new group. */
    default void fillKeptTopic(Bout bout, int partitions, int records) throws Exception {
        bout.createTopic(bout.keptTopic(), partitions);
        // Waits for all leaders. If Apache Kafka refuses a first batch but takes the second, the producer never
        // recovers.
        bout.records(bout.keptTopic());
        try (Jobs jobs = Jobs.inBatches(bout.cluster().bootstrap(), bout.keptTopic(), partitions)) {
            for (int i = 0; i < records; i++) {
                jobs.send();
            }
        }
    }

    /** Gives a group these settings, and lets it begin with the first record. */
    default void configure(Bout bout, String group, Map<String, String> settings) throws Exception {
        Map<String, String> all = new HashMap<>(settings);
        all.put("share.auto.offset.reset", "earliest");
        bout.cluster().configureGroup(group, all);
    }

    /** Starts consumers, and lets them begin when each has its final assignment. */
    default Workers join(Bout bout, String group, String topic, Workers.Plan plan, Confirmations confirmations)
            throws InterruptedException {
        Workers workers = new Workers(bout.cluster().bootstrap(), group, topic, plan, confirmations);
        try {
            await("all members of " + group + " have their partitions")
                    .atMost(WAIT_MAX)
                    .pollInterval(Duration.ofMillis(100))
                    .ignoreExceptions()
                    .until(() -> isSettled(describe(bout, group), plan.consumers()));
        } catch (RuntimeException unsettled) {
            workers.close();
            throw unsettled;
        }
        workers.begin();
        return workers;
    }

    private static ShareGroupDescription describe(Bout bout, String group) throws Exception {
        return bout.cluster()
                .admin()
                .describeShareGroups(List.of(group))
                .all()
                .get(10, TimeUnit.SECONDS)
                .get(group);
    }

    private static boolean isSettled(ShareGroupDescription group, int members) {
        return group.members().size() == members
                && group.members().stream()
                        .allMatch(member -> member.memberEpoch() == group.groupEpoch()
                                && !member.assignment().topicPartitions().isEmpty());
    }

    /** Starts a killed broker again, and waits until the kept topic and the groups' state are in sync. */
    default void restart(Bout bout, Node killed, String stateTopic) throws Exception {
        killed.start();
        bout.cluster().awaitInSync(bout.keptTopic(), WAIT_MAX);
        bout.cluster().awaitInSync(stateTopic, WAIT_MAX);
    }
}
