package barnabas.client.consume;

/**
 * Decides how many records a share source fetches (rule Q35). No other member can get a record in the buffer, and it
 * loses one of its attempts if the stream ends. So the buffer has half of what the stream has taken in the last second,
 * and a slow stream gets a record only when it asks for one. No clock, no I/O.
 */
final class Prefetch {
    private static final long PERIOD_MS = 500;

    private final int recordsMax;
    private long expected;
    private long period;
    private int taken;
    private int takenBefore;
    private boolean demanded;

    Prefetch(ShareOptions options) {
        this.recordsMax = options.bufferRecords();
        this.expected = options.expectedRecords();
    }

    /** The stream waits for a record. */
    void onDemand() {
        demanded = true;
    }

    void onTaken(long nowMs) {
        advance(nowMs);
        taken++;
        expected--;
        demanded = false;
    }

    /** Whether the stream waits, and the fetches under way cannot bring all the records that it is expected to take. */
    boolean needsRecordBeyond(int requested) {
        return demanded && (requested == 0 || requested < expected);
    }

    /** How many records of each broker the buffer should have. With 0, the source has no buffer now. */
    int perBroker(int brokers, long nowMs) {
        advance(nowMs);
        // Fetches that are under way can still bring a whole buffer, so the last records come one at a time.
        long beforeLast = Math.max(0, expected - recordsMax);
        return (int) Math.min(recordsMax, Math.min(taken + takenBefore, beforeLast) / 2) / Math.max(1, brokers);
    }

    private void advance(long nowMs) {
        long current = Math.floorDiv(nowMs, PERIOD_MS);
        if (current != period) {
            takenBefore = current == period + 1 ? taken : 0;
            taken = 0;
            period = current;
        }
    }
}
