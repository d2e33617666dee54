package barnabas.cli.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.ClosedPort;
import barnabas.cli.common.BootstrapAddress;
import barnabas.management.doctor.DoctorReport;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClientChecksTest {
    private static final Node ONE = new Node(1, "one", 9092);
    private static final Node TWO = new Node(2, "two", 9092);

    private final DoctorReport findings = new DoctorReport();
    private final ClientChecks checks = new ClientChecks(findings);

    @Test
    void anUnreachableAddressIsReportedWithAdvice() throws Exception {
        try (ServerSocket open = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(checks.checkConnection(
                            "broker 1", new BootstrapAddress("127.0.0.1", open.getLocalPort()), "unused"))
                    .isTrue();
        }
        assertThat(findings.isHealthy()).isTrue();
        assertThat(checks.checkConnection("broker 2", new BootstrapAddress("127.0.0.1", ClosedPort.find()), "start it"))
                .isFalse();
        assertThat(checks.checkConnection(
                        "broker 3", new BootstrapAddress("no-such-host.invalid", 9092), "set kafka.advertised-host"))
                .isFalse();

        assertThat(findings.text())
                .contains("ok   broker 1: 127.0.0.1:")
                .contains("BAD  broker 2: ")
                .contains("     -> start it\n")
                .contains("BAD  broker 3: no-such-host.invalid:9092 is an unknown host name\n")
                .endsWith("2 problems found.\n");
    }

    @Test
    void missingLeadersAndMissingReplicasAreReportedSeparately() {
        checks.checkPartitions(List.of(topic("orders", ONE, ONE, TWO)));
        assertThat(findings.text()).startsWith("ok   partitions: all 1 have a leader");

        checks.checkPartitions(List.of(topic("orders", ONE, ONE), topic("payments", null)));
        assertThat(findings.text())
                .contains("BAD  leaders: 1 partitions have none: payments-0")
                .contains("BAD  replicas: 1 partitions have a replica that is not in sync: orders-0");
    }

    @Test
    void aTopicWithOneReplicaIsNamedInAClusterOfThree() {
        List<TopicDescription> topics = List.of(
                topic("orders", ONE, ONE, TWO),
                new TopicDescription(
                        "early", false, List.of(new TopicPartitionInfo(0, ONE, List.of(ONE), List.of(ONE)))));
        checks.checkSingleReplicas(2, topics);
        assertThat(findings.all()).isEmpty();

        checks.checkSingleReplicas(3, topics);
        assertThat(findings.text()).contains("lost with its disk: early\n", "`barnabas topic replicate early 3`");
    }

    @Test
    void anOfflineReplicaOfARunningBrokerIsAProblem() {
        List<TopicDescription> topics = List.of(topic("orders", ONE, ONE), topic("payments", ONE, ONE, TWO));
        checks.checkOfflineReplicas(
                1, topics, Set.of(new TopicPartition("orders", 0), new TopicPartition("payments", 0)));
        assertThat(findings.isHealthy()).isTrue();

        checks.checkOfflineReplicas(2, topics, Set.of(new TopicPartition("payments", 0)));
        assertThat(findings.text())
                .contains("BAD  replicas of broker 2: 1 are offline although the broker runs: orders-0")
                .contains("barnabas why orders-0", "barnabas cluster recover");
    }

    private static TopicDescription topic(String name, @Nullable Node leader, Node... inSync) {
        return new TopicDescription(
                name, false, List.of(new TopicPartitionInfo(0, leader, List.of(ONE, TWO), List.of(inSync))));
    }
}
