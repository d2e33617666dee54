package barnabas.client;

import akka.Done;
import barnabas.client.net.Brokers;
import barnabas.client.net.ClientActor;
import barnabas.client.net.ConnectionOptions;
import barnabas.client.net.Failure;
import barnabas.client.net.Reply;
import barnabas.client.produce.OutgoingRecord;
import barnabas.client.produce.RecordSender;
import barnabas.client.transaction.TransactionSession;
import barnabas.client.transaction.TransactionalProducer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Joins the connections, the batches and the transactions of one {@link EnvelopeWriter}. Runs in its actor. */
final class SenderParts implements Brokers.Listener, TransactionSession.Owner {
    private final Consumer<Throwable> onFatal;
    private final Runnable ready;
    private final Brokers brokers;
    private final @Nullable TransactionSession transactions;
    private final RecordSender sender;
    private Consumer<Brokers> observer = any -> {};
    private boolean closed;

    /**
     * @param onFatal called if nothing can ever be sent, or the open transaction cannot be committed
     * @param options of the transactions; null to write without them
     * @param ready called whenever a transaction can begin
     */
    SenderParts(
            ClientActor actor,
            ProducerSettings.Resolved resolved,
            Consumer<Throwable> onFatal,
            TransactionSession.@Nullable Options options,
            Runnable ready) {
        this.onFatal = onFatal;
        this.ready = ready;
        ConnectionOptions connection = resolved.connection();
        this.brokers = new Brokers(actor, actor.links(connection), connection, this);
        this.transactions = options == null
                ? null
                : new TransactionSession(
                        actor,
                        brokers,
                        connection.requestTimeout().toMillis(),
                        connection::newRetryBackoff,
                        options,
                        this);
        this.sender = new RecordSender(
                actor, brokers, resolved.produce(), connection::newRetryBackoff, this::onFailed, transactions);
    }

    /** @param metadata called now, and whenever there is newer metadata */
    void start(Consumer<Brokers> metadata) {
        observer = metadata;
        observer.accept(brokers);
        brokers.refresh();
        if (transactions != null) {
            transactions.start();
        }
    }

    @Override
    public void onMetadata() {
        sender.onMetadata();
        observer.accept(brokers);
    }

    @Override
    public void onBroken(Failure failure) {
        onFailed(failure);
    }

    @Override
    public void onReady(TransactionalProducer producer) {
        sender.begin(producer);
        ready.run();
    }

    @Override
    public void onAdmitted() {
        sender.onAdmitted();
    }

    @Override
    public void onFailed(Failure failure) {
        if (!closed) {
            onFatal.accept(ClientException.of(failure));
        }
    }

    void send(OutgoingRecord record) {
        sender.send(record);
    }

    /** Commits offsets and the transaction. Everything sent must be acknowledged. */
    void commit(List<TransactionSession.Participant> groups, Reply<Done> reply) {
        sender.pauseUntilBegin();
        session().commit(groups, reply);
    }

    /**
     * Aborts the open transaction, if there is one.
     *
     * @param then gets the reason why this was not possible, or null
     */
    void abort(Consumer<@Nullable Failure> then) {
        sender.pauseUntilBegin();
        session().abort(then);
    }

    private TransactionSession session() {
        return Objects.requireNonNull(transactions, "the producer writes without transactions");
    }

    /** From now on, batches do not wait for more records. */
    void flush() {
        sender.stopLingering();
    }

    /** Disconnects, and fails all records without a result. */
    void abandon(Failure reason) {
        closed = true;
        sender.close();
        brokers.close(); // first, because a request that was not sent yet has written nothing
        sender.abandon(reason);
    }
}
