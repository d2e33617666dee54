package barnabas.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.ecosystem.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the commands of a page of the manual in a shell. */
final class PageCommands {
    private static final Duration RUN_MAX = Duration.ofSeconds(90);

    private PageCommands() {}

    /** Returns their output. All of them must succeed. */
    static String run(Path folder, String commands, Map<String, String> variables) throws Exception {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put(
                "PATH", BrokerProcess.DISTRIBUTION.resolve("bin").toAbsolutePath() + ":" + System.getenv("PATH"));
        List<String> shell = List.of("bash", "-e", "-c", "cd \"$0\"\n" + commands, folder.toString());
        try (Program command = Program.start(Files.createTempFile(folder, "command", ".out"), environment, shell)) {
            assertThat(command.awaitEnd(RUN_MAX)).as(command::output).isZero();
            return String.join("\n", command.lines());
        }
    }
}
