package barnabas.server;

import barnabas.config.ConfigException;
import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.events.EventLog;
import barnabas.log.Flusher;
import barnabas.log.LogCleaner;
import barnabas.log.SegmentFiles;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.DirectoryMeta;
import barnabas.log.directory.KnownPeers;
import barnabas.log.directory.PartitionFolder;
import barnabas.log.directory.StateLog;
import barnabas.log.file.DataDirectoryException;
import barnabas.log.file.SpareSpace;
import barnabas.log.file.StorageException;
import barnabas.log.flush.FlushLog;
import barnabas.log.flush.FlushThreads;
import barnabas.model.PartitionId;
import barnabas.server.config.NodeConfig;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a broker, except for its partitions' logs. They are opened before the actors start, and closed after
 * these have ended.
 */
final class NodeStorage {
    private static final int FLUSH_THREADS = 4;
    private static final String EVENTS = "events";
    private static final Logger LOG = LoggerFactory.getLogger(NodeStorage.class);

    private final DataDirectory directory;
    private volatile StateLog stateLog;
    private final SegmentFiles segmentFiles;
    private final Flusher flusher = new Flusher(FLUSH_THREADS);
    private final FlushLog flushLog;
    private final LogCleaner cleaner;
    private final EventLog events;
    private final ExecutorService stateThread;
    private final AtomicBoolean closed = new AtomicBoolean();

    private NodeStorage(DataDirectory directory, StateLog stateLog, ExecutorService stateThread, NodeConfig config) {
        this.directory = directory;
        this.stateLog = stateLog;
        this.stateThread = stateThread;
        this.cleaner = new LogCleaner(config.log().cleaner().settings());
        this.events = EventLog.open(
                directory.root().resolve(EVENTS),
                config.brokerId().value(),
                config.eventsBytes(),
                InstantSource.system());
        this.segmentFiles =
                new SegmentFiles(SegmentFiles.OPEN_MAX, new SpareSpace(directory.root(), "partitions.spare"));
        this.flushLog = FlushLog.of(directory, stateLog, new FlushLogEvents(events, InstantSource.system()));
    }

    /** Opens the data directory. Throws a {@link ConfigException} if this broker cannot use it. */
    static NodeStorage open(NodeConfig config) {
        try {
            boolean foundsAlone = config.isAlone() && config.isFounder();
            return open(DataDirectory.open(config.dataDir(), config.brokerId(), Optional.empty()), config, foundsAlone);
        } catch (DataDirectoryException | StorageException | UncheckedIOException refused) {
            throw new ConfigException(String.valueOf(refused.getMessage()), refused);
        }
    }

    /**
     * Opens the data directory for a forced recovery (rule M9). A damaged {@code state.log} stays as it is until
     * {@link #replaceDirectoryId}.
     */
    static NodeStorage openToRecover(NodeConfig config) {
        try {
            DataDirectory directory = DataDirectory.open(config.dataDir(), config.brokerId(), Optional.empty());
            ExecutorService stateThread = FlushThreads.single("barnabas-state-log");
            return new NodeStorage(directory, StateLog.open(directory, stateThread), stateThread, config);
        } catch (DataDirectoryException | StorageException | UncheckedIOException refused) {
            throw new ConfigException(String.valueOf(refused.getMessage()), refused);
        }
    }

    /** Begins a new {@code state.log} with another directory id, see {@link DataDirectory#replaceDirectoryId}. */
    void replaceDirectoryId() {
        stateLog.close();
        directory.replaceDirectoryId(System.currentTimeMillis());
        replaceStateLog(StateLog.open(directory, stateThread));
    }

    /** Replaces {@code state.log}. The caller has closed the former one. */
    void replaceStateLog(StateLog other) {
        stateLog = other;
    }

    private static NodeStorage open(DataDirectory directory, NodeConfig config, boolean foundsAlone) {
        ExecutorService stateThread = FlushThreads.single("barnabas-state-log");
        try {
            if (foundsAlone) {
                assignClusterId(directory);
            }
            return new NodeStorage(directory, open(directory, stateThread), stateThread, config);
        } catch (RuntimeException refused) {
            stateThread.shutdown();
            directory.close();
            throw refused;
        }
    }

