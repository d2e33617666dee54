package barnabas.client.transaction;

/**
 * Decides when a producer ends its transactions. Elements gather in a transaction until its commit is due. Then the
 * transaction accepts nothing more, and is committed when everything in it is acknowledged. Meanwhile, the next
 * transaction gathers elements, which are sent after the commit. No clock, no I/O.
 *
 * <p>gathering --{@link #due}--> flushing --all acknowledged--> committing, and the next one gathers; any
 * --{@link #fail}--> aborting, after a commit in progress.
 */
public final class TransactionCycle {
    /** What to do now. */
    public enum Step {
        WAIT,
        /** Send everything at once, so that it is acknowledged soon. */
        FLUSH,
        /** Commit the transaction. Returned once. */
        COMMIT,
        /** Abort the transaction. Returned once. */
        ABORT
    }

    private int elements;
    private int unacknowledged;
    private boolean due;
    /** Whether the producer has its identity. No transaction can end before. */
    private boolean started;

    private boolean committing;
    private boolean failed;
    private boolean aborted;

    /** The producer has its identity. */
    public void start() {
        started = true;
    }

    /** The commit in progress has ended, successfully or not. */
    public void commitEnded() {
        committing = false;
    }

    /** Whether another element can join the transaction that is gathering. */
    public boolean accepts() {
        return !failed && !isFlushing();
    }

    private boolean isFlushing() {
        return due && started && !committing;
    }

    public void add() {
        elements++;
        unacknowledged++;
    }

    /** Everything that belongs to one element is acknowledged, or left out. */
    public void acknowledge() {
        unacknowledged--;
    }

    /** The transaction should end soon. Has no effect on an empty one. */
    public void due() {
        due = elements > 0;
    }

    /** Records were lost, or the stream ends early. */
    public void fail() {
        failed = true;
    }

    /** Whether the transaction that gathers elements has none. */
    public boolean isEmpty() {
        return elements == 0;
    }

    /** Must be called after each change. */
    public Step next() {
        if (failed) {
            boolean now = !committing && !aborted;
            aborted |= now;
            return now ? Step.ABORT : Step.WAIT;
        }
        if (!isFlushing()) {
            return Step.WAIT;
        }
        if (unacknowledged > 0) {
            return Step.FLUSH;
        }
        elements = 0;
        due = false;
        committing = true;
        return Step.COMMIT;
    }
}
