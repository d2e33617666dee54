package barnabas.it.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Makes a broker's wall clock wrong with libfaketime. Its monotonic clock stays right. This does not use the command
 * {@code faketime}, because it forks, and the broker would survive when the command is killed.
 */
public final class FakeClock {
    private FakeClock() {}

    /** The beginning of the command line of a broker whose clock is always wrong by this much, like {@code +1h}. */
    public static List<String> off(String by) throws IOException {
        return env("FAKETIME=" + by);
    }

    /** Like {@link #off}, but a file contains the difference. The broker reads it each time. */
    static List<String> offAsIn(Path file) throws IOException {
        return env("FAKETIME_TIMESTAMP_FILE=" + file, "FAKETIME_NO_CACHE=1");
    }

    private static List<String> env(String... more) throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
            List<Path> found = folders.map(folder -> folder.resolve("faketime/libfaketime.so.1"))
                    .filter(Files::exists)
                    .toList();
            Assumptions.assumeFalse(found.isEmpty(), "there is no libfaketime");
            return Stream.concat(
                            Stream.of(
                                    "env",
                                    "FAKETIME_DONT_FAKE_MONOTONIC=1",
                                    "FAKETIME_FORCE_MONOTONIC_FIX=0",
                                    "LD_PRELOAD=" + found.get(0)),
                            Stream.of(more))
                    .toList();
        }
    }
}
