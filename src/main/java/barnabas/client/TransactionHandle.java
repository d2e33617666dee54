package barnabas.client;

import akka.Done;
import barnabas.client.ConsumerMessage.TransactionalOffset;
import barnabas.client.transaction.TransactionalProducer;
import java.util.Collection;
import java.util.concurrent.CompletionStage;

/**
 * Connects a transaction with the source whose records it contains. Only this source knows whether it still owns their
 * partitions. Thread-safe.
 */
interface TransactionHandle {
    String groupId();

    /**
     * Commits offsets as part of a transaction, one for each partition. Fails with a {@link ClientException}, also if a
     * partition was revoked.
     */
    CompletionStage<Done> commit(TransactionalProducer by, Collection<TransactionalOffset> offsets);

    /** The transaction with these offsets is committed. The source can release revoked partitions. */
    void committed(Collection<TransactionalOffset> offsets);

    /** There will be no more transactions. Emitted records that are not committed must be read again. */
    void end();

    /** Tells when the source waits for commits. */
    CommitHandle commits();
}
