package barnabas.access.oauth;

/** The broker has no keys of the OAuth provider, so it cannot tell whether a token is valid. */
public final class KeysUnavailable extends RuntimeException {
    KeysUnavailable() {
        super("the broker could not read the keys of the OAuth provider yet", null, false, false);
    }
}
