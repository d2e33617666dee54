package barnabas.client;

import barnabas.client.consume.Consumption;
import barnabas.client.net.Failure;
import barnabas.client.net.Loop;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes commits from any thread to the actor of the source that has emitted the offsets. */
final class SourceCommits implements CommitHandle {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    /** The source's actor. Called in its loop. */
    interface Owner {
        Consumption consumption();

        /** A commit has its result, whichever it is. */
        void onCommitEnded();

        /** A committer has got its first offset of this partition. */
        void onCommitterSeen(TopicPartition partition);

        /** A committer has ended, and has handed over its last offsets. */
        void onCommitterEnded(Set<TopicPartition> seen);

        void onTransactionCommitted(Map<TopicPartition, OffsetAndMetadata> offsets);

        /** There will be no more transactions. */
        void onTransactionsEnded();
    }

    private final Loop loop;
    private final String groupId;
    private final Owner owner;
    private final PendingResults pending = new PendingResults();
    private final CallbackQueue results = CallbackQueue.forResults();
    /** The answers of {@link #pending} whose offsets may be committed by now. */
    private final IdentityHashMap<CompletableFuture<?>, Boolean> sent = new IdentityHashMap<>();

    private final Set<Runnable> committers = ConcurrentHashMap.newKeySet();
    private final SourceTransactions transactions;
    private volatile boolean wantsCommitNow;
    private volatile boolean refusing;

    SourceCommits(Loop loop, String groupId, Owner owner) {
        this.loop = loop;
        this.groupId = groupId;
        this.owner = owner;
        this.transactions = new SourceTransactions(loop, this, pending, owner);
    }

    @Override
    public TransactionHandle transactions() {
        return transactions;
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public CallbackQueue results() {
        return results;
    }

    @Override
    public CompletionStage<Boolean> commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        CompletableFuture<Boolean> done = pending.open();
        if (!done.isDone()) {
            loop.execute(() -> commit(offsets, done));
        }
        return done;
    }

    private void commit(Map<TopicPartition, OffsetAndMetadata> offsets, CompletableFuture<Boolean> done) {
        if (refusing) {
            done.completeExceptionally(endedError());
            return;
        }
        Consumption consumption = owner.consumption();
        Map<TopicPartition, OffsetAndMetadata> own = new HashMap<>(offsets);
        own.keySet().removeIf(partition -> !consumption.owns(partition));
        if (own.size() < offsets.size()) {
            Map<TopicPartition, OffsetAndMetadata> revoked = new HashMap<>(offsets);
            revoked.keySet().removeAll(own.keySet());
            LOG.warn("group={} does not commit offsets={}, because their partitions were revoked", groupId, revoked);
        }
        if (own.isEmpty()) {
            answer(done, () -> done.complete(false));
        } else {
            sent.put(done, true);
            consumption.commit(
                    own,
                    () -> answer(done, () -> done.complete(true)),
                    failure -> answer(done, () -> done.completeExceptionally(ClientException.ofCommit(failure))));
        }
    }

    private void answer(CompletableFuture<Boolean> done, Runnable complete) {
        sent.remove(done);
        complete.run();
        owner.onCommitEnded();
    }

    @Override
    public boolean wantsCommitNow() {
        return wantsCommitNow;
    }

    @Override
    public void attach(Runnable committer, TopicPartition partition) {
        committers.add(committer);
        loop.execute(() -> owner.onCommitterSeen(partition));
    }

    @Override
    public void detach(Runnable committer, Set<TopicPartition> seen) {
        loop.execute(() -> {
            committers.remove(committer);
            owner.onCommitterEnded(seen);
        });
    }

    @Override
    public boolean hasEnded() {
        return refusing;
    }

    boolean hasCommitters() {
        return !committers.isEmpty();
    }

    /** Whether the source waits for commits from now on. */
    void setWantsCommitNow(boolean now) {
        boolean begins = now && !wantsCommitNow;
        wantsCommitNow = now;
        if (begins) {
            committers.forEach(Runnable::run);
        }
    }

    boolean isIdle() {
        return pending.isEmpty();
    }

    /** The source leaves its group, which would refuse further commits with a less clear error. */
    void refuseMore() {
        refusing = true;
    }

    /** The source has ended. Commits without a response fail. */
    void end() {
        refusing = true;
        ClientException unknown = ClientException.of(Failure.of(
                Failure.Remedy.UNKNOWN_OUTCOME, "the source has ended before the response to this commit", null));
        List.copyOf(sent.keySet()).forEach(answer -> answer.completeExceptionally(unknown));
        pending.end(endedError());
    }

    static ClientException endedError() {
        return ClientException.giveUp("the source has ended, so its offsets can no longer be committed", null);
    }
}
