package barnabas.access.oauth;

import org.jspecify.annotations.Nullable;

/**
 * A token does not identify anyone. The message says why, for the client and the log. It contains nothing of the token,
 * which may be valid elsewhere.
 */
public final class InvalidToken extends Exception {
    private final @Nullable String claims;

    InvalidToken(String reason) {
        this(reason, null);
    }

    InvalidToken(String reason, @Nullable String claims) {
        super(reason, null, false, false);
        this.claims = claims;
    }

    /** How a token with a right signature differs from what the broker expects; otherwise null. For the log only. */
    @Nullable String claims() {
        return claims;
    }
}
