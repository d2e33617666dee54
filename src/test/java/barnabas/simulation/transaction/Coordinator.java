package barnabas.simulation.transaction;

import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.simulation.World;
import barnabas.transaction.Answer;
import barnabas.transaction.Caller;
import barnabas.transaction.End;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import barnabas.transaction.OpenTransactionsRequest;
import barnabas.transaction.Step;
import barnabas.transaction.TransactionRecord;
import barnabas.transaction.TransactionRequest;
import barnabas.transaction.TransactionSettings;
import barnabas.transaction.TransactionState;
import barnabas.transaction.Transactions;
import barnabas.transaction.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what {@link Transactions} decides, as the coordinator's actor does. It moves from broker to broker, and
 * writes that are not committed may be lost then.
 */
final class Coordinator implements Partition.Coordination, Server<TransactionRequest> {
    static final int BROKERS = 3;

    private static final long CLOCK_MS = 1_000_000_000;
    private static final long FIRST_PRODUCER_ID = 1000;
    private static final long MARKER_TIMEOUT_MS = 1500;

    private record Ask(TransactionRequest request, Consumer<@Nullable Object> reply) {}

    private final World world;
    private final Network network;
    private final Connections.Numbers numbers;
    private final Flaw flaw;
    private final Metadata metadata;
    private final Map<PartitionId, Partition> partitions = new HashMap<>();
    private final List<TransactionRecord> log = new ArrayList<>();
    private final List<TransactionRecord> uncommitted = new ArrayList<>();
    private long producerIds = FIRST_PRODUCER_ID;
    private int epoch;
    private int broker;
    private long tickets;

    // What a coordinator loses when it moves.
    private @Nullable Transactions transactions;
    private Map<Long, Ask> asked = new HashMap<>();
    private List<Write> queue = new ArrayList<>();
    private List<Write> appending = new ArrayList<>();
    private List<String> deletedMeanwhile = new ArrayList<>();
    private boolean isCutOff;
    private long clockSkewMs;
    private long timerMs = Long.MAX_VALUE;

    Coordinator(World world, Network network, Connections.Numbers numbers, Metadata metadata, Flaw flaw) {
        this.metadata = metadata;
        this.numbers = numbers;
        this.world = world;
        this.network = network;
        this.flaw = flaw;
    }

    void add(Partition partition) {
        partitions.put(
                new PartitionId(partition.name.topic(), partition.name.partition(), partition.topicId), partition);
    }

    @Override
    public int broker() {
        return broker;
    }

    private long nowMs() {
        return CLOCK_MS + world.nowMs() + clockSkewMs;
    }

    /** The producer of this transactional id has used almost all of its epochs. */
    void hasFewEpochs(String transactionalId) {
        log.add(new TransactionRecord(
                transactionalId,
                new TransactionState(
                        log.size(),
                        TransactionState.NONE,
                        TransactionState.NONE,
                        (short) 32760,
                        (short) TransactionState.NONE,
                        1000,
                        TransactionState.Status.EMPTY,
                        Set.of(),
                        0,
                        TransactionState.NONE,
                        (short) 0)));
    }

    /** A broker has learned that a topic was deleted. */
    void topicDeleted(String topic, int onBroker) {
        if (onBroker == broker) {
            if (transactions == null) {
                deletedMeanwhile.add(topic);
            } else {
                carryOut(transactions.topicDeleted(topic, nowMs()));
            }
        }
    }

    // Taking over

    /** The coordinator goes on for a while, but commits nothing any more. Then it moves. */
    void failOver() {
        if (!isCutOff) {
            isCutOff = true;
            world.after(world.between(0, 40), this::move);
        }
    }

    /** Of the batch that is being appended, either everything is committed or nothing. */
    private void move() {
        isCutOff = false;
        List<Write> lost = new ArrayList<>(queue);
        if (world.chance(0.5)) {
            appending.forEach(write -> log.addAll(write.records()));
        } else {
            lost.addAll(0, appending);
        }
        if (flaw == Flaw.KEEPS_UNCOMMITTED_STATE) {
            lost.forEach(write -> uncommitted.addAll(write.records()));
        }
        transactions = null;
        asked = new HashMap<>();
        queue = new ArrayList<>();
        appending = new ArrayList<>();
        deletedMeanwhile = new ArrayList<>();
        broker = world.index(BROKERS);
        epoch++;
        int now = epoch;
        world.after(world.between(5, 300), () -> {
            if (epoch == now) {
                takeOver();
            }
        });
    }

