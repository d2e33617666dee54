package barnabas.tier;

import barnabas.log.LogView;
import barnabas.model.LeaderEpochs;
import barnabas.tier.SegmentComparison.Depth;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the remote segments above the local start with the leader's log, and carries out what {@link Adoption}
 * decides (rule U32). Upkeep uses it on one thread at a time, where it blocks. Any thread can ask for its findings.
 */
final class CopyCheck {
    /** So that a partition with many segments does not keep the others from the threads for upkeep. */
    private static final int SEGMENTS_PER_TURN = 16;

    /** A leader that was replaced finds the objects of its successor, which are no reason for an event. */
    private static final Duration STEPS_DOWN_WITHIN = Duration.ofSeconds(10);

    /** Why the leader has stopped. {@code cause} names the object. */
    record Stop(RemoteStatus.Conflict conflict, String cause) {}

    enum Result {
        /** The path has only copies of the log. */
        PASSED,
        /** Further segments have to be compared. */
        UNFINISHED,
        /** The leader must neither upload nor delete local segments. */
        STOPPED
    }

    private final TieredStorage shared;
    private final RemoteReader reader;
    private final ListingCache list;
    private final LeaderEpochs epochs;
    private final Generations generations;
    private final Runnable wake;
    private final SegmentComparison comparison;
    private final Adoption adoption;
    private volatile boolean hasFinished;
    private volatile @Nullable Stop stop;
    private long stoppedNanos;
    private boolean isStopReported;
    private long uncomparedFrom = Long.MAX_VALUE;

    /** @param wake runs when the first check has finished */
    CopyCheck(
            TieredStorage shared,
            RemoteReader reader,
            ListingCache list,
            LeaderEpochs epochs,
            Generations generations,
            Runnable wake) {
        this.shared = shared;
        this.reader = reader;
        this.list = list;
        this.epochs = epochs;
        this.generations = generations;
        this.wake = wake;
        this.comparison = new SegmentComparison(reader);
        this.adoption = new Adoption(epochs);
    }

    /** Whether the leader knows its remote end. */
    boolean hasFinished() {
        return hasFinished;
    }

    /** Null unless the result is {@link Result#STOPPED}. */
    @Nullable Stop stop() {
        return stop;
    }

    /** The first offset of the segments that wait for an open transaction. They may be of another history. */
    long uncomparedFrom() {
        return uncomparedFrom;
    }

    /** Compares the segments that the newest listing has added. */
    Result run(LogView log) throws IOException {
        ListingCache.Known listed = list.current();
        LogOffsets offsets = list.offsets().upTo(log.endOffset());
        // A segment is neither adopted nor an obstacle until its transactions have ended here too.
        Map<Boolean, List<RemoteSegment>> byWaiting = listed.candidates(offsets.localStart()).stream()
                .collect(Collectors.partitioningBy(each -> offsets.hasOpenTransactionBefore(each.end(), epochs)));
        List<RemoteSegment> candidates = byWaiting.getOrDefault(false, List.of());
        uncomparedFrom = byWaiting.getOrDefault(true, List.of()).stream()
                .mapToLong(RemoteSegment::baseOffset)
                .min()
                .orElse(Long.MAX_VALUE);
        List<RemoteSegment> unknown = adoption.toCompare(candidates, offsets);
        for (RemoteSegment segment : unknown.subList(0, Math.min(unknown.size(), SEGMENTS_PER_TURN))) {
            try {
                adoption.compared(segment, comparison.withLog(segment, log, Depth.SIZE_AND_LAST_BLOCK));
            } catch (RemoteDamageException damage) {
                prepareRepeatedUpload(segment, damage);
                return Result.UNFINISHED;
            }
        }
        if (unknown.size() > SEGMENTS_PER_TURN) {
            return Result.UNFINISHED;
        }
        Adoption.Mismatch obstacle = adoption.obstacle(candidates).orElse(null);
        if (obstacle != null && isOfThisEpochBeforeCompaction(obstacle) && generations.areSupported()) {
            generations.beginNext();
            return Result.UNFINISHED;
        }
        list.adopt(adoption.adopted(candidates));
        setObstacle(obstacle);
        if (!hasFinished) {
            hasFinished = true;
            wake.run();
        }
        return obstacle == null ? Result.PASSED : Result.STOPPED;
    }

    private boolean isOfThisEpochBeforeCompaction(Adoption.Mismatch obstacle) {
        return obstacle.difference() == Difference.COMPACTION
                && obstacle.segment().uploaderEpoch() == epochs.own();
    }

    private void setObstacle(Adoption.@Nullable Mismatch obstacle) {
        if (obstacle == null) {
            stop = null;
            isStopReported = false;
            return;
        }
        if (stop == null) {
            stoppedNanos = System.nanoTime();
        }
        boolean isOtherHistory = obstacle.difference().isOfTwoHistories();
        String cause = "nothing is uploaded and no local segment is deleted, because the object "
                + reader.keys().folder(reader.partition()) + obstacle.segment().name()
                + (isOtherHistory
                        ? " has records that this log lacks, as when a broker goes on from an older copy of its data"
                        : " was uploaded before the log was compacted");
        stop = new Stop(isOtherHistory ? RemoteStatus.Conflict.OTHER_HISTORY : RemoteStatus.Conflict.COMPACTION, cause);
        boolean mayBeUploadOfSuccessor = obstacle.segment().uploaderEpoch() > epochs.own()
                && System.nanoTime() - stoppedNanos < STEPS_DOWN_WITHIN.toNanos();
        if (!isStopReported && !mayBeUploadOfSuccessor) {
            isStopReported = true;
            shared.reportDamage(reader.partition(), new RemoteDamageException(cause));
        }
    }

    void uploaded(RemoteSegment segment) {
        adoption.uploaded(segment);
    }

    /** Whether the store has just shown that a segment of the path has the bytes of the local log (rule U8). */
    boolean confirm(RemoteSegment segment, LogView log) throws IOException {
        // The checksums of an upload were computed from this log, which only compaction can have changed since.
        Depth depth = adoption.isOwnUpload(segment) ? Depth.SIZE_AND_LAST_BLOCK : Depth.ALL_BLOCKS;
        try {
            Difference difference = comparison.withLog(segment, log, depth);
            if (difference != Difference.NONE) {
                adoption.compared(segment, difference);
            }
            return difference == Difference.NONE;
        } catch (RemoteDamageException damage) {
            prepareRepeatedUpload(segment, damage);
            return false;
        }
    }

    /** An object that the store no longer lists is not reported, because a later leader may have deleted it. */
    private void prepareRepeatedUpload(RemoteSegment unreadable, RemoteDamageException damage) throws IOException {
        if (list.load().aboveLocalStart().stream().anyMatch(each -> each.name().equals(unreadable.name()))) {
            shared.reportDamage(reader.partition(), damage);
            list.reject(unreadable);
            // Only a new listing leaves the rejected object out.
            list.load();
        }
    }
}
