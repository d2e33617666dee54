package barnabas.cluster;

import barnabas.consensus.SilenceTimeout;

/**
 * Decides whether another member counts as reachable in the Akka cluster (rule F7). The link to its process decides.
 * Akka's heartbeats decide only where the link cannot, and they confirm that a member is back.
 *
 * <p>For a single thread, with a monotonic clock. It must be asked several times a second.
 */
final class Reachability {
    /** What the links know about the member's process. */
    enum Link {
        ALIVE,
        /** Its machine refuses connections. */
        REFUSED,
        /** There is no link, but another member has one. Heartbeats may be cut off too, and gossip takes the detour. */
        RELAYED,
        /** It counts as dead by its silence (rule T4), and no other member relays for it. */
        SILENT,
        /** There has been no link to this process yet, or a newer process has taken its link. */
        UNKNOWN
    }

    /** Three heartbeats. If only the link is cut, they go on, and a relay has time to begin. */
    private static final long SILENT_MS = 1_500;

    /** Shorter than a broker waits for the end of an older member with its own id. */
    private static final long WITHOUT_LINK_MS = 5_000;

    /** Requests to the controller travel through Akka, so a link alone is not enough for ever. */
    private static final long WITHOUT_HEARTBEAT_MS = 10_000;

    /** A longer time between two calls is a pause of this broker, and no silence of the member (rule T4). */
    private static final long STEP_MAX_MS = 400;

    /** Longer than for the links: heartbeats need more time to catch up, and no election waits for them. */
    private static final long RECOVERY_MS = 10_000;

    /** For a timeout of 1, its value is the factor by which a broker without processor time waits longer (decision 33). */
    private final SilenceTimeout patience = new SilenceTimeout(1, RECOVERY_MS);

    private long calledMs;
    private long withoutHeartbeatMs;
    private long withoutLinkMs;
    private boolean awaitsHeartbeat;
    private boolean reachable = true;

    Reachability(long nowMs) {
        this.calledMs = nowMs;
    }

    /** The member's process has answered one of Akka's heartbeats. */
    void onHeartbeat(long nowMs) {
        advance(nowMs);
        withoutHeartbeatMs = 0;
        awaitsHeartbeat = false;
    }

    boolean isReachable(Link link, long nowMs) {
        advance(nowMs);
        if (link == Link.RELAYED) {
            onHeartbeat(nowMs);
        }
        if (link != Link.SILENT) {
            withoutLinkMs = 0;
        }
        // Without this, a dead member would be reachable again when its broker's next process takes the link.
        awaitsHeartbeat |= isLost(link, patience.ms(nowMs));
        reachable = !awaitsHeartbeat && (reachable || link != Link.SILENT);
        return reachable;
    }

    /** A silent link has waited longer already, so the factor does not apply to {@link #SILENT_MS}. */
    private boolean isLost(Link link, long factor) {
        return switch (link) {
            case REFUSED -> true;
            case RELAYED -> false;
            case SILENT -> withoutHeartbeatMs >= SILENT_MS || withoutLinkMs >= factor * WITHOUT_LINK_MS;
            case UNKNOWN -> withoutHeartbeatMs >= factor * WITHOUT_LINK_MS;
            case ALIVE -> withoutHeartbeatMs >= factor * WITHOUT_HEARTBEAT_MS;
        };
    }

    private void advance(long nowMs) {
        if (nowMs - calledMs > STEP_MAX_MS) {
            patience.onLocalPause(nowMs);
        }
        long stepMs = Math.min(nowMs - calledMs, STEP_MAX_MS);
        calledMs = nowMs;
        withoutHeartbeatMs += stepMs;
        withoutLinkMs += stepMs;
    }
}
