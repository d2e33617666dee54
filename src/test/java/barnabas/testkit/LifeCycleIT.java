package barnabas.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.testkit.process.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How clusters begin and end. */
@Tag("cluster")
@Tag("side-by-side")
class LifeCycleIT {
    /** Runs without JUnit and without any library. */
    static final class ForgetfulProgram {
        private ForgetfulProgram() {}

        public static void main(String[] args) throws IOException {
            BarnabasCluster.start(1);
            BarnabasCluster.start(1).brokers().get(0).pause();
            System.out.println("started");
            System.in.readAllBytes();
        }
    }

    @Test
    void brokersAndTheirFilesEndWithAJvmThatIsKilled(@TempDir Path folder) throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("with a space"));
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-Djava.io.tmpdir=" + temporary,
                        "-Dbarnabas.distribution=" + BrokerProcess.DISTRIBUTION,
                        "-cp",
                        "target/classes:target/test-classes",
                        ForgetfulProgram.class.getName())
                .redirectErrorStream(true)
                .start();
        List<ProcessHandle> started;
        try (BufferedReader output = jvm.inputReader()) {
            assertThat(output.readLine()).isEqualTo("started");
            started = jvm.descendants().toList();
            assertThat(started).filteredOn(LifeCycleIT::isRunningJava).hasSize(2);
            assertThat(temporary).isNotEmptyDirectory();
        } finally {
            jvm.toHandle().destroyForcibly();
        }

        await().untilAsserted(() -> assertThat(started).noneMatch(LifeCycleIT::isRunningJava));
        await().untilAsserted(() -> assertThat(temporary).isEmptyDirectory());
    }

    /** A process that has ended has no command any more, even if no parent has collected its exit code. */
    private static boolean isRunningJava(ProcessHandle process) {
        return process.info().command().orElse("").endsWith("/java");
    }

    @Test
    void clustersThatStartAtTheSameTimeShareNothing() {
        CompletableFuture<BarnabasCluster> starting = CompletableFuture.supplyAsync(() -> BarnabasCluster.start(1));
        try (BarnabasCluster one = BarnabasCluster.start(1);
                BarnabasCluster other = starting.join()) {
            one.createTopic("orders", 1);

            assertThatIllegalArgumentException().isThrownBy(() -> other.leader("orders", 0));
        }
    }

    @Test
    void aClosedClusterLeavesNothingAndStartsNothing() {
        BarnabasCluster cluster = BarnabasCluster.start(1);
        Broker broker = cluster.brokers().get(0);

        cluster.close();
        cluster.close();

        assertThat(broker.process().folder().getParent()).doesNotExist();
        assertThatIllegalStateException().isThrownBy(broker::restart).withMessage("The cluster is closed.");
        await().untilAsserted(
                        () -> assertThat(ProcessHandle.current().descendants()).isEmpty());
    }

    @Test
    void aBrokerThatEndsByItselfIsReportedWithItsLog() {
        try (BarnabasCluster cluster = BarnabasCluster.start(1)) {
            cluster.brokers().get(0).process().kill();

            assertThatIllegalStateException()
                    .isThrownBy(() -> cluster.createTopic("orders", 1))
                    .withMessageContainingAll("exit code 137", "broker.log", " INFO ");
        }
    }

    @Test
    void aWrongSettingFailsWithTheBrokersMessage() {
        assertThatIllegalStateException()
                .isThrownBy(() -> BarnabasCluster.start(1, "topics.default-partitions = many"))
                .withMessageContainingAll("exit code 2", "broker.log", "barnabas: ", "topics.default-partitions");
    }

    /** The broker that gets the port would wait for the other two for ever. */
    @Test
    void aClusterFailsIfOnlySomeBrokersCannotStart() {
        int port = FreePorts.take(1).get(0);

        assertThatIllegalStateException()
                .isThrownBy(() -> BarnabasCluster.start(3, "management.port = " + port))
                .withMessageContainingAll("barnabas: ", Integer.toString(port));
        assertThat(ProcessHandle.current().descendants()).noneMatch(LifeCycleIT::isRunningJava);
    }

    @Test
    void aSettingThatMovesTheKafkaPortIsRefused() {
        assertThatIllegalStateException()
                .isThrownBy(() -> BarnabasCluster.start(
                        1, "kafka.port = " + FreePorts.take(1).get(0)))
                .withMessageContaining("Settings must not change this address");
    }
}
