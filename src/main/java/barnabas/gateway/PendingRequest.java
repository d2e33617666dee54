package barnabas.gateway;

import akka.actor.DeadLetterSuppression;
import barnabas.queue.SessionEnd;
import barnabas.records.WireBytes;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * One request of a connection until it is answered. If a handler answers on another thread, this object is also the
 * message that brings the answer to the connection.
 */
final class PendingRequest implements Reply<ApiMessage>, DeadLetterSuppression {
    /** How a handler answered. */
    sealed interface Answer {
        record Response(ApiMessage body) implements Answer {}

        /** A response that another thread has built and encoded, in {@code busyNanos}. */
        record Encoded(ApiMessage body, List<WireBytes> frame, long busyNanos) implements Answer {}

        record Refusal(ApiMessage body, String reason) implements Answer {}

        /** The same error for everything in the request. */
        record Refused(ApiException error) implements Answer {}

        record Nothing() implements Answer {}

        record Disconnect(String reason) implements Answer {}

        record Failure(Throwable cause) implements Answer {}
    }

    /** What a request needs from its connection. Called from any thread. */
    interface Owner {
        void onAnswered(PendingRequest pending, Answer answer);

        void execute(Runnable step);

        /** {@code pending} wants to know when the client sends another request. Called while handling. */
        void notifyOnNextRequest(PendingRequest pending);

        /** See {@link Reply#holdShareSession}. */
        void holdShareSession(Consumer<SessionEnd> end);

        /** See {@link Reply#refer}. */
        void refer(Referral referral);

        int recordBytesAvailable();
    }

    private final RequestParser.Call call;
    private final Owner owner;
    private final int requestBytes;
    private final long heldBytes;
    private final long beganNanos = System.nanoTime();
    private final AtomicBoolean claimed = new AtomicBoolean();
    private @Nullable Answer answer;
    private @Nullable Runnable onDisconnect;
    private @Nullable Runnable onNext;
    private @Nullable Consumer<ApiMessage> amendment;

    /**
     * @param requestBytes the size of its frame
     * @param heldBytes bytes of the budget that the request holds until it is answered
     */
    PendingRequest(RequestParser.Call call, Owner owner, int requestBytes, long heldBytes) {
        this.call = call;
        this.owner = owner;
        this.requestBytes = requestBytes;
        this.heldBytes = heldBytes;
    }

    RequestParser.Call call() {
        return call;
    }

    int requestBytes() {
        return requestBytes;
    }

    /** Time since the whole frame arrived. */
    long ageNanos() {
        return System.nanoTime() - beganNanos;
    }

    long heldBytes() {
        return heldBytes;
    }

    /** The answer, or null if there is none yet. */
    @Nullable Answer answer() {
        return answer;
    }

    /** The client has disconnected, so the handler need not wait any longer. Called on the connection's thread. */
    void cancel() {
        Runnable cancel = onDisconnect;
        if (claimed.compareAndSet(false, true) && cancel != null) {
            cancel.run();
        }
    }

    @Override
    public void send(ApiMessage response) {
        Consumer<ApiMessage> change = amendment;
        if (change != null) {
            try {
                change.accept(response);
            } catch (RuntimeException bug) {
                complete(new Answer.Failure(bug));
                return;
            }
        }
        complete(new Answer.Response(response));
    }

    @Override
    public void sendLarge(Executor threads, Supplier<ApiMessage> response) {
        threads.execute(() -> {
            if (!claimed.get()) {
                complete(encode(response));
            }
        });
    }

    private Answer encode(Supplier<ApiMessage> response) {
        long began = System.nanoTime();
        try {
            ApiMessage body = response.get();
            if (amendment != null) {
                amendment.accept(body);
            }
            return new Answer.Encoded(body, ResponseEncoder.frame(call, body), System.nanoTime() - began);
        } catch (RuntimeException bug) {
            return new Answer.Failure(bug);
        }
    }

    /** Adds a change of the handler's response. Called before the handler gets the request. */
    void amend(Consumer<ApiMessage> change) {
        amendment = amendment == null ? change : amendment.andThen(change);
    }

    /** Answers instead of the handler. */
    void refuse(ApiException error) {
        complete(new Answer.Refused(error));
    }

    @Override
    public void sendNothing() {
        complete(new Answer.Nothing());
    }

    @Override
    public void disconnect(String reason) {
        complete(new Answer.Disconnect(reason));
    }

    @Override
    public void refuse(ApiMessage response, String reason) {
        complete(new Answer.Refusal(response, reason));
    }

    @Override
    public void refer(Referral referral) {
        owner.refer(referral);
    }

    @Override
    public void fail(Throwable cause) {
        Runnable cancel = onDisconnect;
        if (cancel != null) {
            owner.execute(cancel);
        }
        complete(new Answer.Failure(cause));
    }

    @Override
    public void execute(Runnable step) {
        owner.execute(step);
    }

    @Override
    public void onDisconnect(Runnable cancel) {
        onDisconnect = cancel;
    }

    @Override
    public void onNext(Runnable answer) {
        onNext = answer;
        owner.notifyOnNextRequest(this);
    }

    @Override
    public void holdShareSession(Consumer<SessionEnd> end) {
        owner.holdShareSession(end);
    }

    /** Another request waits for this one's response, or none will follow. Called on the connection's thread. */
    void notifyOfNext() {
        Runnable next = onNext;
        if (next != null && !claimed.get()) {
            next.run();
        }
    }

    @Override
    public int recordBytesAvailable() {
        return owner.recordBytesAvailable();
    }

    private void complete(Answer result) {
        if (claimed.compareAndSet(false, true)) {
            answer = result;
            owner.onAnswered(this, result);
        }
    }
}
