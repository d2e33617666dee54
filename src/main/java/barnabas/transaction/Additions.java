package barnabas.transaction;

import barnabas.model.TopicPartition;
import barnabas.transaction.Identity.Validity;
import barnabas.transaction.TransactionState.Status;
import barnabas.transaction.TransactionalId.Waiting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Adds partitions to transactions, and verifies that they were added. Requests that have waited together get one record
 * (rule X5).
 */
final class Additions {
    private final StepContext context;
    private final TransactionalId id;
    private final List<Answer> answersOnCommit = new ArrayList<>();
    /** The state with the partitions that were added since the last write. Null if there are none. */
    private @Nullable TransactionState next;

    Additions(StepContext context) {
        this.context = context;
        this.id = context.id();
    }

    /** Whether {@link #write} has something to write. Until then, no other decision can be made. */
    boolean isAdding() {
        return next != null;
    }

    /** Writes what was added. */
    void write() {
        if (next != null) {
            id.write(next, answersOnCommit, context.out());
            next = null;
        }
    }

    /** Returns false if the request has to wait. */
    boolean add(Waiting request, boolean isFirst) {
        if (request.request() instanceof TransactionRequest.AddPartitions add) {
            List<TopicPartition> partitions = new ArrayList<>();
            add.body()
                    .v3AndBelowTopics()
                    .forEach(topic -> topic.partitions()
                            .forEach(partition -> partitions.add(new TopicPartition(topic.name(), partition))));
            Identity by =
                    new Identity(add.body().v3AndBelowProducerId(), add.body().v3AndBelowProducerEpoch());
            return add(request, by, partitions, TransactionState.V1, isFirst);
        } else if (request.request() instanceof TransactionRequest.AddOffsets add) {
            Identity by = new Identity(add.body().producerId(), add.body().producerEpoch());
            return add(request, by, List.of(add.offsets()), TransactionState.V1, isFirst);
        }
        JoinRequest join = ((TransactionRequest.Join) request.request()).body();
        Identity by = new Identity(join.producerId(), join.producerEpoch());
        return join.adds()
                ? add(request, by, List.of(join.partition()), TransactionState.V2, isFirst)
                : verify(request, by, join.partition());
    }

    private boolean add(
            Waiting request, Identity by, Collection<TopicPartition> partitions, short version, boolean isFirst) {
        TransactionState state = id.state();
        if (id.isDeciding()) {
            return false;
        } else if (state == null) {
            context.refuse(request, Validity.UNKNOWN);
            return true;
        }
        if (by.validityIn(state) != Validity.CURRENT) {
            context.refuse(request, by.validityIn(state));
            return true;
        } else if (state.isKeptPrepared()) {
            refuseToChange(request);
            return true;
        }
        context.recordConnection(request);
        boolean isOngoing = state.status() == Status.ONGOING;
        if (partitions.isEmpty() || (isOngoing && state.partitions().containsAll(partitions))) {
            context.answer(request, successResponse(request, state.startMs()));
            return true;
        }
        if (!isFirst || id.isWriting() || id.markers != null) {
            return false;
        }
        next = (next == null ? state : next).withPartitions(partitions, version, context.nowMs());
        answersOnCommit.add(new Answer(request.caller().ticket(), successResponse(request, next.startMs())));
        return true;
    }

    private boolean verify(Waiting request, Identity by, TopicPartition partition) {
        TransactionState state = id.state();
        if (id.isDeciding()) {
            return false;
        } else if (state == null) {
            context.refuse(request, Validity.UNKNOWN);
            return true;
        }
        boolean isIn = state.status() == Status.ONGOING && state.partitions().contains(partition);
        if (by.validityIn(state) != Validity.CURRENT) {
            context.refuse(request, by.validityIn(state));
        } else if (state.isKeptPrepared()) {
            refuseToChange(request);
        } else if (isIn) {
            context.answer(request, successResponse(request, state.startMs()));
        } else if (id.isWriting()) {
            return false;
        } else {
            // This must not wait for the next transaction, because the batch is not part of it.
            context.refuse(request, Errors.TRANSACTION_ABORTABLE);
        }
        return true;
    }

    /** A prepared transaction can only end. After another error, the client might abort it (rule X46). */
    private void refuseToChange(Waiting request) {
        context.refuse(request, Errors.INVALID_TXN_STATE);
    }

    private static Object successResponse(Waiting request, long transaction) {
        return request.request() instanceof TransactionRequest.Join
                ? new JoinResult(Errors.NONE, transaction)
                : request.request().refused(Errors.NONE);
    }
}
