package barnabas.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs Maven on this project, with the installation and the repository of the build that runs the tests. */
final class Maven {
    private Maven() {}

    /** Returns Maven's output. If Maven fails, so does the test, with that output. */
    static String succeeds(Path scratch, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(System.getProperty("barnabas.maven", "mvn"), "--batch-mode", "--no-transfer-progress"));
        String repository = System.getProperty("barnabas.maven-repository");
        if (repository != null) {
            command.add("-Dmaven.repo.local=" + repository);
        }
        command.addAll(List.of(arguments));
        Path log = scratch.resolve("maven.log");
        int exitCode = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        String output = Files.readString(log);
        assertThat(exitCode)
                .withFailMessage("mvn %s has failed:%n%s", String.join(" ", arguments), output)
                .isZero();
        return output;
    }
}
