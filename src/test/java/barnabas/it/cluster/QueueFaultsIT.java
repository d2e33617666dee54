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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Leaders and the coordinator of three share groups are killed, paused and cut off in turn, while members work, stall
 * and crash. No record comes again after its confirmed end, none is lost, and none overtakes another of its key. The
 * member of a fourth group neither stalls nor crashes, so only the faults delay it.
 */
@Tag("cluster")
class QueueFaultsIT {
    private static final String TOPIC = "jobs";
    private static final String DEAD_LETTERS = "dlq.jobs";
    private static final String OFFSETS = "__consumer_offsets";
    private static final String STEADY = "steady";
    private static final int PARTITIONS = 3;

    /** The other partitions are busy. This one is empty for half of the time, and then gets records in each fault. */
    private static final int QUIET = PARTITIONS - 1;

    private static final int MEMBERS = 4;

    private static final Duration GOES_ON_MAX = Duration.ofSeconds(60);
    private static final int LOG_SHOWN = 12_000;

    /** Members stall and crash, and their records wait for their sessions. */
    private static final Duration CRASH_STALL = Duration.ofSeconds(4 + 3);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    private Duration longestFault = Duration.ofSeconds(6);
    private final long seed = Long.getLong("faults.seed", 1);

    @Test
    void queuesKeepTheirGuaranteesUnderFaults() throws Exception {
        underFaults(Duration.ofSeconds(25));
    }

    @Test
    @Tag("soak")
    @Timeout(10_800)
    void queuesKeepTheirGuaranteesUnderLongFaults() throws Exception {
        longestFault = FaultPlan.LONGEST_IN_SOAK;
        underFaults(FaultPlan.soakLength());
    }

    private void underFaults(Duration length) throws Exception {
        // All groups have the same coordinator. Partitions of a crashed member wait for its session timeout.
        try (Cluster cluster = Cluster.proxied(
                "groups.offsets-partitions = 1",
                "groups.share.session-timeout = 4s",
                "groups.share.session-timeout-min = 4s",
                "groups.share.heartbeat-interval = 500ms",
                "groups.share.heartbeat-interval-min = 500ms",
                "groups.share.lock-duration-min = 1s")) {
            try {
                cluster.start();
                cluster.createTopic(TOPIC, PARTITIONS, Map.of());
                cluster.createTopic(DEAD_LETTERS, 2, Map.of("errors.deadletterqueue.group.enable", "true"));
                cluster.awaitInSync(OFFSETS, GOES_ON_MAX);
                check(cluster, work(cluster, length));
            } catch (Exception | AssertionError failed) {
                System.err.println("seed=" + seed + System.lineSeparator() + cluster.logs(LOG_SHOWN));
                throw failed;
            }
        }
    }

    /** Returns the groups when they have finished all records, and their members have left. */
    private List<WorkingGroup> work(Cluster cluster, Duration length) throws Exception {
        try (WorkingGroup plain = new WorkingGroup(cluster, "plain", TOPIC, new Rules(10, false, false, false), seed);
                WorkingGroup delayed =
                        new WorkingGroup(cluster, "delayed", TOPIC, new Rules(4, false, true, true), seed);
                WorkingGroup ordered =
                        new WorkingGroup(cluster, "ordered", TOPIC, new Rules(4, true, true, true), seed);
                WorkingGroup steady =
                        new WorkingGroup(cluster, STEADY, TOPIC, new Rules(10, false, false, false), seed)) {
            steady.calmDown();
            List<WorkingGroup> groups = List.of(plain, delayed, ordered, steady);
            for (WorkingGroup group : groups) {
                group.configure(DEAD_LETTERS);
                group.join(group.isCalm() ? 1 : MEMBERS);
            }
            // The groups begin at the latest offsets. No later leader may choose another start (rule Q11).
            awaitNoLag(groups);
            try (JobWriter writer = new JobWriter(cluster, TOPIC, QUIET, seed)) {
                awaitConfirmations(groups, "all members have joined");
                passFaults(cluster, groups, writer, length);
                writer.send(QUIET);
            }
            groups.forEach(WorkingGroup::calmDown);
            awaitNoLag(groups);
            return groups;
        }
    }

    private void passFaults(Cluster cluster, List<WorkingGroup> groups, JobWriter writer, Duration length)
            throws Exception {
        List<String> targets = List.of(TOPIC, OFFSETS);
        List<FaultPlan> plans = List.of(plan(seed, PARTITIONS), plan(-seed, 1));
        Availability availability = new Availability(
                cluster,
                groups.stream()
                        .map(group -> new Availability.Client(
                                group.name(),
                                REQUEST_TIMEOUT,
                                group.isCalm() ? Availability.COORDINATOR_STALL : CRASH_STALL,
                                nanos -> hasConfirmedSince(group, nanos)))
                        .toList());
        List<WorkingGroup> changing =
                groups.stream().filter(group -> !group.isCalm()).toList();
        long begun = System.nanoTime();
        for (int i = 0; System.nanoTime() - begun < length.toNanos() && availability.isClean(); i++) {
            FaultPlan.Step step = plans.get(i % 2).next();
            new Faults(cluster, targets.get(i % 2), availability).pass(step, () -> {
                if (System.nanoTime() - begun > length.toNanos() / 2) {
                    writer.send(QUIET);
                }
            });
            awaitConfirmations(groups, targets.get(i % 2) + " " + step);
            changing.get(i % changing.size()).replaceOne();
            targets.forEach(topic -> cluster.awaitInSync(topic, GOES_ON_MAX));
            if (step.first() == Fault.KILL_LEADER || step.second() == Fault.KILL_LEADER) {
                // Brokers that have just started use up the processors, and a coordinator then loads ten times as long.
                availability.awaitCalm(STEADY);
            }
        }
        System.out.println(availability);
        assertThat(availability.anomalies()).isEmpty();
    }

    private static boolean hasConfirmedSince(WorkingGroup group, long nanos) {
        return IntStream.range(0, QUIET).allMatch(partition -> group.hasConfirmedSince(partition, nanos));
    }

    private FaultPlan plan(long seed, int partitions) {
        return new FaultPlan(seed, partitions, GroupFaultsIT.KINDS, longestFault, Duration.ofSeconds(1))
                .beginningWith(List.of(Fault.KILL_LEADER));
    }

    private static void awaitConfirmations(List<WorkingGroup> groups, String after) {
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

    private static void awaitNoLag(List<WorkingGroup> groups) {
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

    private static void check(Cluster cluster, List<WorkingGroup> groups) throws Exception {
        List<Job> log = readAll(cluster, TOPIC).stream().map(JobWriter::job).toList();
        List<ConsumerRecord<byte[], byte[]>> letters = readAll(cluster, DEAD_LETTERS);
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
            readDropEvents(cluster, group);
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

    private static List<ConsumerRecord<byte[], byte[]>> readAll(Cluster cluster, String topic) {
        return cluster.clients().readAll(topic).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    private static String header(ConsumerRecord<byte[], byte[]> letter, String name) {
        return new String(letter.headers().lastHeader("__dlq.errors." + name).value(), UTF_8);
    }

    private static void readDropEvents(Cluster cluster, WorkingGroup group) throws Exception {
        for (Node node : cluster.nodes()) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                String events = cluster.broker(node.id())
                        .get("/api/events?kind=share-records-dropped&limit=1000&broker=" + node.id() + "&group="
                                + group.name() + "&topic=" + TOPIC + "&partition=" + partition);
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
}
