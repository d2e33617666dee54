package barnabas.cli.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.ClosedPort;
import barnabas.cli.common.BootstrapAddress;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DoctorReportTest {
    private static final Node ONE = new Node(1, "one", 9092);
    private static final Node TWO = new Node(2, "two", 9092);

    private final DoctorReport findings = new DoctorReport();

    @Test
    void aWarningAboutASettingKeepsItsPlaceInTheFile() {
        findings.checkSecurity(new ObjectMapper()
                .valueToTree(
                        Map.of("warnings", List.of("barnabas.log.segment-age (node.conf: 3) has no unit: add one"))));

        assertThat(findings.text())
                .contains("BAD  configuration: barnabas.log.segment-age (node.conf: 3) has no unit\n     -> add one\n");
    }

    @Test
    void anUnreachableAddressIsReportedWithAdvice() throws Exception {
        try (ServerSocket open = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(findings.checkConnection(
                            "broker 1", new BootstrapAddress("127.0.0.1", open.getLocalPort()), "unused"))
                    .isTrue();
        }
        assertThat(findings.isHealthy()).isTrue();
        assertThat(findings.checkConnection(
                        "broker 2", new BootstrapAddress("127.0.0.1", ClosedPort.find()), "start it"))
                .isFalse();
        assertThat(findings.checkConnection(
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
    void aNearlyFullDiskIsAProblem() {
        findings.checkDisk("disk of broker 1", "/data", 100L << 30, 50L << 30);
        findings.checkDisk("disk of broker 2", "/data", -1, -1);
        assertThat(findings.isHealthy()).isTrue();

        findings.checkDisk("disk of broker 3", "/data", 100L << 30, 5L << 30);
        assertThat(findings.text()).contains("BAD  disk of broker 3: /data has 5.0 of 100.0 GiB free");
    }

    @Test
    void aClockThatIsCertainlyWrongIsAProblem() {
        findings.checkClocks(new Clocks(Map.of(1, new Clocks.Skew(-3.4, 12), 2, new Clocks.Skew(1500, 600)), Map.of()));
        assertThat(findings.isHealthy()).isTrue();
        assertThat(findings.text())
                .contains("ok   clock of broker 1: 0.003 s behind this machine's, give or take 0.012 s\n");

        findings.checkClocks(new Clocks(Map.of(3, new Clocks.Skew(-1500, 400)), Map.of()));
        assertThat(findings.text())
                .contains("BAD  clock of broker 3: 1.500 s behind this machine's, give or take 0.400 s\n")
                .contains("NTP");
    }

    @Test
    void aBrokerThatHasPausedDeletionByAgeIsReportedWithTheReason() {
        findings.checkClocks(new Clocks(Map.of(), Map.of(2, "its clock has jumped")));

        assertThat(findings.text())
                .contains("BAD  deletion by age on broker 2: paused")
                .contains("its clock has jumped");
    }

    @Test
    void missingLeadersAndMissingReplicasAreReportedSeparately() {
        findings.checkPartitions(List.of(topic("orders", ONE, ONE, TWO)));
        assertThat(findings.text()).startsWith("ok   partitions: all 1 have a leader");

        findings.checkPartitions(List.of(topic("orders", ONE, ONE), topic("payments", null)));
        assertThat(findings.text())
                .contains("BAD  leaders: 1 partitions have none: payments-0")
                .contains("BAD  replicas: 1 partitions have a replica that is not in sync: orders-0");
    }

    @Test
    void anOfflineReplicaOfARunningBrokerIsAProblem() {
        List<TopicDescription> topics = List.of(topic("orders", ONE, ONE), topic("payments", ONE, ONE, TWO));
        findings.checkOfflineReplicas(
                1, topics, Set.of(new TopicPartition("orders", 0), new TopicPartition("payments", 0)));
        assertThat(findings.isHealthy()).isTrue();

        findings.checkOfflineReplicas(2, topics, Set.of(new TopicPartition("payments", 0)));
        assertThat(findings.text())
                .contains("BAD  replicas of broker 2: 1 are offline although the broker runs: orders-0")
                .contains("barnabas why orders-0", "barnabas cluster recover");
    }

    private static TopicDescription topic(String name, @Nullable Node leader, Node... inSync) {
        return new TopicDescription(
                name, false, List.of(new TopicPartitionInfo(0, leader, List.of(ONE, TWO), List.of(inSync))));
    }

    @Test
    void aBrokerThatDoesNotServeYetIsReportedWithWhatItWaitsFor() throws Exception {
        findings.checkStartup(new ObjectMapper().readTree("{\"self\":2,\"waitsFor\":null}"));
        assertThat(findings.isHealthy()).isTrue();
        findings.checkStartup(
                new ObjectMapper()
                        .readTree(
                                "{\"self\":2,\"waitsFor\":\"waits for a majority of the 3 seeds: log-1:8558 refuses connections\"}"));
        assertThat(findings.text())
                .contains(
                        "broker 2 does not serve yet: it waits for a majority of the 3 seeds: log-1:8558 refuses connections");
    }

    @Test
    void whatWasNotCheckedIsNeitherOkNorAProblem() {
        DoctorReport report = new DoctorReport();
        report.addUnchecked("security", "no management port");
        assertThat(report.text()).startsWith("?    security: not checked").contains("1 check could not be made");
        assertThat(report.isHealthy()).isTrue();
    }
}
