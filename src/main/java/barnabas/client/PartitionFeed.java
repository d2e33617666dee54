package barnabas.client;

import barnabas.client.consume.Chunk;
import org.apache.kafka.common.TopicPartition;

/**
 * One run through the records of a partition, shared by the source's actor and the stage that emits them. The stage
 * claims each record before it emits it. So the actor can close the feed at any time, and knows at once what was
 * emitted, even if the application blocks the stage. Thread-safe.
 */
final class PartitionFeed {
    /** Fetched records on their way to the stage. */
    record Fetched(PartitionFeed feed, Chunk chunk) {}

    private final TopicPartition partition;
    private final Inbox<Fetched> inbox;
    private final CommitHandle commits;
    private final PartitionLease lease;
    private final long endOffset;
    private long emittedUpTo = -1;
    private long emittedRecords;
    private boolean closed;

    /**
     * @param inbox of the stage that emits the records; other feeds may share it
     * @param endOffset records from this offset on are not emitted
     */
    PartitionFeed(
            TopicPartition partition,
            Inbox<Fetched> inbox,
            CommitHandle commits,
            PartitionLease lease,
            long endOffset) {
        this.partition = partition;
        this.inbox = inbox;
        this.commits = commits;
        this.lease = lease;
        this.endOffset = endOffset;
    }

    TopicPartition partition() {
        return partition;
    }

    Inbox<Fetched> inbox() {
        return inbox;
    }

    CommitHandle commits() {
        return commits;
    }

    PartitionLease lease() {
        return lease;
    }

    long endOffset() {
        return endOffset;
    }

    /** Whether the stage may emit the record at this offset. If so, the record counts as emitted. */
    synchronized boolean claim(long offset) {
        if (!closed) {
            emittedUpTo = offset + 1;
            emittedRecords++;
        }
        return !closed;
    }

    /** No further record is emitted. */
    void close() {
        synchronized (this) {
            closed = true;
        }
        inbox.removeIf(fetched -> fetched.feed() == this);
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** The offset after the last emitted record, or -1 if there is none. */
    synchronized long emittedUpTo() {
        return emittedUpTo;
    }

    synchronized long emittedRecords() {
        return emittedRecords;
    }
}
