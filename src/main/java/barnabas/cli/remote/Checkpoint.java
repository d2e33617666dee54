package barnabas.cli.remote;

import barnabas.tier.StoredHistory.Loss;
import java.util.ArrayList;
import java.util.List;

/**
 * How far the restore of a partition had come when all its records were acknowledged (rule U38). It is stored as JSON.
 *
 * @param source the id of the topic in the store
 * @param sourceOffset where the restore goes on in the store
 * @param targetOffset the later records in the new topic begin here or above
 * @param lastMs the timestamp of the last record, or -1
 */
record Checkpoint(
        String source,
        int history,
        long sourceOffset,
        long targetOffset,
        long records,
        long lastMs,
        List<LostRange> lost) {
    /** The metadata of a committed offset has 4 KiB. */
    private static final int LOSSES_MAX = 50;

    /** Offsets that could not be read. There is no room for the cause. */
    record LostRange(long from, long to) {
        Loss asLoss() {
            return new Loss(
                    from,
                    to,
                    "offsets " + from + "-" + (to - 1) + " could not be read, wholly or in part, before the restore was"
                            + " continued; `barnabas remote verify` names the objects");
        }
    }

    static Checkpoint atStart(String source, int history, long logStart) {
        return new Checkpoint(source, history, logStart, 0, 0, -1, List.of());
    }

    /** Beyond the limit, the last range covers all further losses. */
    static List<LostRange> rangesOf(List<Loss> losses) {
        List<LostRange> ranges = new ArrayList<>();
        for (Loss loss : losses) {
            long from = ranges.size() < LOSSES_MAX
                    ? loss.from()
                    : ranges.remove(LOSSES_MAX - 1).from();
            ranges.add(new LostRange(from, loss.to()));
        }
        return ranges;
    }
}
