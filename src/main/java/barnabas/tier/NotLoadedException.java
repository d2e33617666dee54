package barnabas.tier;

/**
 * A read needs something that is not in memory yet. Its load has begun, or waits for room or for the store (rule U10).
 */
public final class NotLoadedException extends Exception {
    private static final long serialVersionUID = 1L;

    NotLoadedException() {
        super("the store has not answered yet", null, false, false);
    }
}
