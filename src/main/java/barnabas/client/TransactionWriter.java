package barnabas.client;

import akka.Done;
import akka.actor.Cancellable;
import barnabas.client.ConsumerMessage.TransactionalOffset;
import barnabas.client.net.Failure;
import barnabas.client.net.Reply;
import barnabas.client.transaction.TransactionCycle;
import barnabas.client.transaction.TransactionSession;
import barnabas.client.transaction.TransactionalProducer;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes envelopes in transactions, which also commit the offsets that accompany them. An envelope is done when its
 * transaction is committed. {@link TransactionCycle} decides when a transaction ends.
 *
 * <p>If the stream fails or is cancelled, the open transaction is aborted. The source reads its records again when the
 * stream is restarted.
 */
final class TransactionWriter<K, V> extends EnvelopeWriter<K, V, TransactionalOffset> {
    private static final Logger LOG = LoggerFactory.getLogger("barnabas.client");

    private final ProducerSettings<K, V> settings;
    private final Supervised supervised;
    private final SenderParts sender;
    private final TransactionCycle cycle = new TransactionCycle();
    private final CallbackQueue decisions = CallbackQueue.inOrder();
    private final Set<TransactionHandle> sources = new HashSet<>();
    /** Envelopes that have arrived while the transaction before them was ending. */
    private final ArrayDeque<Slot<K, V, TransactionalOffset>> queued = new ArrayDeque<>();
    /** Always the same object, because the sources recognize the committer by it. */
    private final Runnable commitNow = this::requestCommit;

    private GatheredTransaction<K, V> gathering = new GatheredTransaction<>();
    private @Nullable Cancellable timer;
    private @Nullable Throwable failure;
    private boolean flushing;
    private volatile boolean ready;

    /** @throws ClientException if a setting is invalid */
    TransactionWriter(
            Parts<K, V> parts, Listener<K, V, TransactionalOffset> listener, Supervised supervised, String id) {
        super(parts, listener);
        this.settings = parts.settings();
        this.supervised = supervised;
        this.sender = new SenderParts(
                actor(), parts.resolved(), this::onStreamFailure, settings.resolveTransactions(id), this::onReady);
    }

    @Override
    SenderParts sender() {
        return sender;
    }

    @Override
    boolean isReady() {
        return ready;
    }

    private void onReady() {
        cycle.start();
        if (!ready) {
            ready = true;
            listener().onChange();
        }
        advance();
    }

    @Override
    void onEnvelope(Slot<K, V, TransactionalOffset> slot) {
        queued.add(slot);
        advance();
    }

    @Override
    void onFlush() {
        flushing = true;
        onDue();
    }

    /** Called in the actor of a source. */
    private void requestCommit() {
        actor().execute(this::onDue);
    }

    private void onDue() {
        cycle.due();
        advance();
    }

    @Override
    void onStreamFailure(Throwable reason) {
        if (failure == null) {
            failure = reason;
            cycle.fail();
            advance();
        }
    }

    @Override
    void onClose() {
        onStreamFailure(ClientException.retry("the stream has ended before its transaction"));
    }

    /** A transaction that stays open would hold up readers until {@code transaction.timeout.ms}. */
    @Override
    public CompletionStage<Done> finish() {
        return drain().thenCompose(drained -> {
            onStreamFailure(RunningSource.terminatingError());
            return stopped().thenApply(reason -> drained);
        });
    }

    private void advance() {
        while (cycle.accepts() && !queued.isEmpty()) {
            addToTransaction(queued.removeFirst());
        }
        switch (cycle.next()) {
            case FLUSH -> sender.flush();
            case COMMIT -> commit();
            case ABORT -> sender.abort(this::onAborted);
            case WAIT -> {}
        }
    }

