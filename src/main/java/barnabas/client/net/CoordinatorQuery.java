package barnabas.client.net;

import akka.actor.Cancellable;
import barnabas.client.net.Failure.Remedy;
import java.time.Duration;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** One request to a coordinator. It is repeated until it succeeds, is refused, or the timeout is over. */
public abstract class CoordinatorQuery<T> {
    /**
     * The number of attempts for which the timeout must suffice. If the coordinator's machine is gone, it never
     * responds, and there must be time to find and ask another one.
     */
    private static final int ATTEMPTS_MIN = 3;

    private static final Duration ATTEMPT_TIMEOUT_MAX = Duration.ofSeconds(10);

    private final Loop loop;
    private final Coordinator coordinator;
    private final Duration attemptTimeout;
    private final long untilMs;
    private final String what;
    private final Remedy timeoutRemedy;
    private final Reply<T> reply;
    private final Backoff backoff;
    private String lastFailure = "no request was sent";
    private @Nullable Attempt awaited;

    /** @param timeoutRemedy what the caller can do if the timeout is over */
    protected CoordinatorQuery(
            Loop loop, Coordinator coordinator, Duration timeout, String what, Remedy timeoutRemedy, Reply<T> reply) {
        this.loop = loop;
        this.coordinator = coordinator;
        this.backoff = coordinator.newRetryBackoff();
        Duration share = timeout.dividedBy(ATTEMPTS_MIN);
        this.attemptTimeout = share.compareTo(ATTEMPT_TIMEOUT_MAX) < 0 ? share : ATTEMPT_TIMEOUT_MAX;
        this.untilMs = loop.nowMs() + timeout.toMillis();
        this.timeoutRemedy = timeoutRemedy;
        this.what = what + " of " + coordinator;
        this.reply = reply;
    }

    /** Sends the request. */
    protected abstract void ask(Coordinator.Reply answer);

    /**
     * Processes the response. Must call {@link #completeOrRetry}, {@link #complete}, {@link #fail} or {@link #retry},
     * now or later.
     */
    protected abstract void on(ApiMessage response, short version);

    /** Sends the request for the first time. */
    public final void attempt() {
        Attempt next = new Attempt();
        awaited = next;
        ask(next);
    }

    private void onAttemptTimeout() {
        coordinator.markUnknown();
        retry("the coordinator did not respond within ms=" + attemptTimeout.toMillis());
    }

    protected final void complete(T result) {
        awaited = null;
        reply.done(result);
    }

    protected final void fail(Remedy remedy, Errors error) {
        fail(remedy, "error=" + error, error.exception());
    }

    /** May also be called by {@link #ask}, instead of sending a request. */
    protected final void fail(Remedy remedy, String reason, @Nullable Throwable cause) {
        awaited = null;
        reply.failed(Failure.of(remedy, what + " failed: " + reason, cause));
    }

    /** Ends the query according to the error, or repeats it. */
    protected final void completeOrRetry(Errors error, T result) {
        // The member has just got another epoch. The next attempt will contain it.
        boolean stale = error == Errors.STALE_MEMBER_EPOCH || error == Errors.UNSTABLE_OFFSET_COMMIT;
        if (error == Errors.NONE) {
            complete(result);
        } else if (coordinator.checkFatal(error) && !stale) {
            fail(Remedy.GIVE_UP, error);
        } else {
            retry("error=" + error);
        }
    }

    private void onFailure(RequestFailure failure, Errors error) {
        lastFailure = String.valueOf(failure.getMessage());
        boolean refused = coordinator.checkFatal(error);
        if (failure.isFatal() || refused) {
            fail(Remedy.GIVE_UP, lastFailure, refused ? error.exception() : null);
        } else {
            retry(lastFailure);
        }
    }

    /** Repeats the request after the back-off. */
    protected final void retry(String reason) {
        retry(reason, backoff.next());
    }

    /** Repeats the request after a pause. */
    protected final void retry(String reason, Duration pause) {
        lastFailure = reason;
        if (loop.nowMs() + pause.toMillis() >= untilMs) {
            String message = what + " did not succeed in time: " + lastFailure;
            reply.failed(Failure.of(timeoutRemedy, message, new TimeoutException(message)));
        } else {
            loop.after(pause, this::attempt);
        }
    }

    /** Receives one response, unless it comes too late. */
    private final class Attempt implements Coordinator.Reply {
        private final Cancellable timeoutTimer = loop.after(
                Duration.ofMillis(Math.min(attemptTimeout.toMillis(), untilMs - loop.nowMs())),
                () -> once(CoordinatorQuery.this::onAttemptTimeout));

        private void once(Runnable then) {
            if (isAwaited()) {
                awaited = null;
                timeoutTimer.cancel();
                then.run();
            }
        }

        @Override
        public boolean isAwaited() {
            return awaited == this;
        }

        @Override
        public void on(ApiMessage response, short version) {
            once(() -> CoordinatorQuery.this.on(response, version));
        }

        @Override
        public void failed(RequestFailure failure, Errors error) {
            once(() -> CoordinatorQuery.this.onFailure(failure, error));
        }
    }
}
