package barnabas.simulation.transaction;

import barnabas.group.GroupRequest;
import barnabas.group.TransactionalProducer;
import barnabas.partition.TransactionalSender;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.simulation.World;
import barnabas.simulation.transaction.Transaction.Outcome;
import barnabas.transaction.TransactionRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A transactional producer that behaves like Kafka's Java client, with one transaction after the other. */
final class Client {
    static final int TIMEOUT_MS = 3000;
    private static final long PRODUCE_TIMEOUT_MS = 400;
    private static final long DELIVERY_TIMEOUT_MS = 2500;

    final String transactionalId;
    /** Tells the producers with the same transactional id apart. */
    final int instance;

    private final boolean isV2;
    /** Null unless the client uses two-phase commit. */
    private final @Nullable ExternalCoordinator external;

    private final World world;
    private final Network network;
    private final List<Partition> partitions;
    private final History history;
    private final Connections<TransactionRequest> connections;
    private final Connections<GroupRequest> groups;
    private final Partition offsets;
    private final LongSupplier pausesMs;
    private final Runnable onFatal;
    private final Map<Partition, Integer> sequences = new HashMap<>();

    private long producerId = -1;
    private short producerEpoch = -1;
    private int transactions;
    private boolean isStopped;
    private boolean isCrashed;
    private boolean needsNewEpoch;

    Client(
            Simulation simulation,
            String transactionalId,
            int instance,
            boolean isV2,
            @Nullable ExternalCoordinator external,
            Runnable onFatal) {
        this.external = external;
        this.transactionalId = transactionalId;
        this.instance = instance;
        this.isV2 = isV2;
        this.world = simulation.world;
        this.network = simulation.network;
        this.partitions = simulation.partitions;
        this.history = simulation.history;
        this.connections = new Connections<>(world, network, simulation.coordinator, simulation.numbers, toString());
        this.groups = new Connections<>(world, network, simulation.groups, simulation.numbers, toString());
        this.offsets = simulation.offsets;
        this.pausesMs = simulation::pauseMs;
        this.onFatal = onFatal;
    }

    /** The process ends. Its requests may still arrive. */
    void crash() {
        isStopped = true;
        isCrashed = true;
        connections.close();
        groups.close();
    }

    /** No new transaction begins. */
    void stop() {
        isStopped = true;
    }

    private void fail(Errors error) {
        if (!isStopped) {
            history.failed(this, error);
            crash();
            onFatal.run();
        }
    }

    // InitProducerId

    void initialize() {
        InitProducerIdRequestData body = new InitProducerIdRequestData()
                .setTransactionalId(transactionalId)
                .setTransactionTimeoutMs(TIMEOUT_MS)
                .setProducerId(producerId)
                .setProducerEpoch(producerEpoch)
                .setEnable2Pc(external != null)
                .setKeepPreparedTxn(external != null);
        connections.ask(external == null ? 5 : 6, new TransactionRequest.Init(body), response -> {
            InitProducerIdResponseData init = (InitProducerIdResponseData) response;
            if (init.errorCode() != Errors.NONE.code()) {
                fail(Errors.forCode(init.errorCode()));
                return;
            }
            identify(init.producerId(), init.producerEpoch());
            needsNewEpoch = false;
            if (external == null || !completes(init, external)) {
                history.initialized(this, producerId, producerEpoch);
                world.after(pausesMs.getAsLong(), this::begin);
            }
        });
    }

    /** Ends what an earlier producer has left. Returns false if there is nothing. */
    private boolean completes(InitProducerIdResponseData init, ExternalCoordinator decides) {
        if (!decides.isNewest(this)) {
            // The newest producer may have prepared what this one would abort.
            crash();
            return true;
        }
        ExternalCoordinator.Prepared prepared = decides.prepared();
        boolean isOpen = init.ongoingTxnProducerId() >= 0;
        if (prepared != null) {
            if (isOpen && !prepared.has(init.ongoingTxnProducerId(), init.ongoingTxnProducerEpoch())) {
                throw new AssertionError("X46: " + this + " gets another transaction instead of " + prepared);
            }
            end(prepared.transaction(), prepared.commits());
        } else if (isOpen) {
            end(null, false);
        }
        return prepared != null || isOpen;
    }

