package barnabas.replication;

/** Limits how many requests between two brokers wait for a response, and how many bytes they have. Thread-safe. */
final class RequestBudget {
    static final int COUNT_MAX = ReplicationLinks.PENDING_REQUESTS_MAX;
    static final int BYTES_MAX = ReplicationLinks.PENDING_BYTES_MAX;

    private int count;
    private long bytes;

    /** Whether another request may wait. If so, call {@link #release} later. */
    synchronized boolean tryAcquire(int requestBytes) {
        if (count >= COUNT_MAX || bytes + requestBytes > BYTES_MAX) {
            return false;
        }
        count++;
        bytes += requestBytes;
        return true;
    }

    synchronized void release(int requestBytes) {
        count--;
        bytes -= requestBytes;
    }
}
