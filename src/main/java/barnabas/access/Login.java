package barnabas.access;

import barnabas.access.KnownUsers.Proof;
import barnabas.access.oauth.BearerSaslServer;
import barnabas.access.oauth.KeysUnavailable;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.jspecify.annotations.Nullable;

/**
 * The authentication of one connection.
 *
 * <p>new --{@link #begin}--> authenticating --{@link #evaluateToken}, one or more times--> open; authenticating --wrong
 * password or token--> failed; open --{@link #begin}, for the same user--> authenticating (KIP-368). A connection without
 * SASL is always open. One thread at a time may change the state, and any may ask for it.
 */
public final class Login {
    /** A client may not authenticate again sooner, because that takes much processor time. */
    private static final long REAUTH_MIN_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The session of a token that is accepted although it has expired, because clocks may differ. */
    private static final long SESSION_MIN_MS = 1000;

    /** Kafka's parser of SCRAM needs stack for each character. Usual messages have less than 300 bytes. */
    private static final int SCRAM_BYTES_MAX = 1024;

    private enum State {
        NEW,
        AUTHENTICATING,
        OPEN,
        FAILED
    }

    /**
     * A client that has authenticated.
     *
     * @param proof null if a token was the proof
     * @param sessionMs the client has to authenticate again after this time; 0 for never
     */
    private record Opened(String user, @Nullable Proof proof, long sinceNanos, long sessionMs) {}

    private final @Nullable Authentication rules;
    private final LongSupplier nanoTime;
    private volatile State state;
    private volatile boolean headerless;
    private volatile @Nullable Opened opened;
    private @Nullable SaslServer server;
    private String mechanism = "";
    /** What the client has proved in the exchange under way. */
    private @Nullable Proof proving;

    /** @param rules null if the listener does not use SASL */
    public Login(@Nullable Authentication rules) {
        this(rules, System::nanoTime);
    }

    Login(@Nullable Authentication rules, LongSupplier nanoTime) {
        this.rules = rules;
        this.nanoTime = nanoTime;
        this.state = rules == null ? State.OPEN : State.NEW;
    }

    /** Whether the client has authenticated and is not doing it again. Its session may have ended since. */
    public boolean isDone() {
        return state == State.OPEN;
    }

    /** Whether the client may send requests of all kinds. */
    public boolean isOpen() {
        return state == State.OPEN && !needsReauth();
    }

    /**
     * Whether the client had authenticated, and has to do it again: its session has ended, or the user was deleted or
     * has another password.
     */
    public boolean needsReauth() {
        return state == State.OPEN && (isRevoked() || hasExpired());
    }

    /** Whether the user was deleted or has another password. */
    public boolean isRevoked() {
        Opened known = opened;
        return rules != null
                && known != null
                && known.proof() != null
                && !rules.users().isCurrent(known.proof());
    }

    private boolean hasExpired() {
        Opened known = opened;
        return known != null
                && known.sessionMs() > 0
                && nanoTime.getAsLong() - known.sinceNanos() >= TimeUnit.MILLISECONDS.toNanos(known.sessionMs());
    }

    /** The user that has authenticated; null if none has. */
    public @Nullable String user() {
        Opened known = opened;
        return known == null ? null : known.user();
    }

    /**
     * The time after which a client that has just authenticated has to do it again (KIP-368); 0 if it never has to, or
     * has not authenticated yet.
     */
    public long sessionMs() {
        Opened known = opened;
        return known == null || state != State.OPEN ? 0 : known.sessionMs();
    }

    /** Whether the client sends tokens without Kafka's headers, as old clients do. */
    public boolean isHeaderless() {
        return headerless && state == State.AUTHENTICATING;
    }

    /** The offered mechanisms. */
    public List<String> mechanisms() {
        return rules == null ? List.of() : rules.mechanisms();
    }

    /**
     * Chooses a mechanism.
     *
     * @param withoutHeaders see {@link #isHeaderless}
     */
    public Errors begin(String chosen, boolean withoutHeaders) {
        if (rules == null || !mayBegin(chosen)) {
            return Errors.ILLEGAL_SASL_STATE;
        }
        if (!rules.mechanisms().contains(chosen)) {
            return Errors.UNSUPPORTED_SASL_MECHANISM;
        }
        mechanism = chosen;
        proving = null;
        server = server(rules, chosen);
        headerless = withoutHeaders;
        state = State.AUTHENTICATING;
        return Errors.NONE;
    }