    private void identify(long newProducerId, short newProducerEpoch) {
        if (newProducerId != producerId || newProducerEpoch != producerEpoch) {
            sequences.clear();
        }
        producerId = newProducerId;
        producerEpoch = newProducerEpoch;
        history.identified(this, producerId, producerEpoch);
    }

    // Records

    private void begin() {
        if (isStopped) {
            return;
        }
        Transaction transaction = new Transaction(this, ++transactions);
        history.begun(transaction);
        List<Partition> chosen = new ArrayList<>();
        int first = world.index(partitions.size());
        for (Partition partition : partitions) {
            if (partition == partitions.get(first) || world.chance(0.2)) {
                chosen.add(partition);
            }
        }
        String group = world.chance(0.3) ? "group-" + world.index(2) : null;
        if (isV2) {
            write(transaction, chosen, group);
            return;
        }
        AddPartitionsToTxnRequestData body = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(transactionalId)
                .setV3AndBelowProducerId(producerId)
                .setV3AndBelowProducerEpoch(producerEpoch);
        for (Partition partition : chosen) {
            AddPartitionsToTxnTopic topic = body.v3AndBelowTopics().find(partition.name.topic());
            if (topic == null) {
                topic = new AddPartitionsToTxnTopic().setName(partition.name.topic());
                body.v3AndBelowTopics().add(topic);
            }
            topic.partitions().add(partition.name.partition());
        }
        connections.ask(3, new TransactionRequest.AddPartitions(body), response -> {
            if (Connections.errorOf(response) != Errors.NONE) {
                fail(Connections.errorOf(response));
            } else if (group == null) {
                write(transaction, chosen, null);
            } else {
                addOffsets(transaction, chosen, group);
            }
        });
    }

    private void addOffsets(Transaction transaction, List<Partition> chosen, String group) {
        AddOffsetsToTxnRequestData body = new AddOffsetsToTxnRequestData()
                .setTransactionalId(transactionalId)
                .setProducerId(producerId)
                .setProducerEpoch(producerEpoch)
                .setGroupId(group);
        connections.ask(3, new TransactionRequest.AddOffsets(body, offsets.name), response -> {
            if (Connections.errorOf(response) == Errors.NONE) {
                write(transaction, chosen, group);
            } else {
                fail(Connections.errorOf(response));
            }
        });
    }

    /** Sends records, and offsets of a group if there is one. Then the transaction ends. */
    private void write(Transaction transaction, List<Partition> chosen, @Nullable String group) {
        int[] missing = {0};
        boolean[] isFailed = new boolean[1];
        Consumer<Boolean> then = result -> {
            isFailed[0] |= !result;
            if (--missing[0] == 0) {
                long pauseMs = network.isFaulty() && world.chance(0.03) ? TIMEOUT_MS : 0;
                boolean commits = !isFailed[0] && world.chance(0.85);
                if (external != null
                        && !isFailed[0]
                        && !external.prepares(
                                new ExternalCoordinator.Prepared(transaction, commits, producerId, producerEpoch))) {
                    crash();
                    return;
                }
                world.after(pauseMs + world.between(0, 10), () -> end(transaction, commits));
            }
        };
        for (Partition partition : chosen) {
            // Requests can overtake each other here. Only the newer protocol recognizes the first one (rule X21).
            int count = (int) world.between(1, 3);
            int inFlight = isV2 ? count : 1;
            for (int each = 0; each < inFlight; each++) {
                missing[0]++;
                produce(transaction, partition, count / inFlight, then);
            }
        }
        if (group != null) {
            missing[0]++;
            commitOffset(transaction, group, then);
        }
    }

    /** Sends some records, one after the other. */
    private void produce(Transaction transaction, Partition partition, int count, Consumer<Boolean> then) {
        int sequence = sequences.getOrDefault(partition, 0);
        sequences.put(partition, sequence + 1);
        int value = history.nextValue(transaction);
        BatchFields fields = new BatchFields(0, -1, producerId, producerEpoch, sequence, true, false);
        // The value is in the timestamp, so that the header shows it.
        Supplier<ByteBuffer> batch =
                () -> RecordBatches.build(fields, List.of(LogRecord.of(value, null, ByteBuffer.allocate(0))));
        send(batch, partition, world.nowMs() + DELIVERY_TIMEOUT_MS, result -> {
            if (!result) {
                // It is unknown whether the partition has the record. Only a new epoch makes that harmless.
                needsNewEpoch = true;
                then.accept(false);
                return;
            }
            transaction.acked.add(new Transaction.Acked(partition, value));
            if (count > 1) {
                produce(transaction, partition, count - 1, then);
            } else {
                then.accept(true);
            }
        });
    }

