package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** A process of an installed program. Its output goes to a file, which {@link #output} returns. */
public final class Program implements AutoCloseable {
    /** The sources and lists of packages from which the programs are installed. */
    public static final Path SOURCES = Path.of("src/test/ecosystem").toAbsolutePath();

    /** The exit code of {@code install} for programs that the sources lack. */
    private static final int MISSING = 77;

    private static final int OUTPUT_LINES = 100;
    private static final Duration INSTALL_MAX = Duration.ofMinutes(15);
    private static final Duration STOP_MAX = Duration.ofSeconds(10);

    private final List<String> command;
    private final Path output;
    private final Process process;

    private Program(List<String> command, Path output, Process process) {
        this.command = command;
        this.output = output;
        this.process = process;
    }

    /**
     * Installs a program into {@code target/ecosystem} unless it is there, and returns its folder. The test is skipped if
     * this machine's sources do not have the program.
     *
     * @param name a folder in {@link #SOURCES}
     */
    public static Path install(String name) throws Exception {
        Path folder = Path.of("target/ecosystem", name).toAbsolutePath();
        Files.createDirectories(folder.getParent());
        Path log = folder.resolveSibling(name + ".log");
        try (Program install =
                start(log, Map.of(), List.of(SOURCES.resolve("install").toString(), name))) {
            int exitCode = install.awaitEnd(INSTALL_MAX);
            Assumptions.assumeFalse(exitCode == MISSING, install::output);
            assertThat(exitCode).as(install::output).isZero();
        }
        return folder;
    }

    /**
     * The folder with the libraries of unpacked Debian packages, such as {@code usr/lib/x86_64-linux-gnu}, or {@code
     * usr/lib} if this machine had all libraries already.
     */
    static Path libraries(Path installed) throws IOException {
        Path folder = installed.resolve("usr/lib");
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "*-linux-gnu")) {
            Iterator<Path> libraries = found.iterator();
            return libraries.hasNext() ? libraries.next() : folder;
        }
    }

    /** The file in this folder whose name matches the glob. */
    static Path find(Path folder, String glob) throws IOException {
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, glob)) {
            return found.iterator().next();
        }
    }

    /** Starts a process whose output replaces that file. */
    public static Program start(Path output, Map<String, String> environment, List<String> command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        // This has options for the brokers of the tests.
        builder.environment().remove("JAVA_OPTS");
        builder.environment().putAll(environment);
        try {
            return new Program(command, output, builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The end of what the process has written to stdout and stderr, for messages of tests that fail. */
    public String output() {
        List<String> lines = lines();
        return command + ":\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - OUTPUT_LINES), lines.size()));
    }

    /** All that the process has written. */
    public List<String> lines() {
        try {
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes lines to the standard input of the process. */
    public void write(List<String> lines) throws IOException {
        OutputStream input = process.getOutputStream();
        input.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
    }

    /** Closes the standard input of the process. */
    void endInput() throws IOException {
        process.getOutputStream().close();
    }

    /** Waits for a process that ends by itself, and returns its exit code. */
    public int awaitEnd(Duration atMost) throws InterruptedException {
        boolean ended = process.waitFor(atMost.toMillis(), TimeUnit.MILLISECONDS);
        assertThat(ended).as("it ends within %s: %s", atMost, output()).isTrue();
        return process.exitValue();
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends SIGKILL, and waits for the end. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Sends SIGTERM, and SIGKILL if that does not end the process. */
    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }
}
