package barnabas.coordinator.group;

import barnabas.coordinator.Work;
import barnabas.group.TransactionalProducer;
import barnabas.partition.TransactionCoordination;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinRequest;
import barnabas.transaction.JoinResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Knows which transactions have this partition of {@code __consumer_offsets}. Before the first offset of a transaction,
 * its coordinator is asked, as the leader of every other partition does (rule X20). Used by one actor.
 */
final class OffsetTransactions {
    /** Producers whose connections are remembered. */
    private static final int CONNECTIONS_MAX = 10_000;

    /** @param number tells the transactions of one producer apart (rule X8). -1 if a former leader has begun it */
    private record Open(short epoch, long number) {}

    private static final class Joining {
        final List<Consumer<Errors>> waiting = new ArrayList<>();
        /** The highest number of a transaction of this producer that has ended since the question was sent. */
        long endedMeanwhile = EndRequest.UNKNOWN;
    }

    private final TransactionCoordination coordination;
    private final Work work;
    private final Map<Long, Open> open = new HashMap<>();
    private final Map<TransactionalProducer, Joining> joining = new HashMap<>();
    /** The newest connection over which each producer has sent offsets. The one that was silent longest comes first. */
    private final Map<TransactionalProducer, Long> connections = new LinkedHashMap<>(16, 0.75f, true);

    OffsetTransactions(TransactionCoordination coordination, Work work) {
        this.coordination = coordination;
        this.work = work;
    }

    /** The log has a record of the producer's transaction. */
    void replay(TransactionalProducer producer) {
        open.put(producer.id(), new Open(producer.epoch(), EndRequest.UNKNOWN));
    }

    /** The log has the marker of the producer's transaction. */
    void replayEnd(long producerId) {
        open.remove(producerId);
    }

    /**
     * Whether a producer has sent later offsets over a newer connection. Then these are a copy that nobody waits for, and
     * they may belong to an earlier transaction (rule X16). A producer that another one has fenced has an older epoch. It
     * gets an error, and does not count here.
     */
    boolean recordAndCheckStale(TransactionalProducer producer, long connection) {
        long newest = connections.merge(producer, connection, Math::max);
        if (connections.size() > CONNECTIONS_MAX) {
            connections.remove(connections.keySet().iterator().next());
        }
        return connection < newest;
    }

    /**
     * Makes sure that the partition belongs to a producer's transaction.
     *
     * @param then gets NONE, or the error for a TxnOffsetCommit in its newest version
     */
    void join(JoinRequest request, Consumer<Errors> then) {
        Open known = open.get(request.producerId());
        if (known != null && request.producerEpoch() <= known.epoch()) {
            then.accept(request.producerEpoch() == known.epoch() ? Errors.NONE : Errors.INVALID_PRODUCER_EPOCH);
            return;
        }
        TransactionalProducer producer = new TransactionalProducer(request.producerId(), request.producerEpoch());
        Joining same = joining.get(producer);
        if (same != null) {
            same.waiting.add(then);
            return;
        }
        Joining first = new Joining();
        first.waiting.add(then);
        joining.put(producer, first);
        ask(request, producer, first);
    }

    private void ask(JoinRequest request, TransactionalProducer producer, Joining asked) {
        work.whenDone(coordination.join(request), (result, failure) -> {
            JoinResult answer = result != null ? result : JoinResult.refused(Errors.COORDINATOR_NOT_AVAILABLE);
            if (answer.error() == Errors.NONE && answer.transaction() <= asked.endedMeanwhile) {
                // The response is about a transaction that has ended meanwhile (KAFKA-14884, KAFKA-18575).
                asked.endedMeanwhile = EndRequest.UNKNOWN;
                ask(request, producer, asked);
                return;
            }
            joining.remove(producer);
            if (answer.error() == Errors.NONE) {
                open.put(producer.id(), new Open(producer.epoch(), answer.transaction()));
            }
            asked.waiting.forEach(each -> each.accept(forClient(answer.error())));
        });
    }

    private static Errors forClient(Errors error) {
        return switch (error) {
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            // These are about the coordinator of the transaction. The client would look for that of the group. With
            // this error, all clients try again here.
            case COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, CONCURRENT_TRANSACTIONS, REQUEST_TIMED_OUT ->
                Errors.COORDINATOR_LOAD_IN_PROGRESS;
            default -> error;
        };
    }

    /**
     * Whether a request is a late copy, which would end a later transaction of the producer than it is about (step 4 of
     * rule X14). The replica cannot know that, because it has not asked for the transaction's number.
     */
    boolean isLate(EndRequest request) {
        Open known = open.get(request.producerId());
        return known != null && request.transaction() != EndRequest.UNKNOWN && request.transaction() < known.number();
    }

    /** A producer's transaction is about to end. What it sends from now on belongs to the next one. */
    void onEnding(EndRequest request) {
        long number = request.transaction() == EndRequest.UNKNOWN ? Long.MAX_VALUE : request.transaction();
        open.remove(request.producerId());
        joining.forEach((producer, asked) -> {
            if (producer.id() == request.producerId()) {
                asked.endedMeanwhile = Math.max(asked.endedMeanwhile, number);
            }
        });
    }
}
