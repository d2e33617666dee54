package barnabas.server;

import barnabas.broker.InitialVoters;
import barnabas.config.BrokerConfigLayers;
import barnabas.config.ConfigException;
import barnabas.config.TopicConfigs;
import barnabas.consensus.ReplicaId;
import barnabas.controller.MetadataCodec;
import barnabas.log.ForcedMembership;
import barnabas.log.LogOptions;
import barnabas.log.LogStart;
import barnabas.log.LogView;
import barnabas.log.PartitionLog;
import barnabas.log.ReadResult;
import barnabas.log.SegmentFiles;
import barnabas.log.directory.DataDirectory;
import barnabas.log.directory.PartitionFolder;
import barnabas.log.directory.ReplicaRecord;
import barnabas.log.directory.ReplicaRecord.Vote;
import barnabas.log.file.DurableFiles;
import barnabas.log.file.StorageException;
import barnabas.metadata.ImageReplay;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.model.TopicIdPartition;
import barnabas.records.ControlBatches;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.server.config.NodeConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/**
 * Recovers partitions that have lost their majority for ever, from the replicas in one broker's data directory (rule
 * M9). The broker must be stopped.
 *
 * <p>At the end of its log, each of these partitions gets a membership that consists of this replica alone, in a new
 * epoch. This commits everything in the log. Records that only the lost replicas had are lost. Afterwards the broker
 * leads these partitions alone, and adds other replicas as the metadata say (rule M4).
 *
 * <p>Blocks. A partition is not changed if several of its voters are a majority without the lost brokers, or if another surviving broker
 * could recover it.
 */
public final class Recovery implements AutoCloseable {
    /** What happens to a partition. */
    public enum Verdict {
        /**
         * Its majority is lost, and this is the only replica left. Or it has no other voter, and this replica may be an
         * older copy.
         */
        RECOVER,
        /**
         * Its leader has contradicted committed records (rule A1). This replica's log is moved aside, and the leader's
         * is copied.
         */
        REPLACE,
        /** It can elect a leader without the lost brokers. */
        ALIVE,
        /** Other replicas are left as well. The operator must choose the best one. */
        CHOOSE,
        /** This replica's log is damaged, or cannot be read. */
        UNREADABLE,
        /** This replica is not a voter of the partition, or the topic is deleted. */
        STRANGER
    }

    /**
     * One partition.
     *
     * @param voters the brokers in the newest membership that this replica's log contains
     * @param end the end of this replica's log
     */
    public record PartitionPlan(
            PartitionId partition, Verdict verdict, List<BrokerId> voters, Position end, String reason) {
        public PartitionPlan {
            voters = List.copyOf(voters);
        }

        /** Whether {@link Recovery#apply} changes this partition. */
        public boolean needsChange() {
            return verdict == Verdict.RECOVER || verdict == Verdict.REPLACE;
        }
    }

    private static final LogOptions OPTIONS =
            new LogOptions(Integer.MAX_VALUE, Duration.ofDays(36_500).toMillis(), -1, -1, 4096);

    private static final String HISTORY_FILE = "recovered";

    private final Set<BrokerId> lost;
    private final SegmentFiles files = new SegmentFiles(64);
    private final List<PartitionPlan> plans = new ArrayList<>();

    /** The partitions that a mirror has created. Their epochs are above those of all others (rule Y1). */
    private final Set<PartitionId> createdByMirrors = new HashSet<>();

    /** Those among them whose logs have no promotion batch. */
    private final Set<PartitionId> unpromoted = new HashSet<>();

    private final NodeConfig config;
    private final NodeStorage storage;
    private final RecoveryStore store;
    /**
     * If {@code state.log} is damaged, this is an id that no partition knows, because the votes of this directory are
     * lost.
     */
    private ReplicaId self;

    private Recovery(NodeConfig config, NodeStorage storage, Set<BrokerId> lost) {
        this.config = config;
        this.storage = storage;
        this.store = new RecoveryStore(config.tiering().store(), storage::clusterId);
        this.lost = Set.copyOf(lost);
        this.self = storage.stateLog().damage().isEmpty()
                ? storage.self()
                : ReplicaId.of(storage.self().broker(), Uuid.randomUuid());
    }

