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
        WAITING,
        DEAD
    }

    final long first;
    long last;
    State state = State.AVAILABLE;
    int attempts;

    /** Who has the lock. */
    String member = "";

    /** The request that has got the lock. */
    long ticket;

    /** The end of the lock or of the back-off. */
    long untilMs;

    /** The end of the back-off, as it is stored. */
    long untilWallMs;

    DeadCause cause = DeadCause.REJECTED;

    /** The change that has to be saved before the dead letter is written. */
    long diedInChange;

    boolean keyIsKnown;
    long key = Span.NO_KEY;

    Run(long first, long last) {
        this.first = first;
        this.last = last;
    }

    long size() {
        return last - first + 1;
    }

    /** Ends this run before an offset, and returns the rest. */
    Run splitAt(long offset) {
        Run rest = new Run(offset, last);
        last = offset - 1;
        rest.state = state;
        rest.attempts = attempts;
        rest.member = member;
        rest.ticket = ticket;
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
