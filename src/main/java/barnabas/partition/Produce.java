package barnabas.partition;

import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Appends one validated batch. From here on, the buffer belongs to the replica, which stamps offset and epoch into it.
 *
 * @param by the sender of a transactional batch; null for other batches, and for those of coordinators
 */
record Produce(
        ByteBuffer batch,
        BatchHeader header,
        short acks,
        int timeoutMs,
        @Nullable TransactionalSender by,
        CompletableFuture<ProduceResult> reply)
        implements ReplicaCommand, Proposed {
    /** Whether a coordinator has built this transactional batch. */
    boolean isOfCoordinator() {
        return header.isTransactional() && by == null;
    }
}
