package barnabas.client.consume;

import akka.actor.Cancellable;
import barnabas.client.net.Backoff;
import barnabas.client.net.Brokers;
import barnabas.client.net.Failure;
import barnabas.client.net.Failure.Remedy;
import barnabas.client.net.Loop;
import barnabas.client.net.Reply;
import barnabas.client.net.RequestFailure;
import java.time.Duration;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One question to the brokers. It is repeated until they answer or refuse it. It gets exactly one reply, after the
 * timeout at the latest.
 */
abstract class Query<T> {
    private final Loop loop;
    private final Brokers brokers;
    private final Duration timeout;
    private final Backoff backoff;
    private final Reply<T> reply;
    private final Cancellable timeoutTimer;
    private String lastFailure = "no broker has responded";
    private boolean over;

    Query(Loop loop, Brokers brokers, Duration timeout, Backoff backoff, Reply<T> reply) {
        this.loop = loop;
        this.brokers = brokers;
        this.timeout = timeout;
        this.backoff = backoff;
        this.reply = reply;
        this.timeoutTimer = loop.after(timeout, this::onTimeout);
    }

    /** Sends the requests. Calls {@link #complete}, {@link #fail}, {@link #retry} or {@link #onFailure} later. */
    abstract void attempt();

    void complete(T answer) {
        end(() -> reply.done(answer));
    }

    void fail(String message, @Nullable Throwable cause) {
        end(() -> reply.failed(Failure.of(Remedy.GIVE_UP, message, cause)));
    }

    void onFailure(RequestFailure failure) {
        String reason = String.valueOf(failure.getMessage());
        if (failure.isFatal()) {
            fail(reason, null);
        } else {
            retry(reason);
        }
    }

    void retry(String reason) {
        lastFailure = reason;
        if (!over) {
            brokers.refreshSoon();
            loop.after(backoff.next(), () -> {
                if (!over) {
                    attempt();
                }
            });
        }
    }

    private void onTimeout() {
        String message = "no response within ms=" + timeout.toMillis() + ": " + lastFailure;
        end(() -> reply.failed(Failure.of(Remedy.RETRY, message, new TimeoutException(message))));
    }

    private void end(Runnable then) {
        if (!over) {
            over = true;
            timeoutTimer.cancel();
            then.run();
        }
    }
}