    /**
     * Rule L8: a damaged {@code state.log} is replaced only if there are other brokers, whose leaders can bring this
     * broker's replicas up to date again. If there are none, nothing votes until an operator has decided.
     */
    private static StateLog open(DataDirectory directory, ExecutorService stateThread) {
        StateLog found = StateLog.open(directory, stateThread);
        Optional<String> damage = found.damage();
        if (damage.isEmpty()) {
            return found;
        }
        if (!hasOthers(directory)) {
            LOG.error(
                    "data-dir={} has a damaged state.log ({}), and there is no other broker: its partitions stay"
                            + " offline until the file is restored, or `barnabas cluster recover` discards it",
                    directory.root(),
                    damage.get());
            return found;
        }
        found.close();
        Path aside = directory.replaceDirectoryId(System.currentTimeMillis());
        LOG.error(
                "data-dir={} had a damaged state.log ({}), which is now {}: its replicas neither vote nor lead until"
                        + " they have caught up with their leaders, as the new directory={}",
                directory.root(),
                damage.get(),
                aside.getFileName(),
                directory.meta().directoryId());
        return StateLog.open(directory, stateThread);
    }

    private static boolean hasOthers(DataDirectory directory) {
        DirectoryMeta meta = directory.meta();
        return meta.voters().stream().anyMatch(voter -> !voter.broker().equals(meta.brokerId()))
                || !new KnownPeers(directory).read().isEmpty();
    }

    /**
     * Gives a cluster of one broker its id, BEFORE the first record is written. So a crash in between can leave a
     * directory with an id and no records, but never one with records and no id.
     */
    private static void assignClusterId(DataDirectory directory) {
        DirectoryMeta meta = directory.meta();
        if (!meta.isFormed()) {
            directory.joinCluster(Uuid.randomUuid().toString(), List.of(meta.self()));
        }
    }

    /** Whether the directory belongs to a cluster (rule M2). */
    boolean isFormed() {
        return directory.meta().isFormed();
    }

    /** The id of the cluster to which the directory belongs. Throws if it belongs to none. */
    String clusterId() {
        return directory.meta().clusterId().orElseThrow(() -> new IllegalStateException("no cluster has been formed"));
    }

    /** The replica id of this broker: its number, and the id of the directory that stores its votes (rule M1). */
    ReplicaId self() {
        DirectoryMeta meta = directory.meta();
        return ReplicaId.of(meta.brokerId(), meta.directoryId());
    }

    /**
     * The voters with which the metadata log was created (rule M2). As soon as the log contains a change of the
     * membership, the log decides.
     */
    Membership founders() {
        return new Membership(directory.meta().founders().stream()
                .map(voter -> ReplicaId.of(voter.broker(), voter.directory()))
                .toList());
    }

    /** The last known addresses of the other brokers. */
    KnownPeers peers() {
        return new KnownPeers(directory);
    }

    /**
     * The topics on this disk, except the metadata log, which does not describe itself. None if this broker has no
     * metadata log of its own any more: what is missing in the cluster's metadata may then have been lost there, and an
     * operator decides (docs/operating/recover.md).
     */
    Set<Uuid> topics() {
        boolean hasMetadata = directory.partitions().stream()
                        .anyMatch(partition -> partition.topicId().equals(PartitionId.METADATA.topicId()))
                && !stateLog.state(PartitionId.METADATA.topicIdPartition()).damaged();
        return !hasMetadata
                ? Set.of()
                : directory.partitions().stream()
                        .map(PartitionFolder::topicId)
                        .filter(topic -> !topic.equals(PartitionId.METADATA.topicId()))
                        .collect(Collectors.toSet());
    }

    DataDirectory directory() {
        return directory;
    }

    StateLog stateLog() {
        return stateLog;
    }

    /** Never blocks. */
    StopTimes stopTimes() {
        return StopTimes.forReplicas(stateLog.partitions().size());
    }

    SegmentFiles segmentFiles() {
        return segmentFiles;
    }

    FlushLog flushLog() {
        return flushLog;
    }

    Flusher flusher() {
        return flusher;
    }

    EventLog events() {
        return events;
    }

    LogCleaner cleaner() {
        return cleaner;
    }

    /** Blocks until all pending writes are on disk. A second call does nothing. */
    void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        cleaner.close();
        flushLog.close();
        events.close();
        flusher.close();
        stateLog.close();
        stateThread.shutdown();
        directory.close();
    }
}
