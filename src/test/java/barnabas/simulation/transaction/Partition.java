package barnabas.simulation.transaction;

import barnabas.coordinator.group.SimulatedGroups;
import barnabas.log.producer.ProducerStates;
import barnabas.log.producer.ProducerStates.Active;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.partition.ProduceResult;
import barnabas.partition.SimulatedLeader;
import barnabas.partition.TransactionalSender;
import barnabas.records.BatchHeader;
import barnabas.records.RecordBatches;
import barnabas.simulation.World;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A partition. Its leader uses the real rules, and {@link PartitionLog} is its log. */
final class Partition implements SimulatedLeader.Host {
    /** How a leader reaches the coordinator. The response may never come. */
    interface Coordination {
        void join(JoinRequest request, Consumer<JoinResult> then);
    }

    private static final int REQUEST_TIMEOUT_MS = 1000;
    private static final long JOIN_TIMEOUT_MS = 1000;

    final TopicPartition name;
    final Uuid topicId;
    final PartitionLog log;
    private final World world;
    private final Coordination coordination;
    private final History history;
    private final Flaw flaw;
    private SimulatedLeader leader;
    /** The coordinator of groups beside the leader. Null for other partitions. */
    private @Nullable GroupServer groups;

    private boolean isExpiring;
    private boolean isDeleted;

    Partition(TopicPartition name, Uuid topicId, Simulation simulation) {
        this.name = name;
        this.topicId = topicId;
        this.world = simulation.world;
        this.coordination = simulation.coordinator;
        this.history = simulation.history;
        this.flaw = simulation.flaw;
        this.log = new PartitionLog(world, simulation.network, flaw, () -> leader().committed());
        this.leader = lead();
    }

    private SimulatedLeader leader() {
        return leader;
    }

    private SimulatedLeader lead() {
        return new SimulatedLeader(new PartitionId(name.topic(), name.partition(), topicId), log.leaderEpoch(), this);
    }

    void changeLeader() {
        leader.resign();
        log.changeLeader();
        leader = lead();
        if (!log.isCommitted()) {
            // Rule L2: this commits the end of the log.
            ByteBuffer batch = RecordBatches.leaderChange(
                    log.leader().endOffset(), log.leaderEpoch(), nowMs(), log.leaderNumber(), Set.of(0, 1, 2));
            log.append(Entry.of(BatchHeader.read(batch, 0), batch, List.of()));
        }
        if (groups != null) {
            groups.leaderChanged();
        }
    }

    /** The groups are coordinated beside the leader, and end their transactions themselves. */
    void coordinates(GroupServer newGroups) {
        groups = newGroups;
    }

    void delete() {
        isDeleted = true;
        leader.resign();
    }

    boolean isDeleted() {
        return isDeleted;
    }

    /** Whether this is a partition of {@code __consumer_offsets}. */
    boolean hasGroups() {
        return name.topic().equals(Topic.GROUP_METADATA_TOPIC_NAME);
    }

    void later(long delayMs, Runnable then) {
        world.after(delayMs, then);
    }

    // What the leader needs

    @Override
    public long nowMs() {
        return world.nowMs();
    }

    @Override
    public long endOffset() {
        return log.leader().endOffset();
    }

    @Override
    public long highWatermark() {
        return log.leader().highWatermark();
    }

    @Override
    public boolean hasWritten() {
        return log.hasWritten() || flaw == Flaw.SKIPS_MARKERS_IN_A_NEW_EPOCH;
    }

    @Override
    public ProducerStates producers() {
        return log.leader().producers();
    }

    @Override
    public void append(BatchHeader header, ByteBuffer batch) {
        List<Integer> values = List.of();
        if (!header.isControl()) {
            values = hasGroups()
                    ? SimulatedGroups.offsetsIn(batch).stream()
                            .map(committed -> (int) committed.offset().offset())
                            .toList()
                    : List.of((int) header.maxTimestamp());
            history.appended(header, values, this);
        }
        log.append(Entry.of(header, batch, values));
    }

    @Override
    public void whenWritten(Runnable then) {
        world.after(world.between(0, 2), then);
    }

    @Override
    public void ask(JoinRequest question, Consumer<JoinResult> then) {
        if (flaw == Flaw.APPENDS_WITHOUT_ASKING) {
            world.after(0, () -> then.accept(new JoinResult(Errors.NONE, 0)));
            return;
        }
        boolean[] isAnswered = new boolean[1];
        Consumer<JoinResult> first = result -> {
            if (!isAnswered[0]) {
                isAnswered[0] = true;
                then.accept(result);
            }
        };
        coordination.join(question, first);
        world.after(JOIN_TIMEOUT_MS, () -> first.accept(JoinResult.refused(Errors.COORDINATOR_NOT_AVAILABLE)));
    }

    // Requests

    /** @param by null if a coordinator has built the batch */
    CompletableFuture<ProduceResult> produce(ByteBuffer batch, @Nullable TransactionalSender by) {
        CompletableFuture<ProduceResult> result = leader.produce(batch, by, REQUEST_TIMEOUT_MS);
        expireLater();
        return result;
    }

    private void expireLater() {
        if (!isExpiring) {
            isExpiring = true;
            world.after(REQUEST_TIMEOUT_MS / 2, () -> {
                isExpiring = false;
                leader.expire();
                if (!leader.isIdle()) {
                    expireLater();
                }
            });
        }
    }

    void end(EndRequest request, Consumer<Errors> reply) {
        if (groups != null) {
            groups.end(request, reply);
        } else {
            endInLog(request, reply);
        }
    }

    void endInLog(EndRequest request, Consumer<Errors> reply) {
        long producerId = request.producerId();
        if (flaw == Flaw.MARKERS_WAIT_FOR_BATCHES && leader.isAsking(producerId)) {
            world.after(5, () -> endInLog(request, reply));
            return;
        }
        CompletableFuture<Errors> result = leader.end(flawed(request));
        if (flaw == Flaw.ANSWERS_BEFORE_THE_MARKER_IS_COMMITTED && !result.isDone()) {
            reply.accept(Errors.NONE);
        } else {
            result.thenAccept(reply);
        }
    }

    private EndRequest flawed(EndRequest request) {
        Active known = producers().find(request.producerId());
        return switch (flaw) {
            case ACCEPTS_MARKERS_FOR_EARLIER_LEADERS -> request.withLeaderEpoch(log.leaderEpoch());
            case ACCEPTS_MARKERS_OF_EARLIER_COORDINATORS ->
                known == null
                        ? request
                        : with(request, request.producerEpoch(), Integer.MAX_VALUE, request.transaction());
            case ACCEPTS_MARKERS_WITH_OLD_EPOCHS ->
                known == null || request.producerEpoch() >= known.epoch()
                        ? request
                        : with(request, known.epoch(), request.coordinatorEpoch(), request.transaction());
            case TRUSTS_OLD_ANSWERS ->
                leader.isAsking(request.producerId()) && (known == null || known.transactionStart() < 0)
                        ? with(request, request.producerEpoch(), request.coordinatorEpoch(), 0)
                        : request;
            default -> request;
        };
    }

    private static EndRequest with(EndRequest request, short producerEpoch, int coordinatorEpoch, long transaction) {
        return new EndRequest(
                request.producerId(),
                producerEpoch,
                request.commit(),
                coordinatorEpoch,
                request.raisesEpoch(),
                transaction,
                request.leaderEpoch());
    }

    @Override
    public String toString() {
        return name + " of topic " + topicId;
    }
}
