package barnabas.access.oauth;

import barnabas.access.oauth.JwtVerifier.Identity;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the tokens of clients with the keys of the provider. Thread-safe. */
public final class BearerTokens {
    private static final Logger LOG = LoggerFactory.getLogger(BearerTokens.class);

    /** Clients try again and again, so each combination of claims is logged once, and only so many. */
    private static final int LOGGED_MAX = 100;

    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final JwtVerifier verifier;
    private final JwksCache keys;
    private final InstantSource clock;

    BearerTokens(JwtVerifier verifier, JwksCache keys, InstantSource clock) {
        this.verifier = verifier;
        this.keys = keys;
        this.clock = clock;
    }

    /** Reads no keys before {@link #refresh}. */
    public static BearerTokens of(OAuthRules rules) {
        return new BearerTokens(
                new JwtVerifier(rules),
                new JwksCache(
                        new JwksSource(rules.jwksUrl(), JwksSource.TIME_MAX), BearerTokens::start, System::nanoTime),
                InstantSource.system());
    }

    /** There is one such thread at most, for some seconds in an hour. */
    private static void start(Runnable read) {
        Thread thread = new Thread(read, "barnabas-oauth-keys");
        thread.setDaemon(true);
        thread.start();
    }

    /** Begins to read the provider's keys again if they are old. Call this regularly. */
    public void refresh() {
        keys.refresh();
    }

    /** Completes when {@link #verify} can check the token: at once, unless its key is new. */
    CompletionStage<Void> prepare(String token) {
        return verifier.lacksKey(token, keys.current())
                ? keys.awaitNewerKeys()
                : CompletableFuture.completedFuture(null);
    }

    /** Whether tokens can be checked. If not, this begins another attempt to read the keys. */
    public boolean hasKeys() {
        refresh();
        return !keys.current().isEmpty();
    }

    /** @throws KeysUnavailable if nothing but the keys is missing */
    Identity verify(String token) throws InvalidToken {
        Jwks current = keys.current();
        if (current.isEmpty() && verifier.lacksKey(token, current)) {
            throw new KeysUnavailable();
        }
        try {
            return verifier.verify(token, current, clock.instant());
        } catch (InvalidToken invalid) {
            String claims = invalid.claims();
            if (claims != null && logged.size() < LOGGED_MAX && logged.add(claims)) {
                LOG.warn("a token of the OAuth provider is refused: {}", claims);
            }
            throw invalid;
        }
    }

    InstantSource clock() {
        return clock;
    }
}