    void takeOver() {
        long skewMaxMs = world.chance(0.2) ? 100_000 : 2000;
        clockSkewMs = network.isFaulty() ? world.between(-skewMaxMs, skewMaxMs) : 0;
        Transactions loaded = new Transactions(TransactionSettings.DEFAULTS, () -> OptionalLong.of(producerIds++));
        log.forEach(
                record -> loaded.replay(flaw == Flaw.FORGETS_WHO_WAS_FENCED ? FlawedState.forgetful(record) : record));
        uncommitted.forEach(loaded::replay);
        uncommitted.clear();
        transactions = loaded;
        timerMs = Long.MAX_VALUE;
        Step step = loaded.serve(epoch, nowMs(), numbers.last());
        carryOut(flaw == Flaw.FORGETS_MARKERS ? FlawedState.withoutMarkers(step) : step);
        deletedMeanwhile.forEach(topic -> carryOut(loaded.topicDeleted(topic, nowMs())));
    }

    // Requests

    @Override
    public void ask(
            int toBroker,
            long connection,
            int version,
            String client,
            TransactionRequest request,
            Consumer<@Nullable Object> reply) {
        Transactions serving = transactions;
        if (toBroker != broker || serving == null) {
            reply.accept(
                    request.refused(toBroker == broker ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.NOT_COORDINATOR));
            return;
        }
        if (request instanceof TransactionRequest.AddPartitions add && namesUnknownTopic(add)) {
            reply.accept(request.refused(Errors.UNKNOWN_TOPIC_OR_PARTITION));
            return;
        }
        if (flaw == Flaw.PREPARED_TRANSACTIONS_TIME_OUT && request instanceof TransactionRequest.Init init) {
            init.body().setEnable2Pc(false);
        }
        long ticket = tickets++;
        asked.put(ticket, new Ask(request, reply));
        long number = flaw == Flaw.ACCEPTS_OLD_CONNECTIONS ? Caller.NO_CONNECTION : connection;
        carryOut(serving.on(new Caller(ticket, (short) version, client, "", number), request, nowMs()));
    }

    private boolean namesUnknownTopic(TransactionRequest.AddPartitions add) {
        return add.body().v3AndBelowTopics().stream().anyMatch(topic -> metadata.topic(broker, topic.name()) == null);
    }

    @Override
    public void join(JoinRequest request, Consumer<JoinResult> then) {
        network.deliver(() -> {
            Uuid known = metadata.topic(broker, request.partition().topic());
            if (!request.topicId().equals(known) && flaw != Flaw.UNKNOWN_TOPICS_JOIN) {
                then.accept(JoinResult.refused(Errors.COORDINATOR_NOT_AVAILABLE));
                return;
            }
            ask(
                    broker,
                    Caller.NO_CONNECTION,
                    0,
                    "",
                    new TransactionRequest.Join(request),
                    result -> network.deliver(() -> then.accept((JoinResult) result)));
        });
    }

    private void answer(Answer answer) {
        Ask ask = asked.remove(answer.ticket());
        if (ask != null) {
            ask.reply().accept(answer.response());
        }
    }

    // Carrying out

    private void carryOut(Step step) {
        step.answers().forEach(this::answer);
        for (Write write : step.writes()) {
            if (flaw == Flaw.ANSWERS_BEFORE_THE_COMMIT) {
                write.answersOnCommit().forEach(this::answer);
            }
            queue.add(flaw == Flaw.ABORTS_RAISE_THE_EPOCH_TWICE ? FlawedState.raised(write) : write);
        }
        append();
        step.ends().forEach(this::send);
        setTimer();
    }

    private void append() {
        if (queue.isEmpty() || !appending.isEmpty()) {
            return;
        }
        List<Write> batch = queue;
        queue = new ArrayList<>();
        appending = batch;
        int now = epoch;
        world.after(world.between(1, 8), () -> {
            if (epoch == now && !isCutOff) {
                appending = new ArrayList<>();
                if (network.isFaulty() && world.chance(0.01)) {
                    batch.forEach(this::fail);
                } else {
                    batch.forEach(write -> log.addAll(write.records()));
                    batch.forEach(this::commit);
                }
                append();
            }
        });
    }

