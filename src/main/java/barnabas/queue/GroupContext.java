package barnabas.queue;

/** What the share partitions of one group have in common: the settings, the time, and the step under construction. */
final class GroupContext {
    final QueueHost host;
    final QueueLimits limits;
    QueueSettings settings;
    Now now;
    QueueStep step = QueueStep.empty();

    /** When the group needs its next tick. */
    long wakeMs = Now.NEVER;

    GroupContext(QueueHost host, QueueLimits limits, QueueSettings settings, Now now) {
        this.host = host;
        this.limits = limits;
        this.settings = settings;
        this.now = now;
    }

    long ms() {
        return now.ms();
    }

    void wakeAt(long ms) {
        wakeMs = Math.min(wakeMs, ms);
    }

    /** Whether a time has come. If not, there is a tick at that time. */
    boolean hasCome(long ms) {
        if (ms > now.ms()) {
            wakeAt(ms);
        }
        return ms <= now.ms();
    }

    /** The same for a time of the wall clock. */
    boolean hasComeOnTheWall(long wallMs) {
        return now.hasReached(wallMs) || hasCome(now.recheckFor(wallMs));
    }
}
