package barnabas.server;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The archive of classes that halves the time of a start. It belongs to one build of Java, and to one path.
 * So whoever installs a broker should create it there, with {@code bin/archive-classes}. If nobody has, or if Java was
 * updated, the first start creates an archive for the next one.
 */
final class ClassArchive {
    /**
     * {@code bin/barnabas} sets this property to the archive that Java should use, or to nothing if there is none. It
     * is not set if the user does not want an archive.
     */
    private static final String ARCHIVE_PROPERTY = "barnabas.class-archive";

    private ClassArchive() {}

    /**
     * Creates an archive in the data directory if Java does not use one. This happens in another process with the
     * lowest priority, which ends with this one. If it fails, the next start is as slow as this one was.
     */
    static void createIfUnused(Path dataDir) {
        String archive = System.getProperty(ARCHIVE_PROPERTY);
        if (archive == null || (!archive.isEmpty() && isSharing())) {
            return;
        }
        Thread creating = new Thread(() -> create(dataDir.toAbsolutePath()), "barnabas-class-archive");
        creating.setDaemon(true);
        creating.start();
    }

    /** Whether Java has accepted the archive. Without one, it would use its own. */
    private static boolean isSharing() {
        return System.getProperty("java.vm.info", "").contains("sharing");
    }

    private static void create(Path dataDir) {
        Path jar = Path.of(System.getProperty("java.class.path", "")).toAbsolutePath();
        Path script = jar.resolveSibling("../bin/archive-classes").normalize();
        try {
            Process process = new ProcessBuilder(List.of("nice", "-n", "19", script.toString(), dataDir.toString()))
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroy, "barnabas-class-archive-stop"));
        } catch (IOException | IllegalStateException withoutArchive) {
            return; // Also if the broker is being stopped at this moment.
        }
    }
}
