package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the manual's commands in a folder, as a user who has the distribution in {@code PATH} and {@code CLASSPATH}. */
record Shell(Path folder, Map<String, String> variables) {
    private static final Path DISTRIBUTION = BrokerProcess.DISTRIBUTION.toAbsolutePath();
    private static final int SECONDS_MAX = 240;

    /** A script that fails must not leave its programs running. */
    private static final String ENDS_ITS_JOBS = "trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT\n";

    /** The manual's programs have no options for Java. */
    private static final String SMALL_HEAP = "shopt -s expand_aliases; alias java='java -Xmx256m'\n";

    /** Its commands use this broker. */
    static Shell of(BrokerProcess broker, Path folder) {
        return new Shell(
                folder,
                Map.of(
                        "BARNABAS_BOOTSTRAP",
                        broker.bootstrap(),
                        "BARNABAS_MANAGEMENT",
                        "127.0.0.1:" + broker.managementPort()));
    }

    /** Asserts that each command succeeds, and returns what they have printed. */
    String run(String script) throws IOException, InterruptedException {
        Path out = folder.resolve("out");
        ProcessBuilder bash = new ProcessBuilder(
                        "bash", "-e", "-o", "pipefail", "-c", ENDS_ITS_JOBS + SMALL_HEAP + script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(out.toFile());
        bash.environment().putAll(variables);
        bash.environment()
                .put(
                        "PATH",
                        DISTRIBUTION + "/bin:" + System.getProperty("java.home") + "/bin:"
                                + bash.environment().get("PATH"));
        bash.environment().put("CLASSPATH", DISTRIBUTION + "/conf:" + DISTRIBUTION + "/lib/*");
        bash.environment().put("BARNABAS_ARCHIVE_CLASSES", "no");
        bash.environment().put("LC_ALL", "C.UTF-8");
        Process process = bash.start();
        boolean ended = process.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
        if (!ended) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        String printed = Files.readString(out);
        assertThat(ended && process.exitValue() == 0)
                .as("the commands have succeeded: %s", printed)
                .isTrue();
        return printed;
    }
}
