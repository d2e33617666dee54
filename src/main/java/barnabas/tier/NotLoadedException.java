package barnabas.tier;

/**
 * A read needs something that is not in memory yet. Its load has begun, or waits for room or for the store (rule U10).
 */
public final class NotLoadedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final ReaderWait.Cause waitsFor;

    NotLoadedException() {
        this(ReaderWait.Cause.STORE);
    }

    NotLoadedException(ReaderWait.Cause waitsFor) {
        super("the store has not answered yet", null, false, false);
        this.waitsFor = waitsFor;
    }

    ReaderWait.Cause waitsFor() {
        return waitsFor;
    }
}
