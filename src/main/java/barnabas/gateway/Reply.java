package barnabas.gateway;

import barnabas.queue.SessionEnd;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Sends the response to one request. The handler calls exactly one of {@link #send}, {@link #sendLarge},
 * {@link #sendNothing}, {@link #disconnect} and {@link #fail}, from any thread. Further calls are ignored. The
 * connection sends responses in the order of the requests, even if handlers respond in another order.
 */
public interface Reply<A extends ApiMessage> {
    void send(A response);

    /**
     * Builds and encodes a response on other threads, because that would take too long for those that serve sockets.
     * The time counts towards the client's quota. Nothing is built for a client that has disconnected meanwhile.
     */
    default void sendLarge(Executor threads, Supplier<A> response) {
        threads.execute(() -> send(response.get()));
    }

    /** Sends nothing, after a successful produce request with acks=0. */
    void sendNothing();

    /**
     * Closes the connection and logs one line. After a failed produce request with acks=0, this is the only way to
     * notify the client.
     */
    void disconnect(String reason);

    /** Sends a response and closes the connection, because the client may not go on. Logs one line. */
    void refuse(A response, String reason);

    /**
     * Makes the client ask another broker, if the referral {@linkplain Referral#closes closes} this connection. Then
     * the connection takes no further requests, logs one line, and closes when all that it has taken are answered, this
     * one included. Can be called from any thread.
     */
    void refer(Referral referral);

    /**
     * Reports an unexpected error. It is logged, and the client gets UNKNOWN_SERVER_ERROR in the response format of
     * this API.
     */
    void fail(Throwable cause);

    /**
     * For handlers that wait: runs {@code step} soon on the connection's thread, unless the connection has closed. Can
     * be called from any thread.
     */
    void execute(Runnable step);

    /**
     * For handlers that wait: {@code cancel} runs on the connection's thread if the client disconnects before it gets
     * the response, or if the request fails. Call this while handling the request. A later call replaces an earlier
     * one.
     */
    void onDisconnect(Runnable cancel);

    /**
     * For handlers that could answer now but wait for more: {@code answer} runs on the connection's thread as soon as
     * the client sends another request, whose response would have to wait for this one. It also runs when the client
     * will send nothing more. Call this while handling the request.
     */
    void onNext(Runnable answer);

    /**
     * Notes that the request opens a share session, which ends with the connection. {@code end} runs on the
     * connection's thread, AFTER what was given to {@link #onDisconnect}. Call this while handling a request. It
     * replaces what earlier requests have given.
     */
    void holdShareSession(Consumer<SessionEnd> end);

    /**
     * The bytes of records that a response should hold at most for now. This sinks to 0 when slow readers leave many
     * responses unread. Then the handler should wait.
     */
    int recordBytesAvailable();
}
