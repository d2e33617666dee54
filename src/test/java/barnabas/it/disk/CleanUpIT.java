package barnabas.it.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code src/test/bin/clean-up}. */
@Tag("cluster")
@Tag("side-by-side")
class CleanUpIT {
    @Test
    void aTestProcessThatIsKilledLeavesNoBrokerLoopDeviceOrData(@TempDir Path folder) throws Exception {
        LoopDisk.mount(folder, 16).close(); // skips the test where that is not possible
        Process test = new ProcessBuilder(
                        "src/test/bin/java",
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HangingTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String[] started = test.inputReader().readLine().split(" ", 2);
        ProcessHandle broker = ProcessHandle.of(Long.parseLong(started[0])).orElseThrow();
        String temporaryFolder = started[1];
        assertThat(loopDevices()).contains(temporaryFolder);

        test.destroyForcibly();

        await().untilAsserted(() -> {
            assertThat(broker.isAlive()).isFalse();
            assertThat(loopDevices()).doesNotContain(temporaryFolder);
            assertThat(Path.of(temporaryFolder)).doesNotExist();
        });
    }

    private static String loopDevices() throws IOException {
        return Programs.run("losetup", "--list");
    }

    /** Starts a broker on a loop device, prints its pid and the temporary folder, and waits. */
    static final class HangingTest {
        private HangingTest() {}

        public static void main(String[] arguments) throws Exception {
            BrokerProcess broker = BrokerProcess.create();
            LoopDisk.mount(broker.dataDir(), 256);
            System.out.println(broker.start().pid() + " " + System.getProperty("java.io.tmpdir"));
            broker.awaitEnd();
        }
    }
}
