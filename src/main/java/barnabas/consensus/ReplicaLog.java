package barnabas.consensus;

import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The state of a replica's log, which the driver writes: how far it is written, flushed and committed, which epochs and
 * memberships it contains, and whether a truncation is due or under way.
 * {@code start <= highWatermark <= written <= end} and {@code flushed <= written}. On a leader, the high watermark can
 * be above {@code flushed}, because a majority of the others is enough.
 */
final class ReplicaLog {
    /** Grows with each truncation and reset. Results of writes to an earlier log are ignored (rule L6). */
    private long generation;

    private EpochHistory epochs;
    private final NavigableMap<Long, Membership> memberships = new TreeMap<>();
    private Membership initialMembership;
    private Starts starts;
    private long end;
    private long written;
    private long flushed;
    private long highWatermark;
    private long requestedCut = NO_CUT;
    private boolean rebuilding;

    static final long NO_CUT = -1;

    ReplicaLog(RestoredState restored) {
        epochs = new EpochHistory(restored.base());
        restored.epochs().forEach((offset, epoch) -> epochs.append(epoch, offset));
        initialMembership = restored.first();
        memberships.putAll(restored.memberships());
        starts = new Starts(
                restored.base().endOffset(), restored.stored().starts().explicitLogStart());
        end = restored.endOffset();
        written = end;
        flushed = end; // L5: the driver has flushed the log before it opened the replica
        highWatermark = Math.max(start(), restored.commitPoint());
        if (highWatermark > end) {
            throw new IllegalArgumentException("commit-point=" + highWatermark + " beyond log-end=" + end);
        }
    }

    /** Adds batches at the end. They still have to be written. */
    void append(List<Batch> batches) {
        for (Batch batch : batches) {
            if (batch.baseOffset() < end && !spansLocalStart(batch)) {
                throw new IllegalArgumentException("append at=" + batch.baseOffset() + " before log-end=" + end);
            }
            epochs.append(batch.epoch(), Math.max(end, batch.baseOffset()));
            if (batch.control() instanceof Control.Voters voters) {
                memberships.put(batch.baseOffset(), voters.membership());
            }
            end = batch.nextOffset();
        }
    }

    boolean onWritten(long ofGeneration, long endOffset) {
        if (ofGeneration != generation || endOffset <= written) {
            return false;
        }
        written = Math.min(endOffset, end);
        return true;
    }

    boolean onFlushed(long ofGeneration, long endOffset) {
        if (ofGeneration != generation || endOffset <= flushed) {
            return false;
        }
        written = Math.max(written, Math.min(endOffset, end)); // what is flushed has been written
        flushed = Math.min(endOffset, written);
        return true;
    }

    /** Whether batches are being written. The log is not truncated meanwhile (rule L6). */
    boolean isWriting() {
        return written < end;
    }

    /** Whether nothing may be appended, because a truncation or a reset is due or under way. */
    boolean isChanging() {
        return requestedCut != NO_CUT || rebuilding;
    }

    void requestCut(long endOffset) {
        requestedCut = requestedCut == NO_CUT ? endOffset : Math.min(requestedCut, endOffset);
    }

    boolean isRebuilding() {
        return rebuilding;
    }

    long requestedCut() {
        return requestedCut;
    }

    void cancelCut() {
        requestedCut = NO_CUT;
    }

    Output.Cut cut() {
        long to = requestedCut;
        requestedCut = NO_CUT;
        rebuilding = true;
        generation++;
        epochs.truncateTo(to);
        memberships.tailMap(to, true).clear();
        end = to;
        written = Math.min(written, to);
        flushed = Math.min(flushed, to);
        return new Output.Cut(generation, to);
    }

    Output.NewLog reset(Position from, Membership membership, long explicitLogStart, boolean discardsCommitted) {
        generation++;
        rebuilding = true;
        requestedCut = NO_CUT;
        epochs = new EpochHistory(from);
        memberships.clear();
        initialMembership = membership;
        starts = new Starts(from.endOffset(), Math.max(starts.explicitLogStart(), explicitLogStart));
        end = start();
        written = end;
        flushed = end;
        highWatermark = end; // committed on the leader; only here can it move back
        return new Output.NewLog(generation, from, membership, starts.explicitLogStart(), discardsCommitted);
    }

