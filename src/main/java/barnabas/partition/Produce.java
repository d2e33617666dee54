package barnabas.partition;

import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * Appends one validated batch. From here on, the buffer belongs to the replica, which stamps offset and epoch into it.
 *
 * @param by a {@link TransactionalSender} if, and only if, the batch belongs to a transaction and a client has sent it
 */
record Produce(
        ByteBuffer batch,
        BatchHeader header,
        short acks,
        int timeoutMs,
        Sender by,
        CompletableFuture<ProduceResult> reply)
        implements ReplicaCommand, Proposed {
    /** Whether a coordinator has built this transactional batch. */
    boolean isOfCoordinator() {
        return header.isTransactional() && !(by instanceof TransactionalSender);
    }
}
