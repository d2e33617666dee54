package barnabas.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the Dockerfile on an {@link OverlaidMachine}, which stands in for the base image, and runs a broker as
 * {@code compose.yaml} and Kubernetes do. So this needs no Docker.
 */
@Tag("system")
class ImageIT {
    private static final Pattern STEP = Pattern.compile("(?m)^([A-Z]+) ((?:.*\\\\\n)*.*)$");
    private static final Pattern OWNED = Pattern.compile("--chown=(\\S+) (.* (\\S+))");

    /** Only {@code /tmp} and the data can be written to, and the process has no privileges. */
    private static final String CONTAINER = """
            mount -t tmpfs tmp /tmp
            mount -t tmpfs -o uid=10001 data /var/lib/barnabas
            mount -o remount,bind,ro /
            exec setpriv --reuid=10001 --regid=10001 --clear-groups --no-new-privs --bounding-set=-all "$@"
            """;

    @Test
    void aBrokerRunsInAReadOnlyContainer() throws Exception {
        try (var machine = new OverlaidMachine()) {
            String file = Files.readString(Path.of("deploy/docker/Dockerfile"));
            var environment = new StringBuilder();
            for (Matcher step = STEP.matcher(file); step.find(); ) {
                switch (step.group(1)) {
                    case "ENV" ->
                        environment.append("export ").append(step.group(2)).append('\n');
                    case "COPY" -> copy(machine, step.group(2));
                    case "RUN" ->
                        assertThat(machine.must(environment + step.group(2))).doesNotContain("start more slowly");
                    default -> {}
                }
            }

            var broker = new ServiceOnMachine(
                    machine,
                    environment + "exec unshare --mount bash -ec '" + CONTAINER
                            + "' container /opt/barnabas/bin/entrypoint start --dev");
            machine.must("until /opt/barnabas/bin/health; do sleep 1; done");
            assertThat(broker.stop()).as(broker.log()).isZero();
            assertThat(broker.log()).doesNotContain("WARN", "ERROR", "Exception");
        }
    }

    private static void copy(OverlaidMachine machine, String files) throws Exception {
        if (files.startsWith("--from=")) {
            return; // The earlier stage ran on the same machine, so they are there.
        }
        Matcher owned = OWNED.matcher(files);
        String copy = owned.matches()
                ? "cp " + owned.group(2) + " && chown " + owned.group(1) + " " + owned.group(3)
                : "cp " + files;
        machine.must("cd \"$0\" && " + copy, Path.of("").toAbsolutePath().toString());
    }
}
