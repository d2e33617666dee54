package barnabas.it.disk;

import barnabas.it.Installed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** Runs programs of the system, and compiles the C files in {@code src/test/resources/disk}. */
public final class Programs {
    private Programs() {}

    /** Skips the test unless all these programs are installed. */
    public static void assumeInstalled(String... programs) {
        for (String program : programs) {
            Assumptions.assumeTrue(Installed.has(program), "this test needs the program " + program);
        }
    }

    /** Returns what the command prints, and throws if it fails. */
    public static String run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + printed);
        }
        return printed;
    }

    /** Compiles {@code NAME.c} to the file {@code NAME} in this folder, and returns that file. */
    static Path compile(String name, Path folder, String... options) throws IOException {
        assumeInstalled("gcc");
        Path source = folder.resolve(name + ".c");
        try (InputStream text = Programs.class.getResourceAsStream("/disk/" + name + ".c")) {
            Files.copy(text, source);
        }
        Path compiled = folder.resolve(name);
        List<String> command = new ArrayList<>(List.of("gcc", "-o", compiled.toString(), source.toString()));
        command.addAll(List.of(options));
        run(command.toArray(String[]::new));
        Files.delete(source);
        return compiled;
    }
}
