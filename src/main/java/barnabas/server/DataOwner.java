package barnabas.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;

/** Whose data a directory has. Files that root writes there would keep the service from starting. */
final class DataOwner {
    private DataOwner() {}

    /** The user whose broker has written the directory. Empty if that is the user of this process, or unknown. */
    static Optional<String> otherOwner(Path dataDir) {
        try {
            // The directory itself can be a volume of root's that a group may write to.
            UserPrincipal owner = Files.getOwner(dataDir.resolve("partitions"));
            return owner.equals(Files.getOwner(Path.of("/proc/self")))
                    ? Optional.empty()
                    : Optional.of(owner.getName());
        } catch (IOException emptyOrNoLinux) {
            return Optional.empty();
        }
    }
}
