package barnabas.server;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a broker starts its replicas (rule F4). Akka admits no member while another one is silent, and the
 * partitions may need this broker's votes meanwhile. For a single thread.
 */
final class WaitForAdmission {
    /** Akka usually admits a broker within this time. Starting earlier would only move leaderships to and fro. */
    static final Duration USUAL_MAX = Duration.ofMillis(400);

    enum Step {
        WAIT,
        /** The replicas vote and follow. They give away what they lead, because no client can reach this broker yet. */
        RUN_WITHOUT_LEADING,
        RUN
    }

    private @Nullable Long linkedSinceNanos;
    private boolean runsEarly;

    /**
     * @param isLinked whether the broker has asked to join a cluster, and has a link to another broker. Brokers refuse
     *     the links of a process that is fenced, of another cluster, or a rival (rules F6, F9)
     */
    Step next(boolean isAdmitted, boolean isLinked, long nowNanos) {
        if (isAdmitted) {
            return Step.RUN;
        }
        if (!isLinked) {
            linkedSinceNanos = null;
        } else if (linkedSinceNanos == null) {
            linkedSinceNanos = nowNanos;
        } else if (nowNanos - linkedSinceNanos >= USUAL_MAX.toNanos()) {
            runsEarly = true;
        }
        return runsEarly ? Step.RUN_WITHOUT_LEADING : Step.WAIT;
    }
}
