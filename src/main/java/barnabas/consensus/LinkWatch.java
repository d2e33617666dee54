package barnabas.consensus;

import java.util.HashMap;
import java.util.Map;

/**
 * What this broker knows of another one by their link (rules T1, T2, T4): whether it is alive, which pings it has
 * echoed, and which partitions it leads. Times are milliseconds of this broker's monotonic clock.
 *
 * <p>When a session ends, the other broker still counts as the leader of its partitions, until the next session begins
 * with a new list, its process is known to be dead, or it has been silent for an election timeout. A leader's lease
 * relies on this.
 *
 * @param <P> identifies a partition
 */
public final class LinkWatch<P> {
    private final SilenceTimeout silenceTimeout;
    private final Map<P, Integer> leaderEpochs = new HashMap<>();
    private long session;
    private long lastReceivedMs;
    private long echoedMs = Links.NEVER;
    private boolean dead;
    /** Whether the broker's silence has been excused since it was last heard from. That happens only once. */
    private boolean graceGiven;

    /** @param silenceTimeout when a silent broker counts as dead */
    public LinkWatch(SilenceTimeout silenceTimeout) {
        this.silenceTimeout = silenceTimeout;
        this.dead = true;
    }

    /**
     * F6: whether a session may begin with another process than that of the last session. Its list of leaderships would
     * replace that of a process which may be alive, and may have a lease that relies on this broker.
     */
    public boolean admitsAnotherProcess(long nowMs) {
        return !isAlive(nowMs);
    }

    /** A session has begun. Pings that were echoed in the session before no longer count. */
    public void onSessionOpened(long nowMs) {
        session++;
        echoedMs = Links.NEVER;
        dead = false;
        graceGiven = false;
        lastReceivedMs = nowMs;
    }

    /** The list with which a session begins: all partitions that the broker leads, and no others. */
    public void onLeaderList(Map<P, Integer> partitions) {
        leaderEpochs.clear();
        leaderEpochs.putAll(partitions);
    }

    /**
     * The broker announces that it leads a partition. If it has announced a later epoch before, this message is late
     * and changes nothing.
     */
    public void onAnnounced(P partition, int epoch) {
        leaderEpochs.merge(partition, epoch, Math::max);
    }

    /** The broker withdraws its announcement for this epoch and all earlier ones. */
    public void onWithdrawn(P partition, int epoch) {
        leaderEpochs.computeIfPresent(partition, (same, announced) -> announced <= epoch ? null : announced);
    }

    /**
     * Something has arrived from the broker. Any byte proves that it is alive (rule T4), but not in a session that has
     * been silent for too long. Replicas of this broker may have voted for others meanwhile, and an echo would give the
     * old leader a lease again.
     *
     * @return whether the session continues. If not, close it, and neither answer nor pass on what has arrived
     */
    public boolean onReceived(long nowMs) {
        if (!isAlive(nowMs)) {
            dead = true;
            return false;
        }
        graceGiven = false;
        lastReceivedMs = Math.max(lastReceivedMs, nowMs);
        return true;
    }

    /** A ping of a session has come back, with the time at which this broker had sent it. */
    public void onEcho(long ofSession, long sentMs) {
        if (ofSession == session) {
            echoedMs = Math.max(echoedMs, sentMs);
        }
    }

    /**
     * The broker counts as dead until the next session begins (rule T4). Either it was silent for too long, or its
     * machine has refused a connection. Then the process is dead and has no leases any more, and the others can elect new
     * leaders at once.
     */
    public void markDead() {
        dead = true;
    }

    /**
     * This broker's timer fired late, so the broker itself was paused, and the silence of the other one proves nothing
     * (rule T4). The other broker gets one more election timeout, unless it had already been silent for too long before
     * the pause. This happens only once: otherwise, a timer that is always late would keep a dead broker alive. Leases
     * are not extended.
     *
     * @param awakeMs when this broker was last awake
     */
    public void onLocalPause(long awakeMs, long nowMs) {
        if (!isAlive(awakeMs)) {
            dead = true;
        } else if (!graceGiven) {
            graceGiven = true;
            lastReceivedMs = Math.max(lastReceivedMs, nowMs);
        }
    }

    /** Whether the broker has not been silent for too long, and is not known to be dead. */
    public boolean isAlive(long nowMs) {
        return receivedWithin(silenceTimeout.ms(nowMs), nowMs);
    }

    /** Whether the broker was heard from within this many milliseconds, and is not known to be dead. */
    public boolean receivedWithin(long ms, long nowMs) {
        return !dead && nowMs - lastReceivedMs < ms;
    }

    /** The number of the newest session. Each session has a higher number than the one before. */
    public long session() {
        return session;
    }

    /** See {@link Links#echoedMs}. */
    public long echoedMs() {
        return echoedMs;
    }

    /** See {@link Links#announcedEpoch}. */
    public int announcedEpoch(P partition) {
        return leaderEpochs.getOrDefault(partition, Links.NO_EPOCH);
    }
}
