package barnabas.simulation.transaction;

import barnabas.transaction.EndRequest;
import barnabas.transaction.Step;
import barnabas.transaction.TransactionRecord;
import barnabas.transaction.TransactionState;
import barnabas.transaction.Write;
import java.util.List;

/** What a coordinator stores and sends if a {@link Flaw} breaks one of its rules. */
final class FlawedState {
    private FlawedState() {}

    static Write raised(Write write) {
        List<TransactionRecord> records = write.records().stream()
                .map(record -> {
                    TransactionState state = record.state();
                    return state != null && state.status() == TransactionState.Status.PREPARE_ABORT
                            ? new TransactionRecord(
                                    record.transactionalId(),
                                    with(state, state.previousProducerId(), (short) (state.producerEpoch() + 1)))
                            : record;
                })
                .toList();
        return new Write(write.transactionalId(), records, write.answersOnCommit());
    }

    static TransactionRecord forgetful(TransactionRecord record) {
        TransactionState state = record.state();
        if (state == null || state.previousProducerId() != TransactionState.NONE || state.producerEpoch() == 0) {
            return record;
        }
        return new TransactionRecord(record.transactionalId(), with(state, state.producerId(), state.producerEpoch()));
    }

    private static TransactionState with(TransactionState state, long previousProducerId, short producerEpoch) {
        return new TransactionState(
                state.producerId(),
                previousProducerId,
                state.nextProducerId(),
                producerEpoch,
                state.nextProducerEpoch(),
                state.timeoutMs(),
                state.status(),
                state.partitions(),
                state.lastUpdateMs(),
                state.startMs(),
                state.clientVersion());
    }

    static Step withoutMarkers(Step step) {
        return new Step(step.answers(), step.writes(), List.of(), step.notices());
    }

    static EndRequest withoutNumber(EndRequest request) {
        return new EndRequest(
                request.producerId(),
                request.producerEpoch(),
                request.commit(),
                request.coordinatorEpoch(),
                request.raisesEpoch(),
                EndRequest.UNKNOWN,
                request.leaderEpoch());
    }
}
