package barnabas.log.directory;

import barnabas.log.file.DamageFile;
import barnabas.log.file.DataDirectoryException;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.FolderLock;
import barnabas.log.file.GradualDeletion;
import barnabas.log.file.StorageException;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * A broker's data directory. While it is open, nobody else can open it, neither another process nor another part of
 * this one.
 *
 * <pre>
 *   data-dir/lock         locked while the broker runs; empty
 *   data-dir/meta         who owns this directory: see {@link DirectoryMeta}
 *   data-dir/peers        the last known addresses of the other brokers: see {@link KnownPeers}
 *   data-dir/state.log    epochs, votes, log starts: see {@link StateLog}
 *   data-dir/flush-0.log  with flush-1.log, copies of the unflushed ends of the logs: see {@code FlushLog}
 *   data-dir/events/      what happened on this broker, as lines of JSON; nothing depends on it
 *   data-dir/partitions/  one folder for each replica: see {@link PartitionFolder}
 *   data-dir/barnabas.jsa classes for the next start, and barnabas.jsa.for: see {@code bin/archive-classes}
 * </pre>
 *
 * {@link #open} and {@link #close} block on the disk. All other methods are thread-safe.
 */
public final class DataDirectory implements AutoCloseable {
    public static final String PARTITIONS = "partitions";
    private static final String DELETED = ".deleted";

    private final Path root;
    private final FolderLock lock;
    private final GradualDeletion deletion = new GradualDeletion();
    private volatile DirectoryMeta meta;

    private DataDirectory(FolderLock lock, DirectoryMeta meta) {
        this.root = lock.folder();
        this.lock = lock;
        this.meta = meta;
    }

    /**
     * Opens a broker's data directory, or creates it. Completes the deletion of partitions that an earlier run has
     * begun.
     *
     * @param clusterId empty if the broker does not know its cluster's id yet: see {@link #joinCluster}
     * @throws DataDirectoryException if the directory is in use, belongs to another broker or cluster, has a newer
     *     format, or is damaged
     * @throws StorageException if the disk fails
     */
    public static DataDirectory open(Path dataDir, BrokerId brokerId, Optional<String> clusterId) {
        try {
            requireOurs(dataDir, unlessUnused(dataDir, DirectoryMeta.read(dataDir)), brokerId, clusterId);
            FolderLock lock = FolderLock.acquire(dataDir);
            try {
                return openLocked(lock, brokerId, clusterId);
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw new StorageException("data-dir=" + dataDir + " cannot be opened: " + e, e);
        }
    }

    private static DataDirectory openLocked(FolderLock lock, BrokerId brokerId, Optional<String> clusterId)
            throws IOException {
        Path root = lock.folder();
        Optional<DirectoryMeta> found = DirectoryMeta.read(root);
        requireOurs(root, unlessUnused(root, found), brokerId, clusterId);
        boolean isOurs = found.isPresent() && found.get().brokerId().equals(brokerId);
        DirectoryMeta meta = isOurs ? found.get() : create(root, brokerId, clusterId);
        if (!DurableFiles.exists(root.resolve(PARTITIONS))) {
            throw new DataDirectoryException("data-dir=" + root + " has lost its folder '" + PARTITIONS
                    + "' with all records: restore it, or mount its disk. To go on without them, set another, empty data-dir:"
                    + " the other brokers of the cluster fill it again");
        }
        DataDirectory directory = new DataDirectory(lock, meta);
        directory.removeLeftovers();
        clusterId.ifPresent(id -> directory.joinCluster(id, meta.voters()));
        return directory;
    }

    /**
     * The file meta is written last. Once it exists, everything else was there, so whatever is missing then has been
     * lost.
     */
    private static DirectoryMeta create(Path root, BrokerId brokerId, Optional<String> clusterId) throws IOException {
        Path partitions = root.resolve(PARTITIONS);
        if (DurableFiles.exists(partitions) && !names(partitions).isEmpty()) {
            throw new DataDirectoryException("data-dir=" + root + " holds partitions but no file meta: restore it");
        }
        DurableFiles.createFolders(partitions);
        StateFile.create(root);
        DirectoryMeta meta = new DirectoryMeta(FeatureLevel.FIRST, clusterId, brokerId, Uuid.randomUuid(), List.of());
        meta.write(root);
        return meta;
    }

    /**
     * The file meta, if it binds the directory to its broker. It does not if that broker never got into a cluster, for
     * example because its id was taken (rule F6).
     */
    private static Optional<DirectoryMeta> unlessUnused(Path root, Optional<DirectoryMeta> found) throws IOException {
        Path partitions = root.resolve(PARTITIONS);
        boolean isUnused = found.isPresent()
                && !found.get().isFormed()
                && DurableFiles.exists(partitions)
                && names(partitions).isEmpty();
        return isUnused ? Optional.empty() : found;
    }

    private static void requireOurs(
            Path root, Optional<DirectoryMeta> found, BrokerId brokerId, Optional<String> clusterId) {
        if (found.isEmpty()) {
            return;
        }
        DirectoryMeta meta = found.get();
        if (!meta.brokerId().equals(brokerId)) {
            throw new DataDirectoryException("data-dir=" + root + " belongs to broker " + meta.brokerId()
                    + ", not to broker " + brokerId + ": correct broker-id or data-dir");
        }
        if (clusterId.isPresent()
                && meta.clusterId().isPresent()
                && !meta.clusterId().equals(clusterId)) {
            throw new DataDirectoryException("data-dir=" + root + " belongs to cluster "
                    + meta.clusterId().get() + ", not to cluster " + clusterId.get()
                    + ": give this broker a data-dir of its own");
        }
    }

    /**
     * Replaces a damaged {@code state.log} with an empty one, and gives the directory a new id. The votes and epochs of
     * its replicas are no longer known. So they count as new replicas (rules L8, M1), and their leaders add them again.
     * The replicas keep their logs. The damaged file stays under another name. Blocks. Call this BEFORE
     * {@link StateLog#open}, while no log is open.
     *
     * @return the new path of the damaged file
     */
    public synchronized Path replaceDirectoryId(long nowMs) {
        DirectoryMeta replaced = meta.withNewDirectoryId();
        try {
            // The new id comes first: with the old id and an empty file, the broker would have forgotten its votes.
            replaced.write(root);
            meta = replaced;
            return StateFile.setAside(root, nowMs);
        } catch (IOException e) {
            throw new StorageException("data-dir=" + root + " cannot replace its damaged state.log: " + e, e);
        }
    }

    public Path root() {
        return root;
    }

    public DirectoryMeta meta() {
        return meta;
    }

    /**
     * Records the cluster that has been formed, and its first voters (rule M2). Does nothing if the directory belongs
     * to this cluster already, and throws if it belongs to another one. Blocks.
     */
    public synchronized void joinCluster(String clusterId, List<DirectoryMeta.Voter> voters) {
        requireOurs(root, Optional.of(meta), meta.brokerId(), Optional.of(clusterId));
        if (meta.clusterId().isPresent()) {
            return;
        }
        store(meta.inCluster(clusterId, voters), "cluster=" + clusterId);
    }

    /**
     * Records that this directory is written under a feature level from now on. Call this BEFORE anything is written
     * under that level: a version that does not support the level then refuses the directory. A lower level than the
     * recorded one changes nothing. Blocks.
     */
    public synchronized void raiseFormat(int featureLevel) {
        if (featureLevel > meta.formatVersion()) {
            store(meta.inFormat(featureLevel), "format=" + featureLevel);
        }
    }

    private void store(DirectoryMeta changed, String change) {
        try {
            changed.write(root);
        } catch (IOException e) {
            throw new StorageException("data-dir=" + root + " cannot record " + change + ": " + e, e);
        }
        meta = changed;
    }

    /** The folder of a partition, whether it exists or not. */
    public Path folder(PartitionFolder partition) {
        return root.resolve(PARTITIONS).resolve(partition.name());
    }

    /** The partitions that have a folder here, in no particular order. Blocks. */
    public List<PartitionFolder> partitions() {
        try {
            return names(root.resolve(PARTITIONS)).stream()
                    .flatMap(name -> PartitionFolder.parse(name).stream())
                    .toList();
        } catch (IOException e) {
            throw new StorageException("data-dir=" + root + " cannot be listed: " + e, e);
        }
    }

    /**
     * Marks the files of a partition as void, after its log was closed. The next opening sets them aside and begins
     * with an empty log (rule L8). Record the damage in {@link StateLog} BEFORE. If the log is damaged again during its
     * repair, and files were set aside before, the new ones are deleted instead.
     *
     * @param repairing whether the replica was being repaired already
     * @param blocking executor for the work on the disk
     * @return completes when the mark is on disk. Fails with {@link StorageException} if the disk fails
     */
    public CompletionStage<Void> setAside(PartitionFolder partition, boolean repairing, long nowMs, Executor blocking) {
        return CompletableFuture.runAsync(
                () -> {
                    Path folder = folder(partition);
                    try {
                        DamageFile.write(folder, !repairing || !DamageFile.keptAnything(folder), nowMs);
                    } catch (IOException e) {
                        throw new StorageException("folder=" + folder + " cannot be marked as damaged: " + e, e);
                    }
                },
                blocking);
    }

    /**
     * Deletes a partition, after its log was closed. The folder is renamed before its files are deleted, so that a
     * crash cannot leave half of a log under its name.
     *
     * @param blocking executor for the work on the disk
     * @return completes when the files are gone. Fails with {@link StorageException} if the disk fails
     */
    public CompletionStage<Void> delete(PartitionFolder partition, Executor blocking) {
        Path folder = folder(partition);
        Path doomed = folder.resolveSibling(partition.name() + DELETED);
        return CompletableFuture.supplyAsync(
                        () -> {
                            renameForDeletion(folder, doomed);
                            return deletion.shrinkFiles(doomed, blocking);
                        },
                        blocking)
                .thenCompose(shrinking -> shrinking)
                .thenRunAsync(() -> deleteTree(doomed), blocking);
    }

    private static void renameForDeletion(Path folder, Path doomed) {
        try {
            if (DurableFiles.exists(folder)) {
                DurableFiles.deleteTree(doomed);
                DurableFiles.rename(folder, doomed);
            }
        } catch (IOException e) {
            throw cannotDelete(folder, e);
        }
    }

    private static void deleteTree(Path folder) {
        try {
            DurableFiles.deleteTree(folder);
        } catch (IOException e) {
            throw cannotDelete(folder, e);
        }
    }

    private static StorageException cannotDelete(Path folder, IOException cause) {
        return new StorageException("folder=" + folder + " cannot be deleted: " + cause, cause);
    }

    /** Releases the directory. Close its logs BEFORE. */
    @Override
    public void close() {
        lock.close();
    }

    private void removeLeftovers() throws IOException {
        Path partitions = root.resolve(PARTITIONS);
        for (String name : names(partitions)) {
            if (name.endsWith(DELETED)) {
                DurableFiles.deleteTree(partitions.resolve(name));
            }
        }
    }

    private static List<String> names(Path folder) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            entries.forEach(entry -> names.add(entry.getFileName().toString()));
        }
        return names;
    }
}
