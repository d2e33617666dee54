package barnabas.journal;

import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import akka.serialization.Serialization;
import barnabas.log.file.Crc;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * Stores snapshots as files {@code <folder of the persistence id>/<sequence number>-<timestamp>.snapshot}. Each file is
 * written and flushed completely BEFORE it gets its name. All methods block. Integers are big-endian.
 *
 * <pre>
 *   crc32c of all that follows (4) | version (1) | parts (1) | snapshot | metadata, if there are two parts
 *   part: serializer id (4) | length (4) | manifest | length (4) | bytes
 * </pre>
 */
final class SnapshotFiles {
    private static final byte VERSION = 1;
    private static final int FIXED = 4 + 1 + 1;
    private static final Pattern NAME = Pattern.compile("(\\d{1,19})-(\\d{1,19})\\.snapshot");

    private record Found(Path file, SnapshotMetadata metadata) {}

    private final Path dir;
    private final PersistenceIdFolders folders;
    private final Serialization serialization;

    SnapshotFiles(Path dir, Serialization serialization) {
        this.dir = dir;
        this.folders = new PersistenceIdFolders(dir);
        this.serialization = serialization;
    }

    /** Writes a snapshot, which replaces one with the same sequence number. Throws whatever the serializer throws. */
    void save(SnapshotMetadata metadata, Object snapshot) throws IOException {
        SerializedObject body = SerializedObject.of(serialization, snapshot).get();
        SerializedObject extra = metadata.metadata().isEmpty()
                ? null
                : SerializedObject.of(serialization, metadata.metadata().get()).get();
        Path folder = folders.forWriting(metadata.persistenceId());
        if (find(metadata.persistenceId(), any -> true).isEmpty()) {
            // An earlier attempt may have created the folder, and failed before it had flushed the folder's entry.
            DurableFiles.syncFolder(dir);
        }
        Path file = folder.resolve(metadata.sequenceNr() + "-" + metadata.timestamp() + ".snapshot");
        DurableFiles.replace(file, encode(body, extra));
        delete(
                metadata.persistenceId(),
                other -> other.sequenceNr() == metadata.sequenceNr() && other.timestamp() != metadata.timestamp());
    }

    /**
     * Reads the newest snapshot that the criteria allow. If it is damaged, this fails instead of returning an older
     * one, because the events before it may have been deleted.
     */
    Optional<SelectedSnapshot> load(String persistenceId, SnapshotSelectionCriteria criteria) throws IOException {
        Optional<Found> newest = find(persistenceId, criteria::matches).stream()
                .max(Comparator.comparingLong((Found found) -> found.metadata().sequenceNr())
                        .thenComparingLong(found -> found.metadata().timestamp()));
        return newest.isEmpty() ? Optional.empty() : Optional.of(read(newest.get()));
    }

    void delete(String persistenceId, Predicate<SnapshotMetadata> which) throws IOException {
        List<Found> toDelete = find(persistenceId, which);
        for (Found found : toDelete) {
            Files.deleteIfExists(found.file());
        }
        if (!toDelete.isEmpty()) {
            DurableFiles.syncFolder(folders.forReading(persistenceId));
        }
    }

    private List<Found> find(String persistenceId, Predicate<SnapshotMetadata> which) throws IOException {
        Path folder = folders.forReading(persistenceId);
        if (!DurableFiles.exists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.flatMap(file -> metadata(persistenceId, file).stream()
                            .filter(which)
                            .map(metadata -> new Found(file, metadata)))
                    .toList();
        }
    }

    private static Optional<SnapshotMetadata> metadata(String persistenceId, Path file) {
        Matcher matcher = NAME.matcher(file.getFileName().toString());
        return matcher.matches()
                ? Optional.of(new SnapshotMetadata(
                        persistenceId, Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2))))
                : Optional.empty();
    }

    private static ByteBuffer encode(SerializedObject body, @Nullable SerializedObject extra) {
        int size = FIXED + body.encodedSize() + (extra == null ? 0 : extra.encodedSize());
        ByteBuffer content = ByteBuffer.allocate(size);
        content.putInt(0).put(VERSION).put((byte) (extra == null ? 1 : 2));
        body.encode(content);
        if (extra != null) {
            extra.encode(content);
        }
        content.flip();
        return content.putInt(0, Crc.of(content, Integer.BYTES, content.limit()));
    }

    private SelectedSnapshot read(Found found) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(found.file()));
        if (content.limit() < FIXED || content.getInt() != Crc.of(content, Integer.BYTES, content.limit())) {
            throw new StorageException("snapshot=" + found.file() + " is damaged", null);
        }
        byte version = content.get();
        if (version != VERSION) {
            throw new StorageException("snapshot=" + found.file() + " has unknown version=" + version, null);
        }
        int parts = content.get();
        Object snapshot = SerializedObject.decode(content).read(serialization).get();
        SnapshotMetadata metadata = found.metadata();
        if (parts > 1) {
            Option<Object> extra = Option.apply(
                    SerializedObject.decode(content).read(serialization).get());
            metadata =
                    new SnapshotMetadata(metadata.persistenceId(), metadata.sequenceNr(), metadata.timestamp(), extra);
        }
        return SelectedSnapshot.create(metadata, snapshot);
    }
}
