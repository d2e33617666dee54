package barnabas.bench;

import barnabas.bench.load.Child;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Identifies the build of Barnabas that is measured. */
final class Build {
    private Build() {}

    /**
     * The last commit that has changed the product. Empty if the product has changed since that commit or since the jar
     * was built, or if git cannot tell.
     */
    static String commit(Path jar) throws InterruptedException {
        try {
            return git("status", "--porcelain").isEmpty() && !isOlderThanSources(jar)
                    ? git("log", "--max-count=1", "--format=%h")
                    : "";
        } catch (IOException noRepository) {
            return "";
        }
    }

    private static boolean isOlderThanSources(Path jar) throws IOException {
        Path launcher = Path.of("bin/barnabas");
        if (Files.mismatch(
                        Path.of("deploy/distribution").resolve(launcher),
                        jar.resolveSibling("..").resolve(launcher))
                >= 0) {
            return true;
        }
        FileTime built = Files.getLastModifiedTime(jar);
        try (Stream<Path> newer = Files.find(
                Path.of("src/main"),
                Integer.MAX_VALUE,
                (file, its) -> its.isRegularFile() && its.lastModifiedTime().compareTo(built) > 0)) {
            return newer.findAny().isPresent();
        }
    }

    private static String git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--", "src/main", "deploy/distribution", "pom.xml"));
        return String.join("\n", Child.run(Duration.ofSeconds(30), command));
    }

    /** Eight hexadecimal digits. They are the same for all jars with the same classes and settings. */
    static String of(Path jar) throws IOException {
        CRC32C checksum = new CRC32C();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            zip.stream()
                    .filter(entry -> !entry.isDirectory() && !entry.getName().startsWith("META-INF/"))
                    .sorted(Comparator.comparing(ZipEntry::getName))
                    .map(entry -> entry.getName() + "=" + entry.getCrc() + "\n")
                    .forEach(line -> checksum.update(line.getBytes(StandardCharsets.UTF_8)));
        }
        return String.format("%08x", checksum.getValue());
    }
}
