package barnabas.simulation.queue;

import barnabas.queue.DeadCause;

/** What the model knows about one offset of a share partition. */
final class Entry {
    enum State {
        UNFINISHED,
        DEAD,
        FINISHED
    }

    final long offset;
    State state = State.UNFINISHED;
    int attempts;

    /** How often it was sent back. */
    int life;

    /** Whether a save or a lock has shown that it is open. */
    boolean isOpen;

    /** The end of its back-off, as it is stored; 0 if it has none. */
    long backoffWallMs;

    DeadCause cause = DeadCause.REJECTED;
    long endedMs = -1;

    /** It is dead, but it was deleted before it died. */
    boolean needsNoLetter;

    /** It is finished, but kept until it is sent back, discarded or deleted (rule Q40). */
    boolean isFailed;

    // The settings that the group has had since the cursor passed this offset. Changes do not reach back.

    boolean hadReadCommitted;
    boolean hadReadUncommitted;
    boolean hadNoDelayHeaders;

    // The next leader does not get these.

    long backoffMs;
    long endedInChange;

    Entry(long offset) {
        this.offset = offset;
    }

    boolean isUnfinished() {
        return state == State.UNFINISHED;
    }

    /** What the next leader would get. */
    Entry saved() {
        Entry copy = new Entry(offset);
        copy.state = state;
        copy.attempts = attempts;
        copy.life = life;
        copy.isOpen = isOpen;
        copy.backoffWallMs = backoffWallMs;
        copy.cause = cause;
        copy.isFailed = isFailed;
        copy.endedMs = endedMs;
        copy.needsNoLetter = needsNoLetter;
        copy.hadReadCommitted = hadReadCommitted;
        copy.hadReadUncommitted = hadReadUncommitted;
        copy.hadNoDelayHeaders = hadNoDelayHeaders;
        return copy;
    }

    @Override
    public String toString() {
        return "offset=" + offset + " " + state + " attempts=" + attempts + " life=" + life + " open=" + isOpen;
    }
}
