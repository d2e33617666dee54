package barnabas.it.upgrade;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A release, or this build, and the distribution from which its brokers and its commands are started. */
public record Version(String name, Path distribution) {
    public static final String NEWEST_RELEASE = "0.3.0";

    /** This build. */
    static final Version NEW = new Version("this build", BrokerProcess.DISTRIBUTION.toAbsolutePath());

    /** {@code mvn -Pfull package} fills this folder: see src/test/releases/build. */
    private static final Path RELEASES = Path.of("target/releases").toAbsolutePath();

    private static final List<String> BEFORE_TIERING = List.of("6219a62", "0.1.0", "d53f39e9");

    /**
     * All releases before this build. Aborts the tests, with the reason, in a source archive: it has no Git history, from
     * which they are built.
     */
    static List<Version> releases() throws IOException {
        Path reason = RELEASES.resolve("missing");
        if (Files.exists(reason)) {
            Assumptions.abort(Files.readString(reason).strip());
        }
        if (!Files.isDirectory(RELEASES)) {
            throw new AssertionError(RELEASES + " is missing: run 'mvn -Pfull package'.");
        }
        try (Stream<Path> folders = Files.list(RELEASES)) {
            return folders.map(folder -> new Version(folder.getFileName().toString(), folder))
                    .toList();
        }
    }

    /** The release with this name. Aborts the test as {@link #releases} does. */
    public static Version release(String name) throws IOException {
        return releases().stream()
                .filter(release -> release.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no release " + name + " in " + RELEASES));
    }

    boolean hasTiering() {
        return !BEFORE_TIERING.contains(name);
    }

    @Override
    public String toString() {
        return name;
    }
}
