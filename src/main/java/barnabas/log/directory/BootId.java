package barnabas.log.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/**
 * The id of the machine's current boot. It shows whether a crash can have taken data that was not flushed: as long as
 * the id stays the same, everything written to the page cache is still there, however the process ended. Linux provides
 * such an id. Elsewhere each process counts as a boot of its own, which is safe.
 */
public final class BootId {
    private static final Path LINUX = Path.of("/proc/sys/kernel/random/boot_id");
    private static final Uuid CURRENT = read();

    private BootId() {}

    public static Uuid current() {
        return CURRENT;
    }

    private static Uuid read() {
        try {
            // Files in /proc report no size, so read to the end.
            UUID boot = UUID.fromString(Files.readString(LINUX).strip());
            return new Uuid(boot.getMostSignificantBits(), boot.getLeastSignificantBits());
        } catch (IOException | IllegalArgumentException e) {
            return Uuid.randomUuid();
        }
    }
}
