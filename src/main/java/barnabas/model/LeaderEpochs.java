package barnabas.model;

import java.util.Map;
import java.util.NavigableMap;

/**
 * The epochs of a leader's log. They hold for as long as it leads, because its log only grows, in its own epoch.
 *
 * @param base where the log began when this was taken
 * @param starts the first offset of each epoch, including the leader's own
 * @param own the leader's epoch
 */
public record LeaderEpochs(Position base, NavigableMap<Long, Integer> starts, int own) {

    /** The position at an offset that is not below {@link #base}. */
    public Position at(long offset) {
        Map.Entry<Long, Integer> start = offset <= base.endOffset() ? null : starts.lowerEntry(offset);
        return new Position(start == null ? base.epoch() : start.getValue(), offset);
    }
}
