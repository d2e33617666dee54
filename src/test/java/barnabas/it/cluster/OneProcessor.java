package barnabas.it.cluster;

import barnabas.bench.load.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Confines processes and threads to the same single processor. */
final class OneProcessor {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String ALLOWED = "Cpus_allowed_list:";

    private OneProcessor() {}

    /** The words to put before a command, so that it is confined from its start. */
    static List<String> commandPrefix() throws IOException {
        return List.of("taskset", "--cpu-list", first());
    }

    static void confineProcess(long pid) throws IOException, InterruptedException {
        Child.run(TIMEOUT, List.of("taskset", "--all-tasks", "--cpu-list", "--pid", first(), Long.toString(pid)));
    }

    /** Threads that the current one starts later are confined too. */
    static void confineCurrentThread() throws IOException, InterruptedException {
        Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
        Child.run(TIMEOUT, List.of("taskset", "--cpu-list", "--pid", first(), thread.toString()));
    }

    /** A container need not have processor 0. */
    private static String first() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith(ALLOWED))
                .map(line -> line.replaceFirst("\\D*(\\d+).*", "$1"))
                .findAny()
                .orElseThrow();
    }
}
