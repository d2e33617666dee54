package barnabas.tier;

import barnabas.log.ClosedSegment;
import barnabas.log.LogView;
import barnabas.model.BrokerId;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The remote side of a partition, for one leadership. Nothing fences it when that ends: it uploads only committed
 * batches, under names of its own, and deletes only what no later leader relies on (rules U16, U34).
 *
 * <p>No method blocks. The replica's actor asks for one piece of upkeep at a time.
 */
public final class RemotePartition {
    /** In place of the offset of the next upload: the leader has to compare further segments with its log. */
    public static final long UNKNOWN = -1;

    /** In place of the offset of the next upload: the store has a segment that contradicts the log (rule U32). */
    public static final long NO_UPLOAD = Long.MAX_VALUE;

    private final TieredStorage shared;
    private final PartitionId id;
    private final LeaderEpochs epochs;
    private final ListingCache list;
    private final Generations generations;
    private final CopyCheck copyCheck;
    private final SegmentUploader uploader;
    private final SegmentDeleter deleter;
    private final MarkerSegments markerSegments;
    private final CachedReads reads;
    private final KnownDamage damage;
    private volatile boolean ended;

    RemotePartition(TieredStorage shared, PartitionId id, LeaderEpochs epochs, LogOffsets offsets, Runnable wake) {
        this.shared = shared;
        this.id = id;
        this.epochs = epochs;
        RemoteReader reader = new RemoteReader(shared.storeOf(id.topic()), shared.keys(), id);
        this.list = new ListingCache(reader, epochs, offsets);
        this.generations = new Generations(reader, list, epochs, shared::hasGenerations);
        this.copyCheck = new CopyCheck(shared, reader, list, epochs, generations, wake);
        this.deleter = new SegmentDeleter(reader, epochs.own());
        this.uploader = new SegmentUploader(shared, reader, list, copyCheck, epochs, deleter);
        this.markerSegments = new MarkerSegments(reader, shared.upkeep());
        this.damage = new KnownDamage(reader, list, copyCheck);
        this.reads = new CachedReads(shared, reader, list, damage, wake);
    }

    public int leaderEpoch() {
        return epochs.own();
    }

    public CachedReads reads() {
        return reads;
    }

    /** The epoch of the batch at an offset that is not below the local start. */
    public int epochOf(long offset) {
        return epochs.at(offset + 1).epoch();
    }

    /** The segments up to the remote end. It is known when the leader has compared them with its log. */
    public RemoteLog uploaded() throws NotLoadedException {
        if (!copyCheck.hasFinished()) {
            throw new NotLoadedException();
        }
        return reads.log();
    }

    /** The leader's log has moved. */
    public void follow(LogOffsets offsets) {
        list.follow(offsets);
    }

    /** Loads nothing. Only a partition that {@code copies} can lag. */
    public RemoteStatus status(LogView log, boolean copies) {
        RemoteLog listed = list.known();
        LogOffsets offsets = list.offsets();
        RemoteLog remote = listed == null ? new RemoteLog(List.of()) : listed.from(offsets.logStart());
        long end = remote.nextUpload(Math.max(offsets.localStart(), log.startOffset()));
        List<ClosedSegment> waiting = copies ? ClosedSegment.allFrom(log, end) : List.of();
        return new RemoteStatus(
                offsets.logStart(),
                offsets.localStart(),
                copyCheck.hasFinished() ? (Long) end : null,
                remote.sizeBytes(),
                waiting.size(),
                waiting.stream().mapToLong(ClosedSegment::sizeBytes).sum(),
                damage.first(),
                damage.conflict(),
                reads.longestWait());
    }

    /** Lists the store if that is due, for a partition that uploads nothing. Completes as {@link #upload} does. */
    public CompletionStage<Long> list(LogView log) {
        return run(() -> {
            damage.recheck();
            return copyCheck.run(log) == CopyCheck.Result.UNFINISHED
                    ? UNKNOWN
                    : list.current().log().nextUpload(list.offsets().localStart());
        });
    }

    /**
     * Uploads the next segment if one is due. Completes with the offset at which the next upload begins, with {@link
     * #UNKNOWN}, or with {@link #NO_UPLOAD}.
     */
    public CompletionStage<Long> upload(LogView log, long lastStableOffset) {
        return run(() -> {
            long next = uploader.upload(log, lastStableOffset);
            damage.recheck();
            return next;
        });
    }

    /** Completes with the offset below which the brokers may delete their segments, {@code due} at most (rule U8). */
    public CompletionStage<Long> confirmBelow(LogView log, long due, Set<BrokerId> replicas) {
        return run(() -> uploader.confirmBelow(log, due, replicas));
    }

    /** Deletes the objects below a log start that a majority has recorded (rule U16). Completes with that offset. */
    public CompletionStage<Long> deleteBelow(long recordedLogStart) {
        return run(() -> deleter.deleteSomeBelow(recordedLogStart))
                .thenCompose(hasMore ->
                        hasMore ? deleteBelow(recordedLogStart) : CompletableFuture.completedStage(recordedLogStart));
    }

    /** See {@link RemoteLog#startDue}. */
    public long startDue(RemoteLog.Retention kept, LogOffsets offsets, long localBytes, long localDue)
            throws NotLoadedException {
        RemoteLog log = reads.log();
        return log.startDue(
                kept, offsets, localBytes, localDue, segment -> markerSegments.isKnownToHaveOnlyMarkers(segment, log));
    }

    /** How long the partition waits after its upkeep has failed. */
    public Duration upkeepPause() {
        return Collections.max(List.of(shared.upkeepPause(), uploader.pauseAfterFailure()));
    }

    /**
     * Begins a new generation if the store has copies of local records, and if the controller confirms that tiering is
     * switched off (rule U34). Completes with that generation, or with none.
     */
    public CompletionStage<OptionalInt> beginGeneration() {
        return run(generations::hasCopies)
                .thenCompose(hasCopies ->
                        hasCopies ? shared.confirmSwitchedOff(id.topicId()) : CompletableFuture.completedStage(false))
                .thenCompose(isDue -> isDue
                        ? run(() -> OptionalInt.of(generations.beginNext()))
                        : CompletableFuture.completedStage(OptionalInt.empty()));
    }

    /**
     * The leader must have had its lease AFTER this generation began, and no records that are only in the store.
     * Completes with the number of deleted segments.
     */
    public CompletionStage<Integer> deleteCopiesBefore(int generation, LogView log) {
        return run(() -> generations.deleteCopiesBefore(generation, log));
    }

    private <T> CompletionStage<T> run(Callable<T> work) {
        return shared.upkeep().call(() -> {
            if (ended) {
                throw new CancellationException("the leadership has ended");
            }
            return work.call();
        });
    }

    /** Upkeep that has not begun is given up. */
    public void end() {
        ended = true;
    }
}