    private void addToTransaction(Slot<K, V, TransactionalOffset> slot) {
        TransactionalOffset offset = slot.passThrough();
        if (!offset.joinTransaction()) {
            LOG.warn("records made from {} are not written, because its partition was revoked", offset);
            slot.skip();
            finish(slot);
            return;
        }
        if (cycle.isEmpty()) {
            timer = actor().after(settings.eosCommitInterval(), this::onDue);
        }
        gathering.add(slot, offset);
        cycle.add();
        CommitHandle source = offset.handle().commits();
        if (sources.add(offset.handle())) {
            source.attach(commitNow, offset.partition());
        }
        if (slot.isSkipped() || slot.parts().isEmpty()) {
            cycle.acknowledge();
        } else {
            slot.send(sender::send, this::onAnswered);
        }
        boolean full =
                gathering.slots().size() >= settings.parallelism() || gathering.bytes() >= settings.bufferBytes();
        if (full || (queued.isEmpty() && (flushing || source.wantsCommitNow()))) {
            cycle.due();
        }
    }

    private void onAnswered(Slot<K, V, TransactionalOffset> slot) {
        ClientException refusal = slot.failure();
        if (failure != null) {
            return;
        }
        if (refusal == null) {
            cycle.acknowledge();
            advance();
        } else if (slot.parts().size() > 1) {
            onStreamFailure(refusal); // only an abort takes back the envelope's other records
        } else {
            CompletableFuture.supplyAsync(() -> supervised.stopsAt(refusal), decisions)
                    .exceptionally(broken -> true)
                    .thenAccept(stops -> actor().execute(() -> onDecided(slot, refusal, stops)));
        }
    }

    private void onDecided(Slot<K, V, TransactionalOffset> slot, ClientException refusal, boolean stops) {
        if (stops) {
            onStreamFailure(refusal);
        } else {
            slot.skip(); // its offset is committed, so it is not processed again
            cycle.acknowledge();
            advance();
        }
    }

    private void commit() {
        if (timer != null) {
            timer.cancel();
        }
        GatheredTransaction<K, V> ending = gathering;
        gathering = new GatheredTransaction<>();
        List<TransactionSession.Participant> groups = ending.sources().stream()
                .map(source -> participant(source, ending))
                .toList();
        sender.commit(groups, new Reply<>() {
            @Override
            public void done(Done done) {
                ending.sources().forEach(source -> source.committed(ending.offsets(source)));
                ending.slots().forEach(slot -> finish(slot));
                cycle.commitEnded();
                advance();
            }

            @Override
            public void failed(Failure reason) {
                cycle.commitEnded();
                onStreamFailure(ClientException.of(reason));
                advance();
            }
        });
        advance(); // the next transaction gathers meanwhile
    }

    private TransactionSession.Participant participant(
            TransactionHandle source, GatheredTransaction<K, V> transaction) {
        return new TransactionSession.Participant() {
            @Override
            public String groupId() {
                return source.groupId();
            }

            @Override
            public void commit(TransactionalProducer by, Reply<Done> reply) {
                source.commit(by, transaction.offsets(source))
                        .whenComplete((done, refusal) -> actor().execute(() -> {
                            if (refusal == null) {
                                reply.done(done);
                            } else {
                                reply.failed(ClientException.failure(refusal));
                            }
                        }));
            }
        };
    }

    /** @param reason why the transaction was not aborted, or null */
    private void onAborted(@Nullable Failure reason) {
        if (reason != null
                && reason.remedy() == Failure.Remedy.GIVE_UP
                && failure instanceof ClientException known
                && known.advice() == ClientException.Advice.RETRY) {
            failure = ClientException.of(reason);
        }
        stop(failure);
    }

    @Override
    public void onStopped(@Nullable Failure abrupt) {
        if (failure == null) {
            failure = ClientException.retry("the producer was closed");
        }
        super.onStopped(abrupt);
        // Only afterwards, so that the stream fails with the reason above, not with its consequence in the source.
        stopped()
                .thenRun(() -> sources.forEach(source -> {
                    source.end();
                    source.commits().detach(commitNow, Set.of());
                }));
    }
}
