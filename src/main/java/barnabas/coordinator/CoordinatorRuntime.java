package barnabas.coordinator;

import barnabas.model.CoordinatorRequest;
import barnabas.model.CoordinatorStep;
import barnabas.partition.ProduceResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what a {@link StateMachine} decides: keeps the requests that wait, appends the writes, and reports their
 * results. Used by one actor.
 *
 * <table>
 *   <caption>The result of an append</caption>
 *   <tr><td>committed<td>its answers are sent, then {@link StateMachine#committed}
 *   <tr><td>nothing was written<td>its requests are refused, then {@link StateMachine#failed}
 *   <tr><td>unknown<td>no further step is carried out, and a new state machine reads the log (rule X7)
 * </table>
 *
 * @param <Q> a request
 * @param <R> a response
 * @param <W> a write
 */
public final class CoordinatorRuntime<Q extends CoordinatorRequest<R>, R, W extends CoordinatorStep.Records<R>> {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorRuntime.class);

    /** A leader without a majority steps down earlier than this. */
    private static final int APPEND_TIMEOUT_MS = 10_000;

    private record Pending<Q, R>(Q request, Origin origin, CompletableFuture<R> reply) {}

    private final String name;
    private final StateMachine<Q, R, W> machine;
    private final WriteQueue<W> queue;
    private final Lead lead;
    private final CoordinatorTime time;
    private final Map<Long, Pending<Q, R>> pending = new HashMap<>();
    private long nextTicket;
    /**
     * Whether the result of an append is unknown, and with it the state. The log is read again when all other appends have
     * ended, so that they are in it.
     */
    private boolean uncertain;

    /** @param name what the state machine keeps, for log lines: {@code groups} */
    public CoordinatorRuntime(String name, StateMachine<Q, R, W> machine, WriteQueue<W> queue, Lead lead) {
        this.name = name;
        this.machine = machine;
        this.queue = queue;
        this.lead = lead;
        this.time = new CoordinatorTime(lead.clock(), lead.nanos());
    }

    /** The time for decisions. It does not jump when the broker's clock is set. */
    public long nowMs() {
        return time.nowMs();
    }

    // Requests

    /** The error for requests at this moment. */
    public Errors refusal() {
        if (!lead.isValid()) {
            return Errors.NOT_COORDINATOR;
        }
        return uncertain ? Errors.COORDINATOR_LOAD_IN_PROGRESS : Errors.NONE;
    }

    /** Lets the state machine decide on a request, or refuses it at once. */
    public void ask(Q request, Origin origin, CompletableFuture<R> reply) {
        Errors refusal = refusal();
        if (refusal != Errors.NONE) {
            reply.complete(request.refused(refusal));
        } else if (queue.isFull() && !request.onlyReads()) {
            reply.complete(request.refused(Errors.COORDINATOR_NOT_AVAILABLE));
        } else {
            long ticket = nextTicket++;
            pending.put(ticket, new Pending<>(request, origin, reply));
            machine.decide(ticket, request, origin);
        }
    }

    /** Responds with an error, unless the request has a response already. */
    public void refuse(long ticket, Errors error) {
        Pending<Q, R> waiting = pending.remove(ticket);
        if (waiting != null) {
            respond(waiting, waiting.request().refused(error));
        }
    }

    private void answer(CoordinatorStep.Response<R> answer) {
        Pending<Q, R> waiting = pending.remove(answer.ticket());
        if (waiting != null) {
            respond(waiting, answer.response());
        }
    }

    private void respond(Pending<Q, R> waiting, @Nullable R response) {
        if (response != null) {
            machine.responding(waiting.request(), waiting.origin(), response);
        }
        waiting.reply().complete(response);
    }

    // Writes

    /**
     * Sends the answers of a step, and queues its writes. Does nothing while the state is unknown.
     *
     * @param effects carries out what else the step contains
     */
    public <S extends CoordinatorStep<R, W>> void carryOut(S step, Consumer<S> effects) {
        if (uncertain) {
            return;
        }
        step.answers().forEach(this::answer);
        List<W> unwritable = new ArrayList<>();
        for (W write : step.writes()) {
            try {
                queue.add(machine.encode(write, time.nowMs()));
            } catch (RuntimeException cause) {
                LOG.error("{} cannot be written", machine.describe(write), cause);
                unwritable.add(write);
            }
        }
        effects.accept(step);
        // Report these AFTER everything else was carried out, because new decisions follow from them.
        unwritable.forEach(write -> fail(write, Errors.UNKNOWN_SERVER_ERROR));
    }

    private void append(WriteBatch<W> batch) {
        lead.work()
                .whenDone(
                        lead.replica().append(batch.build(), APPEND_TIMEOUT_MS),
                        (result, failure) -> appended(
                                batch,
                                result != null
                                        ? result
                                        : ProduceResult.refused(Errors.UNKNOWN_SERVER_ERROR, String.valueOf(failure))));
    }

    private void appended(WriteBatch<W> batch, ProduceResult result) {
        queue.done(batch);
        if (result.error() == Errors.NONE) {
            committed(batch, result.baseOffset());
            return;
        }
        Errors refusal = machine.refusalFor(result.error());
        if (refusal == null) {
            loadAgain(result.error(), result.message());
        } else {
            batch.writes().forEach(write -> fail(write, refusal));
        }
    }

    private void committed(WriteBatch<W> batch, long baseOffset) {
        long offset = baseOffset;
        for (W write : batch.writes()) {
            write.answersOnCommit().forEach(this::answer);
            machine.committed(write, offset);
            offset += write.records().size();
        }
    }

    private void fail(W write, Errors error) {
        write.answersOnCommit().forEach(answer -> refuse(answer.ticket(), error));
        machine.failed(write, error);
    }

    /** Gives up the state, because an append with this result may or may not be in the log. */
    public void loadAgain(Errors error, @Nullable String message) {
        uncertain = true;
        LOG.warn(
                "partition={} append failed error={} message={}, loading the {} again",
                lead.replica().topicPartition(),
                error,
                message,
                name);
    }

    // What the actor calls

    void begin() {
        time.takeOver();
        machine.begin();
    }

    /**
     * Begins the appends that can begin now. Called after everything that may have changed the state.
     *
     * @return false if the state must be read from the log again
     */
    boolean proceed() {
        if (uncertain) {
            return !queue.isIdle();
        }
        queue.drain(this::append);
        machine.afterInput();
        return true;
    }

    /**
     * Whether the broker's clock was wrong at the takeover. Records would be stored with wrong times, and later coordinators
     * would expire them too early or too late. So the state has to be read again.
     */
    boolean hasWrongTime() {
        return queue.isIdle() && time.wasWrong();
    }

    void onTime() {
        if (time.pollDue() && refusal() == Errors.NONE) {
            machine.onTime(lead.clock().trustedMillis().isPresent());
        }
    }

    /** The time after which {@link #onTime} has to be called. Null if the timer need not be set. */
    @Nullable Duration updateTimer() {
        return time.updateTimer(machine.dueMs(), refusal() == Errors.NONE);
    }

    /** Refuses all waiting requests, so that the clients look for the coordinator again. */
    void end() {
        pending.values()
                .forEach(waiting -> waiting.reply().complete(waiting.request().refused(Errors.NOT_COORDINATOR)));
        pending.clear();
        machine.end();
    }
}