    /**
     * Examines all partitions in the directory. It changes nothing, except that it replays the flush log and cuts off
     * the torn end of a log, as a broker does when it starts.
     *
     * @param lost brokers that never come back with their data
     * @throws ConfigException if the directory cannot be used, because the broker is running or the directory belongs
     *     to another one
     */
    public static Recovery open(NodeConfig config, Set<BrokerId> lost) {
        if (lost.contains(config.brokerId())) {
            throw new ConfigException(
                    "broker " + config.brokerId() + " cannot be among the lost brokers: this is its data-dir");
        }
        if (!Files.exists(config.dataDir())) {
            throw new ConfigException("data-dir=" + config.dataDir()
                    + " does not exist: set barnabas.data-dir or BARNABAS_DATA_DIR as the broker has it");
        }
        Recovery recovery = new Recovery(config, NodeStorage.openToRecover(config), lost);
        try {
            recovery.examine();
            return recovery;
        } catch (RuntimeException failed) {
            recovery.close();
            throw failed;
        }
    }

    /**
     * The metadata log, then the partitions of the metadata by topic name, then folders that belong to none of these.
     */
    public List<PartitionPlan> plans() {
        return List.copyOf(plans);
    }

    /** What the store has of the partitions that are to be recovered. */
    public RecoveryStore store() {
        return store;
    }

    /** The user who has to run a recovery, because even {@link #open} writes. Empty for the user of this process. */
    public static Optional<String> otherOwner(NodeConfig config) {
        return DataOwner.otherOwner(config.dataDir());
    }

    private DataDirectory directory() {
        return storage.directory();
    }

    private void examine() {
        MetadataImage image;
        try (PartitionLog log = openLog(PartitionId.METADATA)) {
            image = replayImage(log.view());
            plans.add(planFor(
                    PartitionId.METADATA,
                    log,
                    votersInLog(log).orElse(storage.founders().voters()),
                    !state(PartitionId.METADATA).damaged()));
        } catch (IOException damaged) {
            throw new ConfigException(
                    "the metadata log cannot be read, and recovery is impossible without it: " + damaged.getMessage(),
                    damaged);
        }
        Set<TopicIdPartition> known = new HashSet<>(Set.of(PartitionId.METADATA.topicIdPartition()));
        image.topics().values().stream()
                .sorted(Comparator.comparing(TopicImage::name))
                .forEach(topic -> topic.partitions().stream()
                        .filter(places -> places.replicas().contains(self.broker()))
                        .map(places -> new PartitionId(topic.name(), places.partition(), topic.id()))
                        .forEach(id -> {
                            known.add(id.topicIdPartition());
                            plans.add(planFor(id, topic, image));
                        }));
        List<PartitionFolder> unknown = directory().partitions().stream()
                .filter(folder -> !known.contains(folder.key()))
                .toList();
        if (plans.getFirst().verdict() == Verdict.RECOVER) {
            requireWholeMetadataFor(unknown);
        }
        unknown.stream()
                .map(folder -> new PartitionId(folder.topic(), folder.partition(), folder.topicId()))
                .forEach(id -> plans.add(new PartitionPlan(
                        id,
                        Verdict.STRANGER,
                        List.of(),
                        Position.START,
                        "it is deleted, or its replicas are on other brokers")));
    }

    /** The next start would take these partitions for deleted (rule M4), although this may be their last copy. */
    private void requireWholeMetadataFor(List<PartitionFolder> unknown) {
        if (state(PartitionId.METADATA).damaged() && !unknown.isEmpty()) {
            throw new ConfigException("the metadata log is not copied completely, and lacks " + unknown.size()
                    + " partitions of this data-dir, which the broker would delete. Recover another broker if you can."
                    + " Otherwise move these folders out of "
                    + directory().folder(unknown.getFirst()).getParent()
                    + ", and run the command again: "
                    + unknown.stream().map(PartitionFolder::name).sorted().collect(Collectors.joining(" ")));
        }
    }

