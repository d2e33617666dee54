package barnabas.queue;

import java.util.Comparator;

/**
 * Open records at consecutive offsets that are in the same state. With order per key, a record whose key is known is a
 * run of its own. Only {@link OpenRecords} changes a run, because its indexes depend on the fields.
 */
final class Run {
    static final Comparator<Run> BY_OFFSET = (a, b) -> Long.compare(a.first, b.first);
    static final Comparator<Run> BY_TIME =
            (a, b) -> a.untilMs != b.untilMs ? Long.compare(a.untilMs, b.untilMs) : Long.compare(a.first, b.first);

    enum State {
        AVAILABLE,
        LOCKED,
        BACKING_OFF,
        DEAD
    }

    final long first;
    long last;
    State state = State.AVAILABLE;
    int failedAttempts;

    /** Who has the lock. */
    String member = "";

    /** The request that has got the lock. */
    long ticket;
    /** Whether the lock is that of a last delivery (rule Q39). */
    boolean isLastDelivery;

    /** The end of the lock or of the back-off. */
    long untilMs;

    /** The end of the back-off, as it is stored. */
    long untilWallMs;

    DeadCause cause = DeadCause.REJECTED;

    /** The change that has to be saved before the dead letter is written. */
    long diedInChange;

    boolean keyIsKnown;
    long keyHash = Span.NO_KEY;

    Run(long first, long last) {
        this.first = first;
        this.last = last;
    }

    static Run withKey(long first, long last, long keyHash) {
        Run run = new Run(first, last);
        run.keyIsKnown = true;
        run.keyHash = keyHash;
        return run;
    }

    static Run available(long first, long last, int failedAttempts) {
        Run run = new Run(first, last);
        run.failedAttempts = failedAttempts;
        return run;
    }

    static Run backingOff(long first, long last, int failedAttempts, long untilWallMs, Now now) {
        Run run = available(first, last, failedAttempts);
        run.state = State.BACKING_OFF;
        run.untilWallMs = untilWallMs;
        run.untilMs = now.ms() + untilWallMs - now.wallMs();
        return run;
    }

    static Run dead(long first, long last, int failedAttempts, DeadCause cause) {
        Run run = available(first, last, failedAttempts);
        run.state = State.DEAD;
        run.cause = cause;
        return run;
    }

    long size() {
        return last - first + 1;
    }

    /** Ends this run before an offset, and returns the rest. */
    Run splitAt(long offset) {
        Run rest = new Run(offset, last);
        last = offset - 1;
        rest.state = state;
        rest.failedAttempts = failedAttempts;
        rest.member = member;
        rest.ticket = ticket;
        rest.isLastDelivery = isLastDelivery;
        rest.untilMs = untilMs;
        rest.untilWallMs = untilWallMs;
        rest.cause = cause;
        rest.diedInChange = diedInChange;
        rest.keyIsKnown = keyIsKnown;
        return rest;
    }

    boolean isLockedFor(long request) {
        return state == State.LOCKED && ticket == request;
    }
}
