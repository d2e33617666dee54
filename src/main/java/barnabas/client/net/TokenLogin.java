package barnabas.client.net;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Fetches tokens of an OAuth provider, and remembers the last one. A new one replaces it before it ends. If the provider
 * is away then, the client uses the old one as long as it is valid. Thread-safe.
 */
public final class TokenLogin implements Security.Login {
    /** Fetches a token. May block for some seconds. */
    public interface Source {
        Security.Token fetch();
    }

    /** Part of a token's lifetime after which the client fetches the next one, as in kafka-clients. */
    private static final double RENEW_AFTER = 0.8;
    /** No connection waits longer for a token. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(15);

    private final Source source;
    private final Executor threads;
    private final LongSupplier clockMs;
    private Security.@Nullable Token last;
    private long renewAtMs;
    private @Nullable CompletableFuture<Security.Token> fetching;

    TokenLogin(Source source, Executor threads, LongSupplier clockMs) {
        this.source = source;
        this.threads = threads;
        this.clockMs = clockMs;
    }

    public static TokenLogin of(Source source) {
        return new TokenLogin(source, TokenLogin::start, System::currentTimeMillis);
    }

    /** There is one such thread at most, while a token is fetched. */
    private static void start(Runnable fetch) {
        Thread thread = new Thread(fetch, "barnabas-client-token");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public CompletionStage<Security.Token> proof() {
        Security.Token known;
        CompletableFuture<Security.Token> next;
        synchronized (this) {
            known = last;
            if (known != null && clockMs.getAsLong() < renewAtMs) {
                return CompletableFuture.completedFuture(known);
            }
            next = fetch();
        }
        return next.copy().orTimeout(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS).exceptionally(failure -> {
            if (known != null && clockMs.getAsLong() < known.token().lifetimeMs()) {
                return known;
            }
            throw new CompletionException(
                    failure instanceof TimeoutException
                            ? new KafkaException("no token arrived within " + WAIT_MAX.toSeconds() + " s")
                            : failure.getCause());
        });
    }

    private CompletableFuture<Security.Token> fetch() {
        CompletableFuture<Security.Token> running = fetching;
        if (running == null || running.isDone()) {
            running = CompletableFuture.supplyAsync(source::fetch, threads).thenApply(this::remember);
            fetching = running;
        }
        return running;
    }

    private synchronized Security.Token remember(Security.Token token) {
        long nowMs = clockMs.getAsLong();
        last = token;
        renewAtMs = nowMs + (long) ((token.token().lifetimeMs() - nowMs) * RENEW_AFTER);
        return token;
    }
}
