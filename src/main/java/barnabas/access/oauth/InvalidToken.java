package barnabas.access.oauth;

/**
 * A token does not identify anyone. The message says why, for the client and the log. It contains nothing of the token,
 * which may be valid elsewhere.
 */
public final class InvalidToken extends Exception {
    InvalidToken(String reason) {
        super(reason, null, false, false);
    }
}
