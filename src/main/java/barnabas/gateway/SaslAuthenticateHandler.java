package barnabas.gateway;

import barnabas.access.Login;
import barnabas.access.oauth.KeysUnavailable;
import barnabas.events.Events;
import barnabas.events.FailedLogin;
import barnabas.sockets.LoginTasks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Checks who the client is. */
final class SaslAuthenticateHandler implements ApiHandler<SaslAuthenticateRequestData, SaslAuthenticateResponseData> {
    /** Delays a refusal as Kafka does, so that nobody can try many passwords in a short time. */
    static final Executor DELAYED_EXECUTOR =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final Events events;

    /** @param events gets an event for each failure */
    SaslAuthenticateHandler(Events events) {
        this.events = events;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.SASL_AUTHENTICATE;
    }

    @Override
    public void handle(ApiRequest<SaslAuthenticateRequestData> request, Reply<SaslAuthenticateResponseData> reply) {
        if (!request.login().expectsToken()) {
            refuse(reply, Errors.ILLEGAL_SASL_STATE, "SaslAuthenticate without SaslHandshake");
            return;
        }
        byte[] token = request.body().authBytes();
        execute(reply, () -> evaluate(request, token, reply));
    }

    /** If an OAuth provider has to be asked first, the thread does not wait for it. */
    private void evaluate(
            ApiRequest<SaslAuthenticateRequestData> request, byte[] token, Reply<SaslAuthenticateResponseData> reply) {
        CompletableFuture<Void> ready = request.login().prepare(token).toCompletableFuture();
        if (ready.isDone()) {
            answer(request, token, reply);
        } else {
            ready.whenComplete((done, never) -> execute(reply, () -> answer(request, token, reply)));
        }
    }

    private static void execute(Reply<SaslAuthenticateResponseData> reply, Runnable task) {
        try {
            LoginTasks.POOL.execute(task);
        } catch (RejectedExecutionException full) {
            // The password may be right, and a refusal would make the client give up.
            reply.disconnect("too many clients authenticate at the same time");
        }
    }

    private void answer(
            ApiRequest<SaslAuthenticateRequestData> request, byte[] token, Reply<SaslAuthenticateResponseData> reply) {
        Login login = request.login();
        try {
            byte[] next = login.evaluateToken(token);
            // With the last token, the client learns when it has to authenticate again (KIP-368).
            reply.send(new SaslAuthenticateResponseData().setAuthBytes(next).setSessionLifetimeMs(login.sessionMs()));
        } catch (SaslAuthenticationException wrong) {
            // Nobody may see the cause: it quotes the token, which contains the password if the client uses PLAIN.
            String reason = String.valueOf(wrong.getMessage());
            events.emit(FailedLogin.event("kafka", request.peer(), reason));
            DELAYED_EXECUTOR.execute(() -> refuse(reply, Errors.SASL_AUTHENTICATION_FAILED, reason));
        } catch (KeysUnavailable noVerdict) {
            // Clients give up after a refusal, and try again after a closed connection.
            reply.disconnect(String.valueOf(noVerdict.getMessage()));
        } catch (RuntimeException e) {
            reply.fail(e);
        }
    }

    private static void refuse(Reply<SaslAuthenticateResponseData> reply, Errors error, String reason) {
        reply.refuse(failure(error, reason), reason);
    }

    private static SaslAuthenticateResponseData failure(Errors error, String message) {
        return new SaslAuthenticateResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }
}
