package barnabas.management.load;

import barnabas.metrics.Meters;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The traffic rates of the last ten minutes, computed from samples of the broker's counters. Not thread-safe. */
final class TrafficHistory {
    /** Ten minutes, with a sample every two seconds. */
    static final int SAMPLES_MAX = 300;

    private final Deque<LoadViews.TrafficSample> samples = new ArrayDeque<>();
    private long atMs;
    private Meters.Totals last;

    TrafficHistory(long nowMs, Meters.Totals now) {
        this.atMs = nowMs;
        this.last = now;
    }

    /** Adds a sample. If a total has decreased because a topic was deleted, its rate is 0. */
    void add(long nowMs, Meters.Totals now, int connections) {
        if (nowMs <= atMs) {
            // The clock was set back. The next sample counts from here.
            atMs = nowMs;
            last = now;
            return;
        }
        double seconds = (nowMs - atMs) / 1000.0;
        samples.addLast(new LoadViews.TrafficSample(
                nowMs,
                Math.max(0, now.messagesIn() - last.messagesIn()) / seconds,
                Math.max(0, now.bytesIn() - last.bytesIn()) / seconds,
                Math.max(0, now.bytesOut() - last.bytesOut()) / seconds,
                connections));
        if (samples.size() > SAMPLES_MAX) {
            samples.removeFirst();
        }
        atMs = nowMs;
        last = now;
    }

    /** The samples after a time, oldest first. */
    List<LoadViews.TrafficSample> since(long ms) {
        return samples.stream().filter(sample -> sample.timeMs() > ms).toList();
    }
}