    void onRebuilt(long ofGeneration) {
        if (ofGeneration == generation) {
            rebuilding = false;
        }
    }

    /** Moves the high watermark, but never back (rule A3). */
    boolean commitTo(long offset) {
        if (offset <= highWatermark) {
            return false;
        }
        highWatermark = offset;
        return true;
    }

    /** Moves the starts, but never back and never above the high watermark. */
    boolean advanceStarts(Starts wanted) {
        Starts allowed = wanted.atMost(highWatermark);
        if (starts.covers(allowed)) {
            return false;
        }
        starts = starts.max(allowed);
        initialMembership = membershipBefore(start());
        memberships.headMap(start(), false).clear();
        epochs.advanceStart(start());
        return true;
    }

    Membership membershipBefore(long offset) {
        Map.Entry<Long, Membership> last = memberships.lowerEntry(offset);
        return last == null ? initialMembership : last.getValue();
    }

    Membership newestMembership() {
        return memberships.isEmpty()
                ? initialMembership
                : memberships.lastEntry().getValue();
    }

    boolean membershipCommitted() {
        return memberships.isEmpty() || memberships.lastKey() < highWatermark;
    }

    /** The batches of an append that this log lacks, or has otherwise. */
    List<Batch> missing(List<Batch> batches, Rules rules) {
        List<Batch> missing = new ArrayList<>();
        for (Batch batch : batches) {
            if (batch.baseOffset() >= end || rules.conflicts(contains(batch))) {
                missing.add(batch);
            }
        }
        return missing;
    }

    /**
     * Finds a difference between this log and the leader's that lies between two of the leader's batches, because
     * compaction has removed what was there (rule M7). Compaction never removes the first batch of an epoch, so the gap
     * belongs to the epoch before it. What this log has there of another epoch was never committed.
     *
     * @return where the logs differ, or {@link #NO_CUT}
     */
    long divergenceInGap(Position previous, List<Batch> batches) {
        Position before = previous;
        for (Batch batch : batches) {
            if (before.endOffset() >= end) {
                return NO_CUT;
            }
            long ownEpochEnd = epochs.endOfEpoch(before.epoch(), end).endOffset();
            if (ownEpochEnd < Math.min(batch.baseOffset(), end)) {
                return ownEpochEnd;
            }
            before = new Position(batch.epoch(), batch.nextOffset());
        }
        return NO_CUT;
    }

    /**
     * Whether an empty log has to take this batch whole although it may begin below the log start. Clients can delete
     * records up to any offset, also within a batch.
     */
    boolean spansLocalStart(Batch batch) {
        return end == start() && batch.nextOffset() > end;
    }

    boolean contains(Batch batch) {
        return batch.nextOffset() <= end && epochs.epochBefore(batch.nextOffset()) == batch.epoch();
    }

    boolean matches(Position position) {
        return position.endOffset() >= start()
                && position.endOffset() <= end
                && epochs.epochBefore(position.endOffset()) == position.epoch();
    }

    /**
     * Where this log may match the leader's, if it does not match at {@code requested}: the end of the last epoch here
     * that the leader may know, like the diverging epoch of KIP-595. The search takes one round trip for each epoch,
     * not for each batch.
     */
    Position hintFor(Position requested) {
        if (requested.endOffset() < start()) {
            return epochs.base();
        }
        if (requested.endOffset() > end) {
            return position();
        }
        Position hint = epochs.endOfEpoch(requested.epoch(), end);
        long offset = Math.max(start(), Math.min(hint.endOffset(), requested.endOffset()));
        return epochs.positionAt(offset);
    }

    Position position() {
        return new Position(epochs.lastEpoch(), end);
    }

    EpochHistory epochs() {
        return epochs;
    }

    long generation() {
        return generation;
    }

    Starts starts() {
        return starts;
    }

    /** The local start. */
    long start() {
        return starts.localStart();
    }

    long end() {
        return end;
    }

    long written() {
        return written;
    }

    long flushed() {
        return flushed;
    }

    long highWatermark() {
        return highWatermark;
    }
}
