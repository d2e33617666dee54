package barnabas.queue;

import barnabas.model.TopicIdPartition;

/** What the share groups of one broker have in common: its replicas, and its limits. No method blocks. */
public interface QueueHost {
    /** A replica's state. {@link Deliveries#onLogChanged} follows its next change, except a lease that comes back. */
    LogState log(TopicIdPartition partition);

    /** Counts a new session, unless the broker has all that it may have (rule Q2). */
    boolean tryOpenSession();

    void sessionClosed();

    /** Whether cursors may take in more than a few records (rule Q33). */
    boolean hasMemory();

    void memoryChanged(long deltaBytes);
}
