package barnabas.client;

import akka.Done;
import barnabas.client.ConsumerMessage.TransactionalOffset;
import barnabas.client.net.Loop;
import barnabas.client.transaction.TransactionalProducer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Passes what a transaction needs from any thread to the actor of the source that has emitted its records. */
final class SourceTransactions implements TransactionHandle {
    private final Loop loop;
    private final CommitHandle commits;
    private final PendingResults pending;
    private final SourceCommits.Owner owner;

    /** @param pending the answers that fail when the source ends */
    SourceTransactions(Loop loop, CommitHandle commits, PendingResults pending, SourceCommits.Owner owner) {
        this.loop = loop;
        this.commits = commits;
        this.pending = pending;
        this.owner = owner;
    }

    @Override
    public String groupId() {
        return commits.groupId();
    }

    @Override
    public CommitHandle commits() {
        return commits;
    }

    @Override
    public CompletionStage<Done> commit(TransactionalProducer by, Collection<TransactionalOffset> offsets) {
        if (commits.hasEnded()) {
            return CompletableFuture.failedFuture(SourceCommits.endedError());
        }
        List<TransactionalOffset> all = List.copyOf(offsets);
        return pending.ask(
                loop,
                reply -> owner.consumption()
                        .commit(
                                by,
                                nextOffsets(all),
                                () -> all.stream().allMatch(TransactionalOffset::isOwned),
                                reply));
    }

    private static Map<TopicPartition, OffsetAndMetadata> nextOffsets(Collection<TransactionalOffset> offsets) {
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        offsets.forEach(offset -> next.put(offset.partition(), offset.next()));
        return next;
    }

    @Override
    public void committed(Collection<TransactionalOffset> offsets) {
        List<TransactionalOffset> all = List.copyOf(offsets);
        loop.execute(() -> owner.onTransactionCommitted(
                nextOffsets(all.stream().filter(TransactionalOffset::isOwned).toList())));
    }

    @Override
    public void end() {
        loop.execute(owner::onTransactionsEnded);
    }
}
