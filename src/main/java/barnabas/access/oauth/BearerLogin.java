package barnabas.access.oauth;

import barnabas.access.oauth.JwtVerifier.Identity;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;

/** A user who has given its token outside of SASL, as HTTP clients do (RFC 6750). Thread-safe. */
public final class BearerLogin {
    private final Identity identity;
    private final InstantSource clock;

    private BearerLogin(Identity identity, InstantSource clock) {
        this.identity = identity;
        this.clock = clock;
    }

    /** Completes when {@link #check} has the provider's keys for this token. May take some milliseconds itself. */
    public static CompletionStage<Void> prepare(BearerTokens tokens, String token) {
        return tokens.prepare(token);
    }

    /** May take some milliseconds. */
    public static BearerLogin check(BearerTokens tokens, String token) throws InvalidToken {
        return new BearerLogin(tokens.verify(token), tokens.clock());
    }

    public String user() {
        return identity.user();
    }

    /** Whether the token has not expired yet. */
    public boolean isCurrent() {
        return clock.instant().isBefore(identity.expires());
    }
}
