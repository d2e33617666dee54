package barnabas.access;

import barnabas.model.Secret;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.util.List;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Creates and checks SCRAM credentials. Nobody can authenticate with a stored one. */
public final class Credentials {
    /** The limits of Apache Kafka. Each attempt to authenticate costs as many steps. */
    public static final int ITERATIONS_MIN = 4096;

    public static final int ITERATIONS_MAX = 16_384;
    /** For new credentials. */
    public static final int ITERATIONS = 8192;

    /** All mechanisms, the strongest first. */
    public static final List<ScramMechanism> MECHANISMS =
            List.of(ScramMechanism.SCRAM_SHA_512, ScramMechanism.SCRAM_SHA_256);

    private Credentials() {}

    /** A new credential for a password. */
    public static ScramCredential create(ScramMechanism mechanism, String password) {
        return formatter(mechanism).generateCredential(password, ITERATIONS);
    }

    /** A credential from what the protocol sends instead of a password, which is as valuable as the password. */
    public static ScramCredential of(ScramMechanism mechanism, byte[] salt, byte[] saltedPassword, int iterations) {
        return formatter(mechanism).generateCredential(salt, saltedPassword, iterations);
    }

    /** The text form of Apache Kafka. */
    public static Secret write(ScramCredential credential) {
        return new Secret(ScramCredentialUtils.credentialToString(credential));
    }

    /**
     * Reads the form of {@link #write}.
     *
     * @throws IllegalArgumentException if the text is damaged, or the number of iterations is not allowed
     */
    public static ScramCredential read(Secret credential) {
        ScramCredential read;
        try {
            read = ScramCredentialUtils.credentialFromString(credential.value());
        } catch (RuntimeException damaged) {
            throw new IllegalArgumentException("is damaged", damaged);
        }
        if (read.iterations() < ITERATIONS_MIN || read.iterations() > ITERATIONS_MAX) {
            throw new IllegalArgumentException(
                    "must have " + ITERATIONS_MIN + " to " + ITERATIONS_MAX + " iterations, not " + read.iterations());
        }
        return read;
    }

    /** Whether this is the password of the credential. Takes milliseconds. */
    static boolean matches(ScramMechanism mechanism, ScramCredential stored, String password) {
        if (password.isEmpty()) {
            return false; // Java accepts no empty key
        }
        ScramFormatter formatter = formatter(mechanism);
        try {
            byte[] salted = formatter.saltedPassword(password, stored.salt(), stored.iterations());
            return MessageDigest.isEqual(stored.storedKey(), formatter.storedKey(formatter.clientKey(salted)));
        } catch (InvalidKeyException anyKeyFits) {
            throw new IllegalStateException(anyKeyFits);
        }
    }

    static boolean same(ScramCredential one, ScramCredential other) {
        return one.equals(other) || MessageDigest.isEqual(one.storedKey(), other.storedKey());
    }

    private static ScramFormatter formatter(ScramMechanism mechanism) {
        try {
            return new ScramFormatter(mechanism);
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