    private void commitOffset(Transaction transaction, String group, Consumer<Boolean> then) {
        int value = history.nextValue(transaction);
        GroupRequest.CommitTransactionalOffsets request = new GroupRequest.CommitTransactionalOffsets(
                transactionalId, new TransactionalProducer(producerId, producerEpoch), commit(group, value));
        groups.ask(isV2 ? 5 : 3, request, response -> {
            boolean isDone = Connections.errorOf(response) == Errors.NONE;
            if (isDone) {
                transaction.acked.add(new Transaction.Acked(offsets, value));
            }
            then.accept(isDone);
        });
    }

    static OffsetCommitRequestData commit(String group, int offset) {
        return new OffsetCommitRequestData()
                .setGroupId(group)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("inputs")
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset)))));
    }

    private void send(Supplier<ByteBuffer> batch, Partition partition, long untilMs, Consumer<Boolean> then) {
        boolean[] isOver = new boolean[1];
        Runnable again = () -> {
            if (isCrashed) {
                return;
            } else if (world.nowMs() >= untilMs) {
                then.accept(false);
            } else {
                send(batch, partition, untilMs, then);
            }
        };
        network.deliver(() -> partition
                .produce(batch.get(), new TransactionalSender(transactionalId, isV2, false))
                .thenAccept(answer -> network.deliver(() -> {
                    if (!isOver[0]) {
                        isOver[0] = true;
                        if (answer.error() == Errors.NONE) {
                            then.accept(true);
                        } else if (isRetriable(answer.error()) && !partition.isDeleted()) {
                            world.after(world.between(5, 30), again);
                        } else {
                            then.accept(false);
                        }
                    }
                })));
        world.after(PRODUCE_TIMEOUT_MS, () -> {
            if (!isOver[0]) {
                isOver[0] = true;
                again.run();
            }
        });
    }

    private static boolean isRetriable(Errors error) {
        return switch (error) {
            case COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    CONCURRENT_TRANSACTIONS,
                    NOT_LEADER_OR_FOLLOWER,
                    REQUEST_TIMED_OUT,
                    OUT_OF_ORDER_SEQUENCE_NUMBER -> true;
            default -> false;
        };
    }

    // EndTxn

    /** @param transaction null if an earlier producer has begun it */
    private void end(@Nullable Transaction transaction, boolean commits) {
        if (transaction != null) {
            transaction.mayCommit |= commits;
        }
        EndTxnRequestData body = new EndTxnRequestData()
                .setTransactionalId(transactionalId)
                .setProducerId(producerId)
                .setProducerEpoch(producerEpoch)
                .setCommitted(commits);
        connections.ask(isV2 ? 5 : 3, new TransactionRequest.End(body), response -> {
            EndTxnResponseData end = (EndTxnResponseData) response;
            Errors error = Errors.forCode(end.errorCode());
            if (error == Errors.TRANSACTION_ABORTABLE && external != null) {
                throw new AssertionError("X46: nobody but its client may abort " + transaction);
            } else if (error == Errors.TRANSACTION_ABORTABLE && commits) {
                end(transaction, false);
            } else if (error != Errors.NONE) {
                fail(error);
            } else {
                if (transaction != null) {
                    transaction.outcome = commits ? Outcome.COMMITTED : Outcome.ABORTED;
                    history.ended(transaction);
                }
                if (external != null) {
                    external.confirmed(transaction);
                }
                if (isV2) {
                    identify(end.producerId(), end.producerEpoch());
                    needsNewEpoch = false;
                }
                if (needsNewEpoch) {
                    initialize();
                } else {
                    world.after(pausesMs.getAsLong(), this::begin);
                }
            }
        });
    }

    @Override
    public String toString() {
        return transactionalId + "/" + instance;
    }
}
