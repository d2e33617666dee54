package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.docs.Page;
import barnabas.it.BrokerProcess;
import barnabas.it.disk.Programs;
import barnabas.testkit.BarnabasCluster;
import barnabas.testkit.Broker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a user tries first, under the conditions of macOS that {@code src/test/bin/laptop} sets up. */
@Tag("system")
class LaptopIT {
    private static final Path PROJECT = Path.of("").toAbsolutePath();
    private static final Path DISTRIBUTION = BrokerProcess.DISTRIBUTION.toAbsolutePath();

    @TempDir
    private Path folder;

    @BeforeAll
    static void requireTools() {
        Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "this test needs root, to mount a disk");
        Programs.assumeInstalled("busybox", "mkfs.exfat", "mount.exfat-fuse", "ip", "curl");
    }

    /** Runs a script that must succeed, and returns its output. */
    private String onLaptop(String script) throws IOException {
        return Programs.run(
                "env",
                "BARNABAS_HEAP_OPTS=-Xmx384m",
                "BARNABAS_ARCHIVE_CLASSES=no",
                "src/test/bin/laptop",
                folder.toString(),
                "bash",
                "-ec",
                "PATH=$PATH:" + DISTRIBUTION.resolve("bin") + "\n" + script);
    }

    /** The distribution has the libraries, but not the test kit. */
    private static String java(Class<?> program) {
        String classPath =
                "%1$s/lib/*:%1$s/conf:%2$s/target/classes:%2$s/target/test-classes".formatted(DISTRIBUTION, PROJECT);
        return "java -Xmx256m -Djava.io.tmpdir=$TMPDIR -Dbarnabas.distribution=%s -cp '%s' '%s'"
                .formatted(DISTRIBUTION, classPath, program.getName());
    }

    @Test
    void theQuickstartKillsABrokerAndLosesNoLine() throws IOException {
        assertThat(onLaptop(PROJECT + "/deploy/quickstart --no-build --once " + PROJECT.resolve("LICENSE")))
                .contains("with kill -9.", "Every line came back once")
                .doesNotContain("not found");
    }

    @Test
    void theClusterOfThreeOfTheManualSurvivesAKill() throws IOException {
        String steps = Page.at("docs/operating/cluster.md").blocks().stream()
                .filter(block -> block.language().equals("sh"))
                .map(Page.Block::text)
                .collect(Collectors.joining());

        assertThat(onLaptop(steps)).contains("before\nafter");
    }

    @Test
    void theLocalClusterKnowsWhichOfItsBrokersRun() throws IOException {
        assertThat(onLaptop("""
                        export BARNABAS_LOCAL_CLUSTER=%s PATH=$PATH:%s
                        local-cluster up
                        BARNABAS_MANAGEMENT_PORT=18551 BARNABAS_MANAGEMENT_PASSWORD=unused health
                        local-cluster kill 1; local-cluster down 1; local-cluster pause 2; local-cluster status
                        local-cluster resume 2; local-cluster up; local-cluster clean
                        """.formatted(folder.resolve("cluster"), PROJECT.resolve("deploy"))))
                .containsSubsequence("KILL", "broker 1 is not running", "paused", "broker 2 is already running", "TERM")
                .doesNotContain("not found");
    }

    @Test
    void theTestKitStartsThreeBrokersAndSaysWhatIsolateNeeds() throws IOException {
        assertThat(onLaptop(java(Faults.class)))
                .containsSubsequence("another broker leads: true", "sudo ifconfig lo0 alias $address up");
    }

    /** Causes each fault of the kit. */
    static final class Faults {
        private Faults() {}

        public static void main(String[] none) {
            try (BarnabasCluster cluster = BarnabasCluster.start(3)) {
                cluster.createTopic("orders", 1);
                Broker killed = cluster.leader("orders", 0);
                killed.kill();
                Broker paused = cluster.leader("orders", 0);
                killed.restart();
                paused.pause();
                System.out.println(
                        "another broker leads: " + (cluster.leader("orders", 0).id() != paused.id()));
                paused.resume();
                try {
                    paused.isolate();
                } catch (IllegalStateException withoutAddresses) {
                    System.out.println(withoutAddresses.getMessage());
                }
            }
        }
    }

    @Test
    void actorsWhoseIdsDifferOnlyInCaseRecoverTheirOwnEventsAndSnapshots() throws IOException {
        String ids = " ada Ada Lock lock";

        assertThat(onLaptop("for run in 1 2 3; do " + java(NameRepeater.class) + ids + "; done"))
                .containsSubsequence(
                        "ada: ada ada ada\n", "Ada: Ada Ada Ada\n", "Lock: Lock Lock Lock\n", "lock: lock lock lock");
    }
}