    /** Without a folder, the log is empty. The partition needs a leader all the same. */
    private PartitionPlan planFor(PartitionId id, TopicImage topic, MetadataImage image) {
        try (PartitionLog log = openLog(id)) {
            Optional<List<ReplicaId>> inLog = votersInLog(log);
            PartitionPlan plan = state(id).damaged()
                    ? planFor(
                            id,
                            log,
                            replicasOf(topic, id),
                            !topic.partitions().get(id.partition()).isMoving())
                    : planFor(id, log, inLog.orElse(InitialVoters.listFor(image, id, self)), true);
            if (plan.verdict() != Verdict.RECOVER) {
                return plan;
            }
            BrokerConfigLayers defaults = image.configLayers(self.broker(), BrokerKeys.of(config));
            store.compare(id, log.view(), TopicConfigs.settings(topic.configs(), defaults));
            if (InitialVoters.era(image, id, self).isPresent()) {
                createdByMirrors.add(id);
                if (inLog.isEmpty()) {
                    unpromoted.add(id);
                    String reason = plan.reason() + "; it is promoted, so its mirror copies no more records into it";
                    return new PartitionPlan(id, plan.verdict(), plan.voters(), plan.end(), reason);
                }
            }
            return plan;
        } catch (IOException damaged) {
            return new PartitionPlan(
                    id, Verdict.UNREADABLE, List.of(), Position.START, String.valueOf(damaged.getMessage()));
        }
    }

    /** Stands in for the voters of a log that is not copied completely, which may be those of long ago (rules L8, M7). */
    private List<ReplicaId> replicasOf(TopicImage topic, PartitionId id) {
        return topic.partitions().get(id.partition()).replicas().stream()
                .map(broker -> broker.equals(self.broker()) ? self : ReplicaId.of(broker, Uuid.ZERO_UUID))
                .toList();
    }

    private PartitionPlan planFor(PartitionId id, PartitionLog log, List<ReplicaId> voters, boolean areCertain) {
        return new Survivors(self, lost).plan(id, log.position(), state(id), voters, areCertain);
    }

    private ReplicaRecord state(PartitionId id) {
        return storage.stateLog().state(id.topicIdPartition());
    }

    private PartitionLog openLog(PartitionId id) throws IOException {
        ReplicaRecord state = state(id);
        return PartitionLog.open(
                directory().folder(PartitionFolder.of(id)),
                OPTIONS,
                new LogStart(state.starts(), state.flushedOffset()),
                files,
                InstantSource.system(),
                storage.flushLog());
    }

    /** The newest membership in the log, or else that at the log's start (rule L3). Empty if the log names none. */
    private static Optional<List<ReplicaId>> votersInLog(PartitionLog log) throws IOException {
        LogView view = log.view();
        List<ReplicaId> voters = log.origin().voters().stream()
                .map(voter -> ReplicaId.of(voter.broker(), voter.directoryId()))
                .toList();
        List<Long> controls = new ArrayList<>();
        view.forEachHeader(view.startOffset(), header -> {
            if (header.isControl()) {
                controls.add(header.baseOffset());
            }
            return true;
        });
        for (long offset : controls) {
            ByteBuffer batch = batch(view, offset);
            if (ControlBatches.kind(batch) == ControlBatches.Kind.VOTERS) {
                voters = ControlBatches.readVoters(batch).stream()
                        .map(voter -> ReplicaId.of(new BrokerId(voter.brokerId()), voter.directoryId()))
                        .toList();
            }
        }
        return voters.isEmpty() ? Optional.empty() : Optional.of(voters);
    }

    private static ByteBuffer batch(LogView view, long offset) throws IOException {
        if (view.read(offset, 1, Long.MAX_VALUE, true) instanceof ReadResult.Batches read) {
            return read.bytes();
        }
        throw new IOException("no batch at offset=" + offset);
    }

    /** Reads the metadata up to the log's end, because the recovery commits everything in this log. */
    private static MetadataImage replayImage(LogView view) throws IOException {
        ImageReplay replay = new ImageReplay();
        if (view.startOffset() > 0) {
            replay.markGap();
        }
        long offset = view.startOffset();
        while (offset < view.endOffset()
                && view.read(offset, 1 << 20, Long.MAX_VALUE, true) instanceof ReadResult.Batches read) {
            offset = RecordBatches.forEachRecord(read.bytes(), offset, record -> replay(replay, record));
        }
        return replay.image();
    }

    private static void replay(ImageReplay replay, LogRecord record) {
        ByteBuffer value = record.value();
        if (value != null) {
            replay.replay(MetadataCodec.decode(value), record.key() != null, value.remaining());
        }
    }

