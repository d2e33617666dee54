package barnabas.log.producer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeSet;

/**
 * The transactions of one partition that are not decided yet. A transaction is decided when the marker that ends it is
 * committed. Until then, consumers with {@code read_committed} must not read beyond its beginning (rule X25). Not
 * thread-safe.
 */
final class OpenTransactions {
    private record Ended(long start, long markerOffset) {}

    private final TreeSet<Long> starts = new TreeSet<>();
    /** Those whose marker is in the log, but perhaps not committed. In the order of the markers. */
    private final Deque<Ended> ended = new ArrayDeque<>(1);

    void began(long start) {
        starts.add(start);
    }

    void ended(long start, long markerOffset) {
        ended.addLast(new Ended(start, markerOffset));
    }

    /** Up to here, everything is decided. Never above the high watermark. */
    long lastStableOffset(long highWatermark) {
        while (!ended.isEmpty() && ended.getFirst().markerOffset() < highWatermark) {
            starts.remove(ended.removeFirst().start());
        }
        return starts.isEmpty() ? highWatermark : Math.min(highWatermark, starts.first());
    }
}
