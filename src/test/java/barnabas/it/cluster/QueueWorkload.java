package barnabas.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.cluster.history.Anomaly;
import barnabas.it.cluster.history.QueueHistory.Job;
import barnabas.it.cluster.history.QueueHistory.Place;
import barnabas.it.cluster.history.QueueHistory.Rules;
import barnabas.it.cluster.history.Verdict;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.internals.Topic;

/** A writer of jobs, share groups that work on them, and the check of their histories. */
final class QueueWorkload implements AutoCloseable {
    static final String TOPIC = "jobs";
    static final String DEAD_LETTERS = "dlq.jobs";
    static final int PARTITIONS = 3;

    /** The brokers need these, because the partitions of a crashed member wait for its session timeout. */
    static final String BROKER_SETTINGS = "groups.share { session-timeout = 4s, session-timeout-min = 4s,"
            + " heartbeat-interval = 500ms, heartbeat-interval-min = 500ms, lock-duration-min = 1s }";

    /** The other partitions are busy. */
    private static final int QUIET = PARTITIONS - 1;

    /** Members stall and crash, and their records wait for their sessions. */
    private static final Duration CRASH_STALL = Duration.ofSeconds(4 + 3);

    private static final Duration GOES_ON_MAX = Duration.ofSeconds(60);

    private final Cluster cluster;
    private final long seed;
    private final List<WorkingGroup> groups = new ArrayList<>();
    private JobWriter writer;
    private int replaced;

    /** Creates the topics. */
    QueueWorkload(Cluster cluster, long seed) throws Exception {
        this.cluster = cluster;
        this.seed = seed;
        cluster.createTopic(TOPIC, PARTITIONS, Map.of());
        cluster.createTopic(DEAD_LETTERS, 2, Map.of("errors.deadletterqueue.group.enable", "true"));
        cluster.awaitInSync(Topic.GROUP_METADATA_TOPIC_NAME, GOES_ON_MAX);
    }

    /** Adds a group whose members stall and crash. */
    void addGroup(String name, Rules rules, int members) throws Exception {
        createGroup(name, rules).join(members);
    }

    /** Adds a group with one member that only faults delay. */
    void addSteadyGroup(String name, Rules rules) throws Exception {
        WorkingGroup group = createGroup(name, rules);
        group.calmDown();
        group.join(1);
    }

    /** The same with a member that has the default timeouts. */
    void addPatientGroup(String name, Rules rules) throws Exception {
        WorkingGroup group = createGroup(name, rules);
        group.calmDown();
        group.useDefaultTimeouts();
        group.join(1);
    }

    private WorkingGroup createGroup(String name, Rules rules) throws Exception {
        WorkingGroup group = new WorkingGroup(cluster, name, TOPIC, rules, seed);
        groups.add(group);
        group.configure(DEAD_LETTERS);
        return group;
    }

    /** Call this AFTER all groups are added. */
    void startWriting(Duration pause) {
        // The groups begin at the latest offsets. No later leader may choose another start (rule Q11).
        awaitNoLag();
        writer = new JobWriter(cluster, TOPIC, QUIET, pause, seed);
        awaitConfirmations("all members have joined");
    }

    void writeToQuietPartition() {
        writer.send(QUIET);
    }

    /** The groups that are not steady take turns. */
    void replaceMember() throws InterruptedException {
        List<WorkingGroup> changing =
                groups.stream().filter(group -> !group.isCalm()).toList();
        changing.get(replaced++ % changing.size()).replaceOne();
    }

    Availability availability() {
        return new Availability(
                cluster,
                groups.stream()
                        .map(group -> new Availability.Client(
                                group.name(),
                                group.requestTimeout(),
                                group.isCalm() ? Availability.COORDINATOR_STALL : CRASH_STALL,
                                nanos -> hasConfirmedSince(group, nanos)))
                        .toList());
    }

    private static boolean hasConfirmedSince(WorkingGroup group, long nanos) {
        return IntStream.range(0, QUIET).allMatch(partition -> group.hasConfirmedSince(partition, nanos));
    }

    void awaitConfirmations(String after) {
        long begun = System.nanoTime();
        for (WorkingGroup group : groups) {
            await(group.name() + " works on all busy partitions after " + after)
                    .atMost(GOES_ON_MAX)
                    .pollInterval(Duration.ofMillis(10))
                    .failFast(() -> assertThat(group.failures()).isEmpty())
                    .until(() -> hasConfirmedSince(group, begun));
        }
        System.out.println("confirmations continue after ms=" + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun)
                + " " + after);
    }

    private void awaitNoLag() {
        for (WorkingGroup group : groups) {
            await(group.name() + " has no lag")
                    .atMost(GOES_ON_MAX)
                    .ignoreExceptions()
                    .until(
                            group::lags,
                            lags -> lags.size() == PARTITIONS
                                    && lags.values().stream().allMatch(lag -> lag == 0));
        }
    }

    /** Call this after the last fault. The groups finish all records, and then their histories must have no anomaly. */
    void finishAndCheck() throws Exception {
        writeToQuietPartition();
        writer.close();
        groups.forEach(WorkingGroup::calmDown);
        awaitNoLag();
        close();
        check();
    }

    private void check() throws Exception {
        List<Job> log = readAll(TOPIC).stream().map(JobWriter::job).toList();
        List<ConsumerRecord<byte[], byte[]>> letters = readAll(DEAD_LETTERS);
        Map<String, Map<Anomaly, List<String>>> anomalies = new TreeMap<>();
        for (WorkingGroup group : groups) {
            letters.stream()
                    .filter(letter -> header(letter, "group").equals(group.name()))
                    .forEach(letter -> group.history()
                            .deadLetter(
                                    new Place(
                                            Integer.parseInt(header(letter, "partition")),
                                            Long.parseLong(header(letter, "offset"))),
                                    Integer.parseInt(header(letter, "delivery.count"))));
            if (!group.hasDeadLetters()) {
                readDropEvents(group, "share-records-dropped");
                readDropEvents(group, "share-records-failed");
            }
            System.out.println(group);
            Map<Anomaly, List<String>> found = group.history().check(log);
            found.forEach((anomaly, examples) ->
                    examples.forEach(example -> Verdict.printAnomaly(group.name() + " " + anomaly + " " + example)));
            if (!found.isEmpty()) {
                anomalies.put(group.name(), found);
            }
        }
        assertThat(anomalies).isEmpty();
        assertThat(groups).flatExtracting(WorkingGroup::failures).isEmpty();
        assertThat(letters).isNotEmpty();
    }

    private List<ConsumerRecord<byte[], byte[]>> readAll(String topic) {
        return cluster.clients().readAll(topic).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    private static String header(ConsumerRecord<byte[], byte[]> letter, String name) {
        return new String(letter.headers().lastHeader("__dlq.errors." + name).value(), UTF_8);
    }

    private void readDropEvents(WorkingGroup group, String kind) throws Exception {
        for (Node node : cluster.nodes()) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                String events = cluster.broker(node.id())
                        .get("/api/events?kind=" + kind + "&limit=1000&broker=" + node.id() + "&group=" + group.name()
                                + "&topic=" + TOPIC + "&partition=" + partition);
                for (JsonNode details : new ObjectMapper().readTree(events).findValues("details")) {
                    group.history()
                            .dropped(
                                    partition,
                                    details.path("firstOffset").asLong(),
                                    details.path("lastOffset").asLong());
                }
            }
        }
    }

    @Override
    public void close() throws InterruptedException {
        if (writer != null) {
            writer.close();
        }
        for (WorkingGroup group : groups) {
            group.close();
        }
    }
}