    /**
     * Carries out what {@link #plans} says. The result is on disk when this returns. A second run only raises the
     * epochs again.
     *
     * @throws ConfigException if a partition has no epoch left. Nothing is changed then
     */
    public void apply() {
        List<PartitionPlan> wanted =
                plans.stream().filter(PartitionPlan::needsChange).toList();
        for (PartitionPlan plan : wanted) {
            int endOfEra = createdByMirrors.contains(plan.partition()) ? Eras.END_OF_PROMOTED : Eras.FIRST_MIRRORED;
            if (plan.verdict() == Verdict.RECOVER && nextEpoch(plan) >= endOfEra) {
                throw new ConfigException("partition " + plan.partition() + " would need the epoch " + nextEpoch(plan)
                        + " to get above those of its log and of the store, but epochs end at "
                        + endOfEra);
            }
        }
        try {
            recordRecovery(wanted);
            if (storage.stateLog().damage().isPresent()) {
                storage.replaceDirectoryId();
                self = storage.self();
            }
            for (PartitionPlan plan : wanted) {
                if (plan.verdict() == Verdict.REPLACE) {
                    replace(plan.partition());
                } else {
                    recover(plan.partition(), (int) nextEpoch(plan));
                }
            }
        } catch (IOException e) {
            throw new StorageException("data-dir=" + directory().root() + " cannot be recovered: " + e, e);
        }
    }

    /**
     * Treats the log like a damaged one. The files are moved aside at the next start, and the replica counts again when
     * it holds everything that its leader has.
     */
    private void replace(PartitionId id) {
        storage.stateLog()
                .update(id.topicIdPartition(), ReplicaRecord::asDamaged)
                .thenCompose(recorded ->
                        directory().setAside(PartitionFolder.of(id), false, System.currentTimeMillis(), Runnable::run))
                .toCompletableFuture()
                .join();
    }

    /** Rule U4. The store has the epochs of earlier recoveries from the same copy. */
    private long nextEpoch(PartitionPlan plan) {
        int term = state(plan.partition()).term();
        int highest = Math.max(Math.max(term, plan.end().epoch()), store.highestEpoch(plan.partition()));
        int lowest = createdByMirrors.contains(plan.partition()) ? Eras.FIRST_PROMOTED : Position.NO_EPOCH;
        return (long) Math.max(lowest, highest) + Position.EPOCHS_PER_RECOVERY;
    }

    private void recover(PartitionId id, int epoch) throws IOException {
        try (PartitionLog log = openLog(id)) {
            // The vote comes first. Even if this is interrupted, the replica votes for no other broker in that epoch.
            Vote vote = new Vote(self.broker(), self.directoryId());
            storage.stateLog()
                    .update(
                            id.topicIdPartition(),
                            state -> state.withVote(epoch, vote).committedAtMost(log.endOffset()))
                    .toCompletableFuture()
                    .join();
            if (unpromoted.contains(id)) {
                ForcedMembership.promote(log, epoch, List.of(vote), System.currentTimeMillis());
            } else {
                ForcedMembership.append(log, epoch, List.of(vote), System.currentTimeMillis());
            }
            // A damaged log counts only AFTER it names its new voters (rule M7).
            long end = log.endOffset();
            storage.stateLog()
                    .update(
                            id.topicIdPartition(),
                            state -> state.withFlushed(end).sound(state.bootId()))
                    .toCompletableFuture()
                    .join();
        }
    }

    /** Rule M9: a file in the data directory keeps a list of all forced recoveries. */
    private void recordRecovery(List<PartitionPlan> wanted) throws IOException {
        StringBuilder event = new StringBuilder();
        event.append(InstantSource.system().instant())
                .append(" recovered without brokers ")
                .append(lost.stream().map(BrokerId::toString).sorted().collect(Collectors.joining(",")))
                .append('\n');
        for (PartitionPlan plan : wanted) {
            event.append("  ")
                    .append(plan.partition())
                    .append(plan.verdict() == Verdict.REPLACE ? " set aside" : "")
                    .append(" at ")
                    .append(plan.end().endOffset())
                    .append(" epoch ")
                    .append(plan.end().epoch())
                    .append('\n');
        }
        Path file = directory().root().resolve(HISTORY_FILE);
        Files.writeString(file, event, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
        DurableFiles.syncFolder(directory().root());
    }

    @Override
    public void close() {
        store.close();
        storage.close();
    }
}
