package barnabas.client.consume;

import akka.Done;
import barnabas.client.net.Reply;
import barnabas.records.CorruptBatchException;
import barnabas.records.LogRecord;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * A record that a leader has locked for this member of a share group, or a range of locked offsets without readable
 * records. The methods may be called in any thread. The fields that are not private belong to {@link HeldLocks}.
 */
public final class RecordLock {
    /** What the leader has sent for the offsets. */
    public sealed interface Content {}

    /** A record, and what its batch says about it. */
    public record Stored(LogRecord record, boolean logAppendTime, int leaderEpoch) implements Content {}

    /** The batch cannot be read. */
    public record Damaged(CorruptBatchException cause) implements Content {}

    private final TopicIdPartition partition;
    private final long offset;
    private final long lastOffset;
    private final int deliveryCount;
    private final AtomicReference<@Nullable Content> content;

    final HeldLocks holder;

    /** What the content counts in the buffer. */
    int bytes;

    boolean buffered;

    /** When the record was fetched, and later when the stream took it. */
    long heldSinceMs;

    long lockedAtMs;
    boolean renewable = true;
    boolean renewing;

    /** The leader has refused a request with this lock and others, and any of them may have been the reason. */
    boolean suspect;

    boolean acknowledged;

    /** Null for offsets without records. */
    @Nullable AcknowledgeType type;

    @Nullable Reply<Done> reply;

    /** Why the member no longer has the lock, or null while it has. */
    @Nullable String endedBecause;

    RecordLock(
            HeldLocks holder,
            TopicIdPartition partition,
            long offset,
            long lastOffset,
            int deliveryCount,
            @Nullable Content content) {
        this.holder = holder;
        this.partition = partition;
        this.offset = offset;
        this.lastOffset = lastOffset;
        this.deliveryCount = deliveryCount;
        this.content = new AtomicReference<>(content);
    }

    public TopicIdPartition partition() {
        return partition;
    }

    public long offset() {
        return offset;
    }

    long lastOffset() {
        return lastOffset;
    }

    public int deliveryCount() {
        return deliveryCount;
    }

    /**
     * Removes the content and returns it. Only the first caller gets it, so a record is either emitted by the stage or
     * given back by the actor, and never both.
     */
    public @Nullable Content take() {
        return content.getAndSet(null);
    }

    @Override
    public String toString() {
        return "record partition=" + partition.topicPartition() + " offset=" + offset;
    }
}
