package barnabas.replication;

/**
 * Decides how much the other broker may send in one session (rule A8). The window of a session cannot change, so it is
 * small, and counts towards the {@link LinkBudget} as long as the session lasts. While the budget has room, bytes are
 * credited as soon as they arrive. Otherwise they are credited when the replicas have processed them, so a session
 * never waits for another one. Thread-safe.
 */
final class ReceiveWindow {

    /** The smallest window. A longer message is sent alone. */
    static final long BYTES_MIN = 256 << 10;

    /** A credit is due at {@code 1 / CREDIT_DIVISOR} of the window. Smaller amounts are credited with the next ping. */
    static final int CREDIT_DIVISOR = 8;

    /** No credit is due. */
    static final long NONE = -1;

    private final LinkBudget.Account account;
    private final long bytes;

    private long received;
    private long processed;

    /** The bytes that may be credited although the replicas still hold them. They count towards the budget. */
    private long advanced;

    private long credited;
    private boolean closed;

    /** @param account counts all sessions of the other broker */
    ReceiveWindow(LinkBudget.Account account, long bytes) {
        this.account = account;
        this.bytes = bytes;
        account.add(bytes);
    }

    /** The size for a new session, if this broker knows so many others. It leaves most of the budget to be shared. */
    static long size(LinkBudget budget, int peers) {
        long share = budget.linkMax() / 2 / Math.max(2, peers);
        return Math.max(BYTES_MIN, Math.min(share, budget.freeBytes() / 8));
    }

    /** A message has arrived. Returns the credit to send, or {@link #NONE}. */
    synchronized long hold(int messageBytes) {
        received += messageBytes;
        if (closed) {
            account.add(messageBytes);
            return NONE;
        }
        return advance();
    }

    /** A message is no longer held. Returns the credit to send, or {@link #NONE}. */
    synchronized long release(int messageBytes) {
        processed += messageBytes;
        long returned = closed ? messageBytes : Math.min(advanced, messageBytes);
        account.add(-returned);
        if (closed) {
            return NONE;
        }
        advanced -= returned;
        return advance();
    }

    /** The credit for all that has not been credited yet, or {@link #NONE}. */
    synchronized long remainingCredit() {
        return credit(1);
    }

    /** The session has ended. From now on, only the bytes that replicas still hold count towards the budget. */
    synchronized void close() {
        if (!closed) {
            closed = true;
            account.add(received - processed - advanced - bytes);
        }
    }

    private long advance() {
        advanced += account.takeUpTo(received - processed - advanced);
        return credit(bytes / CREDIT_DIVISOR);
    }

    private long credit(long atLeast) {
        if (closed || processed + advanced - credited < atLeast) {
            return NONE;
        }
        credited = processed + advanced;
        return credited;
    }
}