    private boolean mayBegin(String chosen) {
        Opened known = opened;
        if (state != State.OPEN || known == null) {
            return state == State.NEW;
        }
        long halfNanos = TimeUnit.MILLISECONDS.toNanos(known.sessionMs()) / 2;
        long pauseNanos = halfNanos == 0 ? REAUTH_MIN_NANOS : Math.min(REAUTH_MIN_NANOS, halfNanos);
        return chosen.equals(mechanism) && nanoTime.getAsLong() - known.sinceNanos() >= pauseNanos;
    }

    /** Whether the client has chosen a mechanism and has to prove its identity. */
    public boolean expectsToken() {
        return state == State.AUTHENTICATING;
    }

    /**
     * Completes when {@link #evaluateToken} can evaluate this token without waiting for an OAuth provider. May take
     * some milliseconds itself.
     */
    public CompletionStage<Void> prepare(byte[] token) {
        return server instanceof BearerSaslServer bearer
                ? bearer.prepare(token)
                : CompletableFuture.completedFuture(null);
    }

    /**
     * Evaluates a token of the client, and returns the next one for it. May take some milliseconds. Call it for one
     * token at a time.
     *
     * @throws SaslAuthenticationException if the client cannot prove who it is. Of passwords, the message does not say
     *     whether the user is unknown or the password is wrong
     * @throws KeysUnavailable if a token cannot be checked at the moment
     */
    public byte[] evaluateToken(byte[] token) {
        SaslServer current = server;
        if (current == null || state != State.AUTHENTICATING) {
            throw new SaslAuthenticationException("no token is expected now");
        }
        if (current instanceof ScramSaslServer && token.length > SCRAM_BYTES_MAX) {
            throw fail("the client's message has more than " + SCRAM_BYTES_MAX + " bytes", null);
        }
        try {
            byte[] next = current.evaluateResponse(token);
            if (current.isComplete()) {
                open(current);
            }
            return next == null ? new byte[0] : next;
        } catch (SaslException | SaslAuthenticationException wrong) {
            throw current instanceof BearerSaslServer
                    ? fail(String.valueOf(wrong.getMessage()), null)
                    : fail("unknown user or wrong password", wrong);
        } catch (KeysUnavailable noVerdict) {
            state = State.FAILED;
            throw noVerdict;
        } catch (RuntimeException malformed) { // such as a SCRAM proof of the wrong length
            throw fail("the client's message is malformed", malformed);
        }
    }

    private SaslAuthenticationException fail(String reason, @Nullable Exception cause) {
        state = State.FAILED;
        return new SaslAuthenticationException("Authentication failed with " + mechanism + ": " + reason, cause);
    }

    private void open(SaslServer complete) {
        Opened before = opened;
        Proof proof = proving;
        String user = proof == null ? complete.getAuthorizationID() : proof.user();
        if (before != null && !before.user().equals(user)) {
            throw new SaslAuthenticationException("another user than before");
        }
        opened = new Opened(user, proof, nanoTime.getAsLong(), sessionMs(complete));
        server = null;
        state = State.OPEN;
    }

    private long sessionMs(SaslServer complete) {
        long maxMs = rules == null ? 0 : rules.sessionMax().toMillis();
        if (!(complete instanceof BearerSaslServer bearer)) {
            return maxMs;
        }
        long validMs = Math.max(SESSION_MIN_MS, bearer.validity().toMillis());
        return maxMs == 0 ? validMs : Math.min(maxMs, validMs);
    }

    private SaslServer server(Authentication rules, String chosen) {
        if (chosen.equals(BearerSaslServer.MECHANISM)) {
            return new BearerSaslServer(Objects.requireNonNull(rules.tokens()));
        }
        KnownUsers users = rules.users();
        if (chosen.equals(PlainSaslServer.PLAIN_MECHANISM)) {
            return new PlainSaslServer(callbacks -> checkPassword(users, callbacks));
        }
        ScramMechanism scram = ScramMechanism.forMechanismName(chosen);
        try {
            return new ScramSaslServer(scram, Map.of(), callbacks -> findCredential(users, scram, callbacks));
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    private static String name(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                return name.getDefaultName();
            }
        }
        throw new IllegalArgumentException("no name");
    }

    private void checkPassword(KnownUsers users, Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof PlainAuthenticateCallback password) {
                proving = users.check(name(callbacks), new String(password.password()));
                password.authenticated(proving != null);
            }
        }
    }

    /** The server compares the credential with what the client sends, so only its success proves anything. */
    private void findCredential(KnownUsers users, ScramMechanism scram, Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof ScramCredentialCallback wanted) {
                String user = name(callbacks);
                ScramCredential credential = users.find(scram, user);
                proving = new Proof(user, scram, credential);
                wanted.scramCredential(credential);
            }
        }
    }
}
