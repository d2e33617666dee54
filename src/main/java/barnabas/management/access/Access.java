package barnabas.management.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Defines who may use the management port, and whether they may change anything.
 *
 * @param user the user name for HTTP basic authentication (RFC 7617)
 * @param password in plain text or as a {@link PasswordHash}; empty if the port has no user of its own
 * @param certificates whether a client without a password needs a certificate
 * @param insecure whether the operator has declared that the port needs no login. Without a password and certificates,
 *     everybody may then do everything, whatever the ACLs say
 * @param writable whether the port accepts changes
 */
public record Access(String user, String password, boolean certificates, boolean insecure, boolean writable) {
    /** Asks for no login, and accepts changes. */
    public static final Access OPEN = new Access("", "", true);

    /** For a port that knows its clients only by their passwords. */
    public Access(String user, String password, boolean writable) {
        this(user, password, false, false, writable);
    }

    /** Whether a client has to say who it is. */
    public boolean identifiesClients() {
        return asksForPassword() || certificates;
    }

    private static final String SCHEME = "basic ";
    private static final String MAC = "HmacSHA256";
    private static final String PRODUCT = "barnabas-broker/";

    public boolean asksForPassword() {
        return !password.isEmpty();
    }

    /**
     * Checks the credentials. If the password is configured as a hash, this keeps a processor busy for some tenths of a
     * second.
     *
     * @param authorization the value of the header
     */
    boolean admits(String authorization) {
        Optional<String> given = credentials(authorization);
        int colon = given.map(text -> text.indexOf(':')).orElse(-1);
        if (colon < 0 || !asksForPassword()) {
            return false;
        }
        String text = given.orElse("");
        boolean rightUser = isSameSecret(text.substring(0, colon), user);
        return matches(text.substring(colon + 1)) && rightUser;
    }

    private boolean matches(String candidate) {
        return PasswordHash.isHash(password)
                ? PasswordHash.parse(password).matches(candidate)
                : isSameSecret(candidate, password);
    }

    /** The user name and the password with a colon between them; empty if it is no basic authentication. */
    static Optional<String> credentials(String authorization) {
        if (!authorization.toLowerCase(Locale.ROOT).startsWith(SCHEME)) {
            return Optional.empty();
        }
        try {
            byte[] decoded = Base64.getDecoder()
                    .decode(authorization.substring(SCHEME.length()).strip());
            return Optional.of(new String(decoded, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException noBase64) {
            return Optional.empty();
        }
    }

    /** Compares in constant time, so that the duration does not reveal how much of a guess is right. */
    static boolean isSameSecret(String one, String other) {
        return MessageDigest.isEqual(sha256(one), sha256(other));
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    /**
     * The {@code User-Agent} by which brokers recognize each other when they look for their cluster. Akka's bootstrap
     * client cannot send credentials, but its {@code User-Agent} can be chosen. It gives access to nothing else.
     *
     * <p>The value is derived from the password as it is configured. So all brokers need the same password, or the same
     * hash.
     */
    public String brokersUserAgent() {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(sha256(password), MAC));
            byte[] token = mac.doFinal("akka cluster bootstrap".getBytes(StandardCharsets.UTF_8));
            return PRODUCT + HexFormat.of().formatHex(token);
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    /** Contains no secrets. */
    @Override
    public String toString() {
        return "Access[asksForPassword=" + asksForPassword() + ", certificates=" + certificates + ", insecure="
                + insecure + ", writable=" + writable + "]";
    }
}
