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
    private final PendingResults open;
    private final SourceCommits.Owner owner;

    /** @param open the answers that fail when the source ends */
    SourceTransactions(Loop loop, CommitHandle commits, PendingResults open, SourceCommits.Owner owner) {
        this.loop = loop;
        this.commits = commits;
        this.open = open;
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
            return CompletableFuture.failedFuture(SourceCommits.ended());
        }
        List<TransactionalOffset> all = List.copyOf(offsets);
        return open.ask(loop, reply -> owner.consumption()
                .commit(by, next(all), () -> all.stream().allMatch(TransactionalOffset::isOwned), reply));
    }

    private static Map<TopicPartition, OffsetAndMetadata> next(Collection<TransactionalOffset> offsets) {
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        offsets.forEach(offset -> next.put(offset.partition(), offset.next()));
        return next;
    }

    @Override
    public void committed(Collection<TransactionalOffset> offsets) {
        List<TransactionalOffset> all = List.copyOf(offsets);
        loop.execute(() -> owner.onTransactionCommitted(
                next(all.stream().filter(TransactionalOffset::isOwned).toList())));
    }

    @Override
    public void end() {
        loop.execute(owner::onTransactionsEnded);
    }
}
