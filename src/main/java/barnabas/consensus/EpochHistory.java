package barnabas.consensus;

import barnabas.model.LeaderEpochs;
import barnabas.model.Position;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The first offset of each epoch in a replica's log, like Kafka's leader epoch cache. If two logs have the same epoch
 * at an offset, they agree up to there, because a leader writes each offset only once in its epoch (log matching,
 * section 5.3).
 */
final class EpochHistory {
    private final NavigableMap<Long, Integer> starts = new TreeMap<>();
    private Position base;

    /** Creates the history of an empty log that begins at this position. */
    EpochHistory(Position base) {
        this.base = base;
    }

    void append(int epoch, long baseOffset) {
        int last = lastEpoch();
        if (epoch < last) {
            throw new IllegalArgumentException("epoch=" + epoch + " after epoch=" + last + " at offset=" + baseOffset);
        }
        if (epoch > last || starts.isEmpty()) {
            starts.put(baseOffset, epoch);
        }
    }

    int lastEpoch() {
        return starts.isEmpty() ? base.epoch() : starts.lastEntry().getValue();
    }

    /** The epoch at the offset before this one. */
    int epochBefore(long offset) {
        if (offset <= base.endOffset()) {
            return base.epoch();
        }
        Map.Entry<Long, Integer> start = starts.floorEntry(offset - 1);
        return start == null ? base.epoch() : start.getValue();
    }

    Position positionAt(long offset) {
        return new Position(epochBefore(offset), offset);
    }

    /**
     * The latest epoch up to {@code epoch}, and where it ends: at the start of the next epoch, or else at the end of
     * the log (rule C3).
     */
    Position endOfEpoch(int epoch, long logEnd) {
        int found = base.epoch();
        for (Map.Entry<Long, Integer> start : starts.entrySet()) {
            if (start.getValue() > epoch) {
                return new Position(found, start.getKey());
            }
            found = start.getValue();
        }
        return new Position(found, logEnd);
    }

    void truncateTo(long endOffset) {
        starts.tailMap(endOffset, true).clear();
    }

    /** Forgets the epochs below a new log start. */
    void advanceStart(long offset) {
        if (offset <= base.endOffset()) {
            return;
        }
        base = positionAt(offset);
        Map.Entry<Long, Integer> first = starts.floorEntry(offset);
        NavigableMap<Long, Integer> below = starts.headMap(offset, true);
        below.clear();
        if (first != null) {
            starts.put(offset, first.getValue());
        }
    }

    /** A copy for a leader, whose own batches begin at the end of the log if it has written none. */
    LeaderEpochs ofLeader(int epoch, long logEnd) {
        NavigableMap<Long, Integer> all = new TreeMap<>(starts);
        if (lastEpoch() < epoch) {
            all.put(logEnd, epoch);
        }
        return new LeaderEpochs(base, all, epoch);
    }

    Position base() {
        return base;
    }
}
