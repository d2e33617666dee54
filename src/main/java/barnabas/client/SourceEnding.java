package barnabas.client;

import java.time.Duration;

/**
 * Decides when a source that emits nothing more leaves its group. Until then, its stream can commit. Leaving too early
 * fails these commits, and leaving too late keeps the partitions from the next member. No clock, no I/O.
 */
final class SourceEnding {
    /** What the source waits for, besides commits in progress. The longest wait comes first. */
    enum Wait {
        /** The source has not been asked to leave. */
        FOR_SHUTDOWN,
        /** The stream goes on with what it has, so the commits of all emitted records may come, however late. */
        FOR_RECORDS,
        /** The stream may never commit the rest. The source waits while there is a sign that it will. */
        FOR_WORK,
        /** The same for a stream that has completed or failed, so that little work can be left. */
        FOR_COMMITTERS,
        FOR_NOTHING
    }

    /**
     * What the source sees of its stream.
     *
     * @param settled whether all emitted records are committed, or their committers have ended
     * @param committing whether a commit is in progress
     * @param hasCommitters whether a stage that has committed offsets of this source is alive
     */
    record Stream(boolean settled, boolean committing, boolean hasCommitters) {}

    private Wait wait = Wait.FOR_SHUTDOWN;
    private int stages = 1;
    private long activityCount;
    private boolean quiet;
    private boolean left;

    /** The source waits for no more than this. */
    void limitTo(Wait shorter) {
        if (shorter.compareTo(wait) > 0) {
            wait = shorter;
        }
    }

    boolean hasBegun() {
        return wait != Wait.FOR_SHUTDOWN;
    }

    void stageStarted() {
        stages++;
    }

    /** A stage that has not ended yet may be blocked by the work on its last record. */
    void stageEnded() {
        stages--;
    }

    /** The stream has given a sign of life. Returns a number for {@link #stayedQuietSince}. */
    long recordActivity() {
        quiet = false;
        return ++activityCount;
    }

    /** How long a stream without a committer may stay silent before the source gives up on its commits. */
    Duration quietMax() {
        return Duration.ofSeconds(wait == Wait.FOR_WORK ? 5 : 1);
    }

    /** {@link #quietMax} has passed since this sign. */
    void stayedQuietSince(long activity) {
        quiet |= activity == activityCount;
    }

    /** Whether the source leaves now. True once. */
    boolean tryLeave(Stream stream) {
        boolean waits = switch (wait) {
            case FOR_SHUTDOWN -> true;
            case FOR_RECORDS -> !stream.settled();
            case FOR_WORK, FOR_COMMITTERS -> !stream.settled() && (stream.hasCommitters() || stages > 0 || !quiet);
            case FOR_NOTHING -> false;
        };
        boolean now = !left && !waits && !stream.committing();
        left |= now;
        return now;
    }
}
