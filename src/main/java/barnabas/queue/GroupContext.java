package barnabas.queue;

import java.util.List;

/** What the share partitions of one group have in common: the settings, the time, and the step under construction. */
final class GroupContext {
    /** The timer fires at least this often. */
    private static final long TIMER_MS_MAX = 1000;

    private final QueueHost host;
    private final QueueLimits limits;
    private final LockCounts lockCounts = new LockCounts();
    private QueueSettings settings;
    private Now now;
    private QueueStep step = QueueStep.empty();
    private long nextTimerMs;

    GroupContext(QueueHost host, QueueLimits limits, QueueSettings settings, Now now) {
        this.host = host;
        this.limits = limits;
        this.settings = settings;
        this.now = now;
        this.nextTimerMs = now.ms() + TIMER_MS_MAX;
    }

    QueueHost host() {
        return host;
    }

    QueueLimits limits() {
        return limits;
    }

    LockCounts lockCounts() {
        return lockCounts;
    }

    QueueSettings settings() {
        return settings;
    }

    void configure(QueueSettings newSettings) {
        settings = newSettings;
    }

    // Time

    Now now() {
        return now;
    }

    long nowMs() {
        return now.ms();
    }

    /** Returns whether the timer has fired. Whatever still waits for a time then has to set the timer again. */
    boolean advanceTime(Now newNow) {
        now = newNow;
        boolean hasFired = now.ms() >= nextTimerMs;
        if (hasFired) {
            nextTimerMs = now.ms() + TIMER_MS_MAX;
        }
        return hasFired;
    }

    long nextTimerMs() {
        return nextTimerMs;
    }

    /** The group has one timer, so the earliest time counts. */
    void setTimer(long dueMs) {
        nextTimerMs = Math.min(nextTimerMs, dueMs);
    }

    boolean isDueElseSetTimer(long dueMs) {
        if (dueMs > now.ms()) {
            setTimer(dueMs);
        }
        return dueMs <= now.ms();
    }

    boolean isDueByWallClockElseSetTimer(long dueWallMs) {
        return now.hasReached(dueWallMs) || isDueElseSetTimer(now.recheckFor(dueWallMs));
    }

    // The step

    QueueStep step() {
        return step;
    }

    QueueStep takeStep() {
        QueueStep taken = step;
        step = QueueStep.empty();
        return taken;
    }

    void reportOutcome(SharePartitionRef partition, Settlement how, long records) {
        List<QueueStep.Settled> settled = step.settled();
        QueueStep.Settled last = settled.isEmpty() ? null : settled.getLast();
        if (last != null && last.partition().equals(partition) && last.how() == how) {
            settled.set(settled.size() - 1, new QueueStep.Settled(partition, how, last.records() + records));
        } else {
            settled.add(new QueueStep.Settled(partition, how, records));
        }
    }

    void reportNotice(SharePartitionRef partition, QueueStep.Notice.Kind kind, String cause) {
        step.notices().add(new QueueStep.Notice(partition, kind, cause));
    }
}
