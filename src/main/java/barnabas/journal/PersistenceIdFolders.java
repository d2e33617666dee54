package barnabas.journal;

import barnabas.log.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Gives each persistence id a folder of its own below one parent. The folder usually has the id's {@link
 * PersistenceIdFolder#name plain name}. But a file system that ignores case, as on macOS, finds the folder of {@code ada}
 * also under the name {@code Ada}. There, the id that writes later gets its {@link PersistenceIdFolder#hashedName hashed
 * name}. No folder is ever renamed.
 *
 * <p>Several threads may call the methods, which block.
 */
final class PersistenceIdFolders {
    private static final int LOCKS = 64;

    private final Path parent;

    /** Ids that differ only in case take the same lock. Most others do not wait for each other's flushes. */
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

    /** Names that the parent is known to have with exactly these capitals. They save a listing at each call. */
    private final Set<String> exactNames = ConcurrentHashMap.newKeySet();

    PersistenceIdFolders(Path parent) {
        this.parent = parent;
    }

    /**
     * The folder of the id. If the id has none yet, this returns a path that does not exist, and that no other id can
     * create. Do not write there.
     */
    Path forReading(String persistenceId) throws IOException {
        Path hashed = parent.resolve(PersistenceIdFolder.hashedName(persistenceId));
        String plain = PersistenceIdFolder.name(persistenceId);
        // The hashed name comes first, so that it is still found after a copy to another file system.
        return !DurableFiles.exists(hashed) && existsExactly(plain) ? parent.resolve(plain) : hashed;
    }

    /** The folder of the id, which is created if it is missing. */
    Path forWriting(String persistenceId) throws IOException {
        String plain = PersistenceIdFolder.name(persistenceId);
        synchronized (locks.get(Math.floorMod(plain.toLowerCase(Locale.ROOT).hashCode(), LOCKS))) {
            Path folder = choose(persistenceId);
            DurableFiles.createFolders(folder);
            if (!exactNames.isEmpty()) { // Otherwise no listing was ever needed, and the set would only grow.
                exactNames.add(folder.getFileName().toString());
            }
            return folder;
        }
    }

    /** The folder that the id has, or would get now. */
    Path choose(String persistenceId) throws IOException {
        Path own = forReading(persistenceId);
        Path plain = parent.resolve(PersistenceIdFolder.name(persistenceId));
        return DurableFiles.exists(own) || DurableFiles.exists(plain) ? own : plain;
    }

    /** Only a listing shows the capitals of a name. It is not needed if the file system is seen to mind case. */
    private boolean existsExactly(String name) throws IOException {
        if (!DurableFiles.exists(parent.resolve(name))) {
            return false;
        }
        String otherCase = inOtherCase(name);
        if (otherCase.equals(name) || exactNames.contains(name) || !DurableFiles.exists(parent.resolve(otherCase))) {
            return true;
        }
        try (Stream<Path> entries = Files.list(parent)) {
            entries.forEach(entry -> exactNames.add(entry.getFileName().toString()));
        } catch (UncheckedIOException duringTheListing) {
            throw duringTheListing.getCause();
        }
        return exactNames.contains(name);
    }

    private static String inOtherCase(String name) {
        String upper = name.toUpperCase(Locale.ROOT);
        return upper.equals(name) ? name.toLowerCase(Locale.ROOT) : upper;
    }
}
