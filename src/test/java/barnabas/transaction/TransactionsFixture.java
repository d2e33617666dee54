package barnabas.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.TopicPartition;
import barnabas.transaction.TransactionState.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Transactions with a log in memory, and with partitions that write each marker at once. Writes and markers can be held
 * back. The test also controls the time.
 */
final class TransactionsFixture {
    static final String ID = "payments";
    static final int TIMEOUT_MS = 60_000;
    static final TopicPartition P0 = new TopicPartition("orders", 0);
    static final TopicPartition P1 = new TopicPartition("orders", 1);
    static final TopicPartition OFFSETS = new TopicPartition("__consumer_offsets", 7);

    /** A request that may have been answered already. */
    final class Asked {
        private final long ticket;

        private Asked(long ticket) {
            this.ticket = ticket;
        }

        boolean isAnswered() {
            return answers.containsKey(ticket);
        }

        /** Whether the connection was closed instead of a response. */
        boolean isClosed() {
            return isAnswered() && answers.get(ticket) == null;
        }

        <M> M answer(Class<M> type) {
            assertThat(answers).as("the request is answered").containsKey(ticket);
            return type.cast(answers.get(ticket));
        }

        JoinResult joined() {
            return answer(JoinResult.class);
        }

        /** The identity in the response. */
        Identity identity() {
            assertThat(error()).isEqualTo(Errors.NONE);
            if (answers.get(ticket) instanceof EndTxnResponseData end) {
                return new Identity(end.producerId(), end.producerEpoch());
            }
            InitProducerIdResponseData init = answer(InitProducerIdResponseData.class);
            return new Identity(init.producerId(), init.producerEpoch());
        }

        Errors error() {
            Object answer = answer(Object.class);
            return switch (answer) {
                case InitProducerIdResponseData init -> Errors.forCode(init.errorCode());
                case EndTxnResponseData end -> Errors.forCode(end.errorCode());
                case AddOffsetsToTxnResponseData offsets -> Errors.forCode(offsets.errorCode());
                case AddPartitionsToTxnResponseData partitions ->
                    Errors.forCode(partitions
                            .resultsByTopicV3AndBelow()
                            .iterator()
                            .next()
                            .resultsByPartition()
                            .iterator()
                            .next()
                            .partitionErrorCode());
                case JoinResult join -> join.error();
                default -> (Errors) answer;
            };
        }
    }

    private final Map<Long, Object> answers = new HashMap<>();
    private final Map<Long, TransactionRequest> asked = new HashMap<>();
    private final Deque<Write> held = new ArrayDeque<>();
    private final TransactionSettings settings;
    private boolean holdsWrites;
    private boolean holdsMarkers;
    private long tickets;
    private long producerIds = 1000;
    private int coordinatorEpoch = 3;
    private Transactions transactions;

    final List<TransactionRecord> log = new ArrayList<>();
    /** The number of records in each write. */
    final List<Integer> writes = new ArrayList<>();
    /** The markers that partitions have got. */
    final List<End> ends = new ArrayList<>();

    final List<Notice> notices = new ArrayList<>();
    long nowMs = 1_000_000;
    /** Whether new producer ids are available. */
    boolean hasProducerIds = true;

    long connection = 1;

    TransactionsFixture() {
        this(TransactionSettings.DEFAULTS);
    }

    TransactionsFixture(TransactionSettings settings) {
        this.settings = settings;
        this.transactions = started();
    }

    private Transactions started() {
        Transactions started = new Transactions(
                settings, () -> hasProducerIds ? OptionalLong.of(++producerIds) : OptionalLong.empty());
        log.forEach(started::replay);
        transactions = started;
        take(started.serve(coordinatorEpoch, nowMs, connection));
        return started;
    }

    Transactions transactions() {
        return transactions;
    }

    // The log and the partitions

    /** Nothing is committed until {@link #commitHeld}. */
    void holdWrites() {
        holdsWrites = true;
    }

    void commitHeld() {
        holdsWrites = false;
        while (!held.isEmpty()) {
            commit(held.remove());
        }
    }

    void failHeld(Errors error) {
        holdsWrites = false;
        for (Write write : List.copyOf(held)) {
            held.remove(write);
            write.answersOnCommit()
                    .forEach(promise -> answers.put(
                            promise.ticket(), asked.get(promise.ticket()).refused(error)));
            take(transactions.failed(write, error, nowMs));
        }
    }

    /** Partitions do not respond to markers any more. */
    void holdMarkers() {
        holdsMarkers = true;
    }

    /** The partitions respond to all markers that they have not responded to. */
    void writeMarkers() {
        holdsMarkers = false;
        for (End end : List.copyOf(ends)) {
            respond(end, Errors.NONE);
        }
    }

    void respond(End end, Errors result) {
        take(transactions.onMarkerResult(end, result, nowMs));
    }

