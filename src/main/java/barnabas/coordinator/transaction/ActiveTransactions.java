package barnabas.coordinator.transaction;

import barnabas.access.Session;
import barnabas.coordinator.CoordinatorRuntime;
import barnabas.coordinator.EncodedWrite;
import barnabas.coordinator.Lead;
import barnabas.coordinator.Origin;
import barnabas.coordinator.PipelinedQueue;
import barnabas.coordinator.StateMachine;
import barnabas.events.Events;
import barnabas.metrics.TransactionMeter;
import barnabas.model.TopicPartition;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import barnabas.transaction.Caller;
import barnabas.transaction.End;
import barnabas.transaction.EndRequest;
import barnabas.transaction.Notice;
import barnabas.transaction.OpenTransactionsRequest;
import barnabas.transaction.Step;
import barnabas.transaction.TransactionRecord;
import barnabas.transaction.TransactionRequest;
import barnabas.transaction.TransactionSettings;
import barnabas.transaction.TransactionView;
import barnabas.transaction.Transactions;
import barnabas.transaction.Write;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The state machine of one partition of {@code __transaction_state}. Carries out what {@link Transactions} decides. */
public final class ActiveTransactions implements StateMachine<TransactionRequest, Object, Write> {
    /** Ends transactions in their partitions, whichever brokers lead these. Thread-safe. */
    @FunctionalInterface
    public interface Markers {
        /**
         * Never fails. NONE if the marker is committed, or was not necessary.
         *
         * @param holdsLease whether the coordinator may still act
         */
        CompletionStage<Errors> end(TopicPartition partition, EndRequest request, BooleanSupplier holdsLease);
    }

    /**
     * What all transaction coordinators of a broker share.
     *
     * @param producerIds gives an id that no producer has, or none if there is none now. Thread-safe, and never fails
     * @param events gets what happens to transactions
     * @param meter counts it
     */
    public record Parts(
            TransactionSettings settings,
            Supplier<CompletionStage<OptionalLong>> producerIds,
            Markers markers,
            Events events,
            TransactionMeter meter)
            implements StateMachine.Factory {
        @Override
        public ActiveTransactions create(Lead lead) {
            return new ActiveTransactions(lead, this);
        }
    }

    private final Lead lead;
    private final Parts parts;
    private final ProducerIdStock producerIds = new ProducerIdStock();
    private final Transactions transactions;
    private final TransactionNotices notices;
    private final CoordinatorRuntime<TransactionRequest, Object, Write> runtime;
    private final long createdNanos;

    private ActiveTransactions(Lead lead, Parts parts) {
        this.lead = lead;
        this.parts = parts;
        this.transactions = new Transactions(parts.settings(), producerIds);
        this.notices = new TransactionNotices(parts.events(), parts.meter());
        this.createdNanos = lead.nanos().getAsLong();
        this.runtime = new CoordinatorRuntime<>("transactions", this, new PipelinedQueue<>(), lead);
    }

    @Override
    public CoordinatorRuntime<TransactionRequest, Object, Write> runtime() {
        return runtime;
    }

    @Override
    public boolean replay(BatchHeader batch, LogRecord record) {
        TransactionRecord decoded = TransactionRecordCodec.decode(record);
        if (decoded != null) {
            transactions.replay(decoded);
        }
        return decoded != null;
    }

    @Override
    public void begin() {
        parts.meter().loaded(lead.nanos().getAsLong() - createdNanos);
        // Whoever coordinated before, the connections of today's clients to this broker begin after this (rule X16).
        carryOut(transactions.serve(lead.epoch(), runtime.nowMs(), Session.newest()));
    }

    // Requests

    @Override
    public void decide(long ticket, TransactionRequest request, Origin origin) {
        Caller caller =
                new Caller(ticket, origin.version(), origin.clientId(), origin.clientHost(), origin.connection());
        carryOut(transactions.on(caller, request, runtime.nowMs()));
    }

    @Override
    public void afterInput() {
        producerIds.fill(parts.producerIds(), lead.work());
    }

    TransactionCoordinators.Views views() {
        return new TransactionCoordinators.Views(Errors.NONE, lead.isValid() ? transactions.views() : List.of());
    }

    List<TransactionView> open() {
        return lead.isValid() ? transactions.open() : List.of();
    }

    TransactionCoordinators.View view(String transactionalId) {
        return lead.isValid()
                ? new TransactionCoordinators.View(Errors.NONE, transactions.view(transactionalId))
                : new TransactionCoordinators.View(Errors.NOT_COORDINATOR, null);
    }

    /** The producers that have the partition in a transaction. Null if another broker may coordinate these now. */
    @Nullable Set<Long> find(OpenTransactionsRequest request) {
        return lead.isValid() ? transactions.find(request) : null;
    }

    void topicDeleted(String topic) {
        carryOut(transactions.topicDeleted(topic, runtime.nowMs()));
    }

    void leaderChanged(TopicPartition partition) {
        carryOut(transactions.leaderChanged(partition));
    }

    // Steps, their markers and their writes

    private void carryOut(Step step) {
        runtime.carryOut(step, this::sendMarkersAndNotices);
    }

    private void sendMarkersAndNotices(Step step) {
        if (!step.ends().isEmpty()) {
            // Leaders on this broker write their markers on the same thread, and the client waits for its response.
            lead.work().later(() -> step.ends().forEach(this::sendMarker));
        }
        for (Notice notice : step.notices()) {
            notices.report(notice, runtime.nowMs());
        }
    }

    private void sendMarker(End end) {
        lead.work()
                .whenDone(
                        parts.markers().end(end.partition(), end.request(), lead::isValid),
                        (result, failure) -> carryOut(transactions.onMarkerResult(
                                end, result == null ? Errors.UNKNOWN_SERVER_ERROR : result, runtime.nowMs())));
    }

    @Override
    public EncodedWrite<Write> encode(Write write, long timestamp) {
        return EncodedWrite.of(write, write.records(), record -> TransactionRecordCodec.encode(record, timestamp));
    }

    @Override
    public String describe(Write write) {
        return "transactional-id=" + write.transactionalId();
    }

    @Override
    public void committed(Write write, long firstOffset) {
        carryOut(transactions.committed(write, runtime.nowMs()));
    }

    @Override
    public void failed(Write write, Errors error) {
        carryOut(transactions.failed(write, error, runtime.nowMs()));
    }

    @Override
    public long dueMs() {
        return transactions.dueMs();
    }

    @Override
    public void onTime(boolean mayExpire) {
        carryOut(transactions.onTime(runtime.nowMs(), mayExpire));
    }
}