    private void commit(Write write) {
        write.answersOnCommit().forEach(this::answer);
        carryOut(serving().committed(write, nowMs()));
    }

    private void fail(Write write) {
        write.answersOnCommit().forEach(promise -> {
            Ask ask = asked.get(promise.ticket());
            if (ask != null) {
                answer(new Answer(promise.ticket(), ask.request().refused(Errors.COORDINATOR_NOT_AVAILABLE)));
            }
        });
        carryOut(serving().failed(write, Errors.COORDINATOR_NOT_AVAILABLE, nowMs()));
    }

    private Transactions serving() {
        if (transactions == null) {
            throw new IllegalStateException("the coordinator is loading");
        }
        return transactions;
    }

    private void setTimer() {
        long due = serving().dueMs();
        if (due < timerMs) {
            timerMs = due;
            int now = epoch;
            world.after(due - nowMs(), () -> {
                if (epoch == now && timerMs == due) {
                    timerMs = Long.MAX_VALUE;
                    carryOut(serving().onTime(nowMs(), true));
                }
            });
        }
    }

    // Markers

    private void send(End end) {
        int now = epoch;
        boolean[] isAnswered = new boolean[1];
        Consumer<Errors> then = result -> {
            if (!isAnswered[0] && epoch == now) {
                isAnswered[0] = true;
                if (flaw != Flaw.BEGINS_BEFORE_THE_MARKERS) {
                    carryOut(serving().onMarkerResult(end, result, nowMs()));
                } else if (result != Errors.NONE) {
                    world.after(50, () -> {
                        if (epoch == now) {
                            send(end);
                        }
                    });
                }
            }
        };
        Uuid topic = metadata.topic(broker, end.partition().topic());
        Partition partition = topic == null
                ? null
                : partitions.get(
                        new PartitionId(end.partition().topic(), end.partition().partition(), topic));
        if (partition == null) {
            world.after(0, () -> then.accept(Errors.UNKNOWN_TOPIC_OR_PARTITION));
            return;
        }
        EndRequest request = end.request().withLeaderEpoch(partition.log.leaderEpoch());
        EndRequest sent = flaw == Flaw.TRANSACTIONS_HAVE_NO_NUMBER ? FlawedState.withoutNumber(request) : request;
        network.deliver(() -> partition.end(sent, result -> network.deliver(() -> then.accept(result))));
        if (network.isFaulty() && world.chance(0.05)) {
            // a copy that arrives late
            world.after(world.between(1, 5000), () -> partition.end(sent, ignored -> {}));
        }
        if (network.isFaulty() && !request.commit() && world.chance(0.3)) {
            Operator.abort(request, partition, world);
        }
        world.after(MARKER_TIMEOUT_MS, () -> then.accept(Errors.REQUEST_TIMED_OUT));
        if (flaw == Flaw.BEGINS_BEFORE_THE_MARKERS) {
            world.after(0, () -> {
                if (epoch == now) {
                    carryOut(serving().onMarkerResult(end, Errors.NONE, nowMs()));
                }
            });
        }
    }

    // What the checks need

    /** Whether the partition belongs to a transaction of the producer that is open or ending. */
    boolean isOpen(String transactionalId, long producerId, TopicPartition partition) {
        if (transactions != null) {
            return !transactions
                    .find(new OpenTransactionsRequest(partition, Set.of(producerId)))
                    .isEmpty();
        }
        for (int last = log.size() - 1; last >= 0; last--) {
            TransactionState state = log.get(last).state();
            if (state != null && log.get(last).transactionalId().equals(transactionalId)) {
                return state.producerId() == producerId && state.partitions().contains(partition);
            }
        }
        return false;
    }

    /** The transactional ids whose last transaction has not ended. */
    List<String> open() {
        return serving().views().stream()
                .filter(view -> !view.partitions().isEmpty())
                .map(view -> view.transactionalId() + " " + view.state().status())
                .toList();
    }
}
