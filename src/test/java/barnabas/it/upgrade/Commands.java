package barnabas.it.upgrade;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The {@code barnabas} command of one version, asking one broker. */
record Commands(Version version, BrokerProcess asked) {
    private static final long ENDS_SECONDS = 60;

    /** The output and the exit code of a command. */
    record Ended(int exitCode, String out, String err) {
        /** Whether the command succeeded without any warnings. */
        boolean isWell() {
            return exitCode == 0 && err.isEmpty();
        }
    }

    /** @param command such as {@code topic list}: words with one space between them */
    Ended run(String command) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>();
        words.add(version.distribution().resolve("bin/barnabas").toString());
        words.addAll(List.of(command.split(" ", -1)));
        Path out = Files.createTempFile(asked.folder(), "command", ".out");
        Path err = Files.createTempFile(asked.folder(), "command", ".err");
        ProcessBuilder builder =
                new ProcessBuilder(words).redirectOutput(out.toFile()).redirectError(err.toFile());
        builder.environment().put("BARNABAS_BOOTSTRAP", asked.bootstrap());
        builder.environment().put("BARNABAS_MANAGEMENT", asked.management().getAuthority());
        if (!version.equals(Version.NEW)) {
            // The script of the oldest release does not yet turn off Java's warning about Akka.
            builder.environment().merge("JAVA_OPTS", " --sun-misc-unsafe-memory-access=allow", String::concat);
        }
        Process process = builder.start();
        if (!process.waitFor(ENDS_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError(this + " does not end: " + command);
        }
        return new Ended(process.exitValue(), read(out), read(err));
    }

    private static String read(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.UTF_8);
        Files.delete(file);
        return text;
    }
}
