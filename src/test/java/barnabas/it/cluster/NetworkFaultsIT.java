package barnabas.it.cluster;

import static barnabas.it.Clients.describeGroup;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.testkit.network.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Networks that half fail, for longer than the random faults of {@link FaultsIT} last in CI. */
@Tag("cluster")
class NetworkFaultsIT {
    private static final int PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int LOG_SHOWN = 30_000;

    private static Cluster cluster;
    private static Members members;
    private static int topics;

    private Workload workload;
    private Availability availability;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.proxied();
        cluster.start();
        members = new Members(cluster);
    }

    @AfterAll
    static void stop() {
        System.out.println(cluster.logs(LOG_SHOWN));
        cluster.close();
    }

    @BeforeEach
    void startClients(TestInfo test) throws Exception {
        members.awaitAllUp();
        String topic = test.getTestMethod().orElseThrow().getName() + ++topics;
        cluster.createTopic(topic, PARTITIONS, Map.of());
        workload = new Workload(cluster, topic, PARTITIONS)
                .write("default", Workload.DEFAULTS, 60)
                .writeEachPartitionAlone(20)
                .readEachPartitionAlone(Map.of())
                .read("live");
        workload.awaitAcks();
        workload.awaitReads();
        availability = workload.availability();
    }

    @AfterEach
    void checkHistory() throws Exception {
        cluster.network().heal();
        try {
            System.out.println(workload.topic() + ": " + availability);
            Run.Report report = new Run(cluster, workload).report();
            assertThat(report.clean()).as(report.toString()).isTrue();
            assertThat(availability.anomalies()).isEmpty();
        } finally {
            workload.close();
        }
    }

    private void pass(Fault fault, Duration lasts) throws Exception {
        FaultPlan.Step step = FaultPlan.Step.of(fault, lasts);
        new Faults(cluster, workload.topic(), availability).pass(step, () -> {});
    }

    /** Rules C7 and F2. The cut is longer than a broker that waits to join has patience with a silent one. */
    @Test
    void clientsLeaveALeaderThatIsCutOffAndItsReturnDownsNobody() throws Exception {
        List<Long> before = restarts();
        // By chance, a consumer may have an idle connection to another broker, which makes it easy to leave.
        for (int i = 0; i < 12; i++) {
            workload.readAlone(0, Map.of());
        }
        workload.awaitReads();
        availability = workload.availability();

        pass(Fault.RETURN_IN_TURN, Duration.ofSeconds(13));

        members.awaitAllUp();
        assertThat(restarts()).isEqualTo(before);
    }

    /** Rule C6. Java's consumer would wait five minutes for the response to its JoinGroup. */
    @Test
    void aRebalanceEndsAlthoughItsCoordinatorIsCutOff() throws Exception {
        String group = workload.topic();
        try (Consumer<byte[], byte[]> first = member(group);
                Consumer<byte[], byte[]> second = member(group)) {
            pollUntil(
                    "the first member has partitions", () -> !first.assignment().isEmpty(), first);
            // The first member does not poll, so the second one waits at the coordinator.
            pollUntil(
                    "the second member joins",
                    () -> describeGroup(cluster.admin(), group).members().size() == 2,
                    second);
            Node coordinator = cluster.node(
                    describeGroup(cluster.admin(), group).coordinator().id());
            String address = members.address(coordinator);

            new Faults(cluster, workload.topic()).isolate(coordinator, Channel.CLUSTER, Channel.LINK);
            members.awaitUnreachable(cluster.node(coordinator.id() % 3 + 1), address);

            pollUntil(
                    "the second member has partitions",
                    () -> !second.assignment().isEmpty(),
                    first,
                    second);
        }
    }

    private Consumer<byte[], byte[]> member(String group) {
        Consumer<byte[], byte[]> member = cluster.clients().consumer(Map.of("group.id", group));
        member.subscribe(List.of(workload.topic()));
        return member;
    }

    private static void pollUntil(String what, Callable<Boolean> condition, Consumer<?, ?>... consumers) {
        await(what)
                .pollInSameThread()
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(ExecutionException.class)
                .until(() -> {
                    Stream.of(consumers).forEach(consumer -> consumer.poll(POLL));
                    return condition.call();
                });
    }

    /** Rules F2, F7 and F10. */
    @Test
    @Tag("system")
    void whileTheControllerLacksOneLinkEachBrokerServesAndOneRestarts() throws Exception {
        List<Long> before = restarts();
        Node controller = cluster.controller();
        Node other = cluster.node(controller.id() % 3 + 1);
        cut(controller, other, Duration.ofSeconds(6));
        members.awaitAllUp();

        other.kill();
        other.start();

        members.awaitAllUp();
        for (Node node : cluster.nodes()) {
            cluster.broker(node.id()).createTopicOverHttp("through-" + node.id());
        }
        workload.awaitAcks();
        assertThat(restarts()).isEqualTo(before);
    }

    /** Rule F2. After a kill, its former member keeps it from joining. After a stop, it joins one of the sides. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("system")
    void theOnlyBrokerBetweenTwoOthersRestartsAndAllServeAgain(boolean isKilled) throws Exception {
        cut(cluster.node(1), cluster.node(3), Duration.ofSeconds(2));
        Node between = cluster.node(2);

        if (isKilled) {
            between.kill();
        } else {
            between.terminate();
        }
        between.start();

        members.awaitAllUp();
        workload.awaitAcks();
    }

    /** Rule F7. */
    @Test
    void doctorNamesABlockedClusterPort() throws Exception {
        String address = members.address(cluster.node(3));
        new Faults(cluster, workload.topic()).isolate(cluster.node(3), Channel.CLUSTER);
        String doctor = "doctor --bootstrap " + cluster.node(1).bootstrap() + " --management 127.0.0.1:"
                + cluster.broker(1).managementPort();

        members.awaitUnreachable(cluster.node(1), address);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(CommandRun.of(doctor).out())
                        .contains("BAD  cluster.port of broker 3: " + address.substring(address.indexOf('@') + 1)
                                + " does not answer broker 1 and 2"));
    }

    /** The cut lasts until the test ends. */
    private void cut(Node one, Node other, Duration watchedFor) throws InterruptedException {
        try (Availability.Watch ignored = availability.watch(Fault.CUT_PAIR)) {
            cluster.network().holdBoth(one.id(), other.id(), Channel.CLUSTER, Channel.LINK);
            Thread.sleep(watchedFor.toMillis());
        }
    }

    private static List<Long> restarts() {
        return cluster.nodes().stream().map(Availability::countRestarts).toList();
    }
}
