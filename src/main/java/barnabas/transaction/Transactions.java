package barnabas.transaction;

import barnabas.model.TopicPartition;
import barnabas.transaction.TransactionState.Status;
import barnabas.transaction.TransactionalId.Waiting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides on all transactional ids of one partition of {@code __transaction_state}. While the partition is loaded,
 * {@link #replay} gets each committed record. Then {@link #serve} is called. From then on, the inputs are requests, the
 * time, and the results of writes and markers. Times are milliseconds of the coordinator's clock.
 */
public final class Transactions {
    /**
     * After a takeover, each open transaction gets at least this much time. Producers that wait for a coordinator look for
     * it about once a second. Longer would hold up readers behind transactions that nobody ends.
     */
    private static final long TIMEOUT_AFTER_TAKEOVER_MS = 1500;

    /** Limit on the requests that wait for one transactional id. */
    private static final int WAITING_MAX = 10_000;

    private record Timer(long dueMs, String id) {}

    private final TransactionSettings settings;
    private final ProducerIdSource producerIds;
    /** In the order of their last transition. */
    private final Map<String, TransactionalId> ids = new LinkedHashMap<>();

    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>((one, other) -> Long.compare(one.dueMs(), other.dueMs()));
    private Markers markers = new Markers(0, 0);
    private LateRequests lateRequests = new LateRequests(Caller.NO_CONNECTION);
    private long expiryMs = Long.MAX_VALUE;

    public Transactions(TransactionSettings settings, ProducerIdSource producerIds) {
        this.settings = settings;
        this.producerIds = producerIds;
    }

    // Loading

    /** Replays a committed record. Called in the order of the log, BEFORE {@link #serve}. */
    public void replay(TransactionRecord record) {
        TransactionalId id = ids.remove(record.transactionalId());
        if (record.state() != null) {
            TransactionalId known = id != null ? id : new TransactionalId(record.transactionalId());
            known.replay(record.state());
            ids.put(known.name, known);
        }
    }

    /**
     * Begins to serve requests. Everything below the high watermark of this leader's epoch was replayed. The markers of
     * all transactions that were ending are sent again (rule X19).
     *
     * @param coordinatorEpoch the leader epoch of the coordinator's partition (rule X9)
     * @param lastConnection the number of the last connection that the broker has accepted (rule X16)
     */
    public Step serve(int coordinatorEpoch, long nowMs, long lastConnection) {
        markers = new Markers(coordinatorEpoch, nowMs);
        lateRequests = new LateRequests(lastConnection);
        expiryMs = nowMs + IdExpiry.CHECK_INTERVAL_MS;
        StepBuilder out = new StepBuilder();
        for (TransactionalId id : ids.values()) {
            TransactionState state = id.state();
            if (state != null && state.status() == Status.ONGOING) {
                id.deadlineMs = Math.max(deadlineMs(state, nowMs), nowMs + TIMEOUT_AFTER_TAKEOVER_MS);
            } else if (state != null && state.status().isPrepare()) {
                id.decidedMs = nowMs;
                sendMarkers(id, state, nowMs, out);
            }
            scheduleTimer(id);
        }
        return out.step();
    }

    /** The clock of a former coordinator may have been ahead. That must not give a transaction more time. */
    private static long deadlineMs(TransactionState state, long nowMs) {
        return state.isTwoPhaseCommit() ? Long.MAX_VALUE : Math.min(state.startMs(), nowMs) + state.timeoutMs();
    }

    // Requests

    /** Handles a request. The response is in the returned step, in a later one, or among the answers of a write. */
    public Step on(Caller caller, TransactionRequest request, long nowMs) {
        StepBuilder out = new StepBuilder();
        TransactionalId id = ids.get(request.transactionalId());
        if (request instanceof TransactionRequest.List list) {
            out.answer(caller.ticket(), Listing.list(ids.values(), list, nowMs));
        } else if (request instanceof TransactionRequest.Describe describe) {
            out.answer(caller.ticket(), Listing.describe(id, describe));
        } else if (id != null && lateRequests.isLate(caller, request, id)) {
            out.answer(caller.ticket(), null);
        } else {
            Errors error = validate(caller, request, id, out);
            if (error != Errors.NONE) {
                out.answer(caller.ticket(), request.refused(error));
                return out.step();
            }
            TransactionalId known = id != null ? id : create(request.transactionalId(), nowMs, out);
            decision(known, nowMs, out).on(new Waiting(caller, request, nowMs));
            removeOrSchedule(known);
        }
        return out.step();
    }

    private Errors validate(Caller caller, TransactionRequest request, @Nullable TransactionalId id, StepBuilder out) {
        if (request instanceof TransactionRequest.Init init) {
            Errors error = Initialization.validate(init.body(), settings);
            if (error == Errors.INVALID_TRANSACTION_TIMEOUT) {
                out.report(new Notice.TimeoutRefused(
                        request.transactionalId(),
                        caller.client(),
                        init.body().transactionTimeoutMs(),
                        settings.timeoutMax().toMillis()));
            }
            if (error != Errors.NONE) {
                return error;
            } else if (id == null && ids.size() >= 2 * settings.idsMax()) {
                // So many can only be there if most of them have open transactions, or if nothing can be written.
                return Errors.COORDINATOR_NOT_AVAILABLE;
            }
        } else if (id == null) {
            return request instanceof TransactionRequest.Abort
                    ? Errors.TRANSACTIONAL_ID_NOT_FOUND
                    : Errors.INVALID_PRODUCER_ID_MAPPING;
        }
        return id != null && id.waiting.size() >= WAITING_MAX ? Errors.CONCURRENT_TRANSACTIONS : Errors.NONE;
    }

    private TransactionalId create(String name, long nowMs, StepBuilder out) {
        TransactionalId created = new TransactionalId(name);
        ids.put(name, created);
        if (ids.size() > settings.idsMax()) {
            expireIds(nowMs, out);
        }
        return created;
    }

    private Decision decision(TransactionalId id, long nowMs, StepBuilder out) {
        return new Decision(context(id, nowMs, out));
    }

    private StepContext context(TransactionalId id, long nowMs, StepBuilder out) {
        return new StepContext(id, settings, producerIds, nowMs, out);
    }

    // Results of writes

    /** The records of a write were committed. Applies them. The promised responses may be sent. */
    public Step committed(Write write, long nowMs) {
        StepBuilder out = new StepBuilder();
        TransactionalId id = ids.remove(write.transactionalId());
        if (id == null) {
            return Step.NOTHING;
        }
        ids.put(id.name, id);
        TransactionState before = id.state();
        write.records().forEach(record -> id.replay(record.state()));
        id.onWritten();
        TransactionState state = id.state();
        if (state != null) {
            onTransition(id, before, state, nowMs, out);
        }
        decision(id, nowMs, out).advance();
        removeOrSchedule(id);
        return out.step();
    }

    private void onTransition(
            TransactionalId id,
            @Nullable TransactionState before,
            TransactionState state,
            long nowMs,
            StepBuilder out) {
        boolean wasOngoing = before != null && before.status() == Status.ONGOING;
        if (state.status() != Status.ONGOING) {
            id.deadlineMs = Long.MAX_VALUE;
        } else if (before == null || !wasOngoing || before.timeoutMs() != state.timeoutMs()) {
            id.deadlineMs = deadlineMs(state, nowMs);
        }
        if (state.status() == Status.ONGOING && !wasOngoing) {
            out.report(new Notice.Begun(id.name));
        }
        if (state.status().isPrepare()) {
            id.decidedMs = nowMs;
            out.report(new Notice.Decided(
                    id.name,
                    id.cause,
                    state.partitions().size(),
                    nowMs - state.startMs(),
                    id.producer == null ? "" : id.producer.client()));
            sendMarkers(id, state, nowMs, out);
        }
    }

    /** Nothing of a write was appended. The caller refuses the requests whose responses were promised. */
    public Step failed(Write write, Errors error, long nowMs) {
        StepBuilder out = new StepBuilder();
        TransactionalId id = ids.get(write.transactionalId());
        if (id == null) {
            return Step.NOTHING;
        }
        id.onWriteFailed(nowMs);
        Waiting takingOver = id.pendingTakeover;
        if (takingOver != null) {
            id.pendingTakeover = null;
            id.waiting.remove(takingOver);
            out.answer(takingOver.caller().ticket(), takingOver.request().refused(error));
        }
        decision(id, nowMs, out).advance();
        removeOrSchedule(id);
        return out.step();
    }

    private void removeOrSchedule(TransactionalId id) {
        if (id.state() == null && id.isIdle()) {
            ids.remove(id.name);
        } else {
            scheduleTimer(id);
        }
    }

    // Markers

    private void sendMarkers(TransactionalId id, TransactionState state, long nowMs, StepBuilder out) {
        markers.begin(id, state, out);
        completeIfMarkersCommitted(id, nowMs, out);
    }

    /** Handles the response of a partition's leader to a marker. Unless it is final, the marker is sent again later. */
    public Step onMarkerResult(End end, Errors result, long nowMs) {
        TransactionalId id = ids.get(end.transactionalId());
        if (id == null) {
            return Step.NOTHING;
        }
        StepBuilder out = new StepBuilder();
        markers.onResult(id, end, result, nowMs);
        completeIfMarkersCommitted(id, nowMs, out);
        scheduleTimer(id);
        return out.step();
    }

    /** A partition has a new leader. Markers that wait for another attempt are sent to it at once (rule X17). */
    public Step leaderChanged(TopicPartition partition) {
        StepBuilder out = new StepBuilder();
        markers.leaderChanged(partition, out);
        return out.step();
    }

    /** A topic was deleted. Its markers count as done (rule X18). */
    public Step topicDeleted(String topic, long nowMs) {
        StepBuilder out = new StepBuilder();
        for (TransactionalId id : markers.topicDeleted(topic, nowMs)) {
            completeIfMarkersCommitted(id, nowMs, out);
            scheduleTimer(id);
        }
        return out.step();
    }

    private void completeIfMarkersCommitted(TransactionalId id, long nowMs, StepBuilder out) {
        TransactionState state = id.state();
        if (state != null && markers.removeIfAllCommitted(id)) {
            id.complete(nowMs);
            out.report(new Notice.Ended(id.name, state.status().isCommit(), nowMs - id.decidedMs));
            decision(id, nowMs, out).advance();
        }
    }

    // Time

    /** When {@link #onTime} has to be called next. {@link Long#MAX_VALUE} if nothing is due. */
    public long dueMs() {
        Timer next = timers.peek();
        return next == null ? expiryMs : Math.min(expiryMs, next.dueMs());
    }

    /**
     * Aborts transactions that have timed out, sends markers again, refuses requests that have waited too long, and
     * forgets transactional ids that were idle for too long.
     *
     * @param expires whether transactional ids can expire; false while the wall clock may be wrong
     */
    public Step onTime(long nowMs, boolean expires) {
        StepBuilder out = new StepBuilder();
        // Whatever becomes due by this waits for the next call, so that other messages get their turn.
        List<Timer> due = new ArrayList<>();
        while (!timers.isEmpty() && timers.element().dueMs() <= nowMs) {
            due.add(timers.remove());
        }
        for (Timer timer : due) {
            TransactionalId id = ids.get(timer.id());
            if (id != null && id.timerMs == timer.dueMs()) {
                id.timerMs = Long.MAX_VALUE;
                onTime(id, nowMs, out);
                scheduleTimer(id);
            }
        }
        if (expiryMs <= nowMs) {
            if (expires) {
                expireIds(nowMs, out);
            }
            expiryMs = nowMs + IdExpiry.CHECK_INTERVAL_MS;
        }
        return out.step();
    }

    private void onTime(TransactionalId id, long nowMs, StepBuilder out) {
        refuseLongWaits(id, nowMs, out);
        markers.retry(id, nowMs, out);
        TransactionState state = id.state();
        if (id.isWriting() || state == null) {
            return;
        }
        if (id.deadlineMs <= nowMs) {
            if (!new Endings(context(id, nowMs, out)).timeOut(state)) {
                id.deadlineMs = nowMs + TransactionalId.RETRY_MS;
            }
        } else if (id.isCompletedDue(nowMs)) {
            id.writeCompleted(out);
        }
    }

    private void refuseLongWaits(TransactionalId id, long nowMs, StepBuilder out) {
        long sinceMs = nowMs - settings.waitMax().toMillis();
        while (!id.waiting.isEmpty() && id.waiting.element().sinceMs() <= sinceMs) {
            Waiting eldest = id.waiting.remove();
            if (id.isTakingOver(eldest)) {
                id.pendingTakeover = null;
            }
            out.answer(eldest.caller().ticket(), eldest.request().refused(Errors.CONCURRENT_TRANSACTIONS));
        }
    }

    private void expireIds(long nowMs, StepBuilder out) {
        IdExpiry.expire(ids.values(), ids.size(), settings, nowMs, out);
    }

    /** Sets the timer of a transactional id, unless it is set to an earlier time already. */
    private void scheduleTimer(TransactionalId id) {
        long due = id.dueMs(settings.waitMax().toMillis());
        if (due < id.timerMs) {
            id.timerMs = due;
            timers.add(new Timer(due, id.name));
        }
    }

    // Views

    public int size() {
        return ids.size();
    }

    /** Those with an open transaction. */
    public List<TransactionView> open() {
        return ids.values().stream()
                .filter(id -> id.state() != null && id.state().isOpen())
                .map(TransactionView::of)
                .toList();
    }

    /** All transactional ids, for the management port. */
    public List<TransactionView> views() {
        return Listing.views(ids.values());
    }

    /** One transactional id, null if it is unknown. */
    public @Nullable TransactionView view(String transactionalId) {
        TransactionalId id = ids.get(transactionalId);
        return id == null || id.state() == null ? null : TransactionView.of(id);
    }

    /** The producers that have the partition in an open or ending transaction. Others may be hanging (rule X43). */
    public Set<Long> find(OpenTransactionsRequest request) {
        Set<Long> found = new HashSet<>();
        for (TransactionalId id : ids.values()) {
            TransactionState state = id.state();
            if (state != null
                    && request.producerIds().contains(state.producerId())
                    && id.openPartitions().contains(request.partition())) {
                found.add(state.producerId());
            }
        }
        return found;
    }
}