    End lastEnd() {
        return ends.getLast();
    }

    private void commit(Write write) {
        log.addAll(write.records());
        writes.add(write.records().size());
        write.answersOnCommit().forEach(promise -> answers.put(promise.ticket(), promise.response()));
        take(transactions.committed(write, nowMs));
    }

    void take(Step step) {
        step.answers().forEach(answer -> answers.put(answer.ticket(), answer.response()));
        notices.addAll(step.notices());
        for (Write write : step.writes()) {
            if (holdsWrites) {
                held.add(write);
            } else {
                commit(write);
            }
        }
        for (End end : step.ends()) {
            ends.add(end);
            if (!holdsMarkers) {
                respond(end, Errors.NONE);
            }
        }
    }

    /** Replaces the coordinator. The new one knows only what is committed. */
    void failOver() {
        held.clear();
        coordinatorEpoch++;
        transactions = started();
    }

    void pass(long ms) {
        long until = nowMs + ms;
        while (transactions.dueMs() <= until) {
            nowMs = Math.max(nowMs, transactions.dueMs());
            take(transactions.onTime(nowMs, true));
        }
        nowMs = until;
    }

    Status status() {
        return transactions.views().get(0).state().status();
    }

    @Nullable TransactionState lastRecord() {
        return log.getLast().state();
    }

    /** Sets the state of the transactional id, as if a former coordinator had written it. */
    void stored(TransactionState state) {
        log.add(new TransactionRecord(ID, state));
        failOver();
    }

    // Requests

    Asked ask(int version, TransactionRequest request) {
        long ticket = ++tickets;
        asked.put(ticket, request);
        take(transactions.on(new Caller(ticket, (short) version, "client", "/127.0.0.1", connection), request, nowMs));
        return new Asked(ticket);
    }

    static InitProducerIdRequestData initRequest(@Nullable Identity identity) {
        InitProducerIdRequestData request =
                new InitProducerIdRequestData().setTransactionalId(ID).setTransactionTimeoutMs(TIMEOUT_MS);
        return identity == null
                ? request
                : request.setProducerId(identity.producerId()).setProducerEpoch(identity.epoch());
    }

    Asked init(int version, @Nullable Identity identity) {
        return ask(version, new TransactionRequest.Init(initRequest(identity)));
    }

    /** Initializes a new producer. */
    Asked init() {
        return init(5, null);
    }

    /** A V1 client adds partitions to its transaction. */
    Asked add(Identity by, TopicPartition... partitions) {
        return add(3, by, partitions);
    }

    Asked add(int version, Identity by, TopicPartition... partitions) {
        AddPartitionsToTxnRequestData body = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(ID)
                .setV3AndBelowProducerId(by.producerId())
                .setV3AndBelowProducerEpoch(by.epoch());
        for (TopicPartition partition : partitions) {
            AddPartitionsToTxnTopic topic = body.v3AndBelowTopics().find(partition.topic());
            if (topic == null) {
                topic = new AddPartitionsToTxnTopic().setName(partition.topic());
                body.v3AndBelowTopics().add(topic);
            }
            topic.partitions().add(partition.partition());
        }
        return ask(version, new TransactionRequest.AddPartitions(body));
    }

    Asked addOffsets(int version, Identity by) {
        return ask(
                version,
                new TransactionRequest.AddOffsets(
                        new AddOffsetsToTxnRequestData()
                                .setTransactionalId(ID)
                                .setProducerId(by.producerId())
                                .setProducerEpoch(by.epoch())
                                .setGroupId("castle"),
                        OFFSETS));
    }

    /** The leader of a partition got the first batch of a V2 transaction. */
    Asked join(Identity by, TopicPartition partition) {
        return ofLeader(by, partition, true);
    }

    /** The leader of a partition got the first batch of a V1 transaction. */
    Asked verify(Identity by, TopicPartition partition) {
        return ofLeader(by, partition, false);
    }

    private Asked ofLeader(Identity by, TopicPartition partition, boolean adds) {
        long clientConnection = connection;
        connection = Caller.NO_CONNECTION;
        Asked asking = ask(
                0,
                new TransactionRequest.Join(
                        new JoinRequest(ID, by.producerId(), by.epoch(), partition, Uuid.ZERO_UUID, adds)));
        connection = clientConnection;
        return asking;
    }

    Asked end(int version, Identity by, boolean commit) {
        return ask(
                version,
                new TransactionRequest.End(new EndTxnRequestData()
                        .setTransactionalId(ID)
                        .setProducerId(by.producerId())
                        .setProducerEpoch(by.epoch())
                        .setCommitted(commit)));
    }

    Asked commit(int version, Identity by) {
        return end(version, by, true);
    }

    Asked abort(int version, Identity by) {
        return end(version, by, false);
    }
}
