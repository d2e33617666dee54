package barnabas.access;

import barnabas.model.Secret;
import java.util.function.Supplier;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;

/**
 * The users of the configuration file, which are there even if no controller can be reached, and those in the cluster's
 * metadata. If both have a user, the file counts. Thread-safe.
 */
public final class KnownUsers {
    private final Users configured;
    private final Supplier<Users> stored;
    private final RecentPasswords recent = new RecentPasswords(System::nanoTime);

    /** @param stored the users in the metadata, at this moment */
    public KnownUsers(Users configured, Supplier<Users> stored) {
        this.configured = configured;
        this.stored = stored;
    }

    /** The user's credential, or a made-up one for which nobody knows a password. */
    ScramCredential find(ScramMechanism mechanism, String user) {
        ScramCredential known = known(mechanism, user);
        if (known != null) {
            return known;
        }
        return decoys().credential(mechanism, user);
    }

    private Decoys decoys() {
        Users ofCluster = stored.get();
        Users others = ofCluster.names().isEmpty() ? configured : ofCluster;
        Secret secret = ofCluster.decoySecret() == null ? configured.decoySecret() : ofCluster.decoySecret();
        return new Decoys(others, secret == null ? new Secret("no users") : secret);
    }

    private @Nullable ScramCredential known(ScramMechanism mechanism, String user) {
        Users of = isConfigured(user) ? configured : stored.get();
        return of.credentials(user).get(mechanism);
    }

    /** Whether the user is one of the configuration file, which no request can change. */
    public boolean isConfigured(String user) {
        return configured.names().contains(user);
    }

    /** Whether this is the user's password. Takes milliseconds, unless {@link #isRecent}. */
    public boolean isValidPassword(String user, String password) {
        return check(user, password) != null;
    }

    /** Whether this was the user's password a moment ago and still is. */
    public boolean isRecent(String user, String password) {
        return cachedProof(user, password) != null;
    }

    private @Nullable Proof cachedProof(String user, String password) {
        Proof known = recent.find(user, password);
        return known != null && isCurrent(known) ? known : null;
    }

    /** The credential to which a password belongs, whatever its mechanism is; null if it is wrong. */
    @Nullable Proof check(String user, String password) {
        Proof recalled = cachedProof(user, password);
        Proof proof = recalled == null ? verifyPassword(user, password) : recalled;
        if (proof != null && recalled == null) {
            recent.add(proof, password);
        }
        return proof;
    }

    /** Takes as long for an unknown user. */
    private @Nullable Proof verifyPassword(String user, String password) {
        for (ScramMechanism mechanism : Credentials.MECHANISMS) {
            ScramCredential credential = known(mechanism, user);
            if (credential != null) {
                return Credentials.matches(mechanism, credential, password)
                        ? new Proof(user, mechanism, credential)
                        : null;
            }
        }
        ScramMechanism any = decoys().mechanism(user);
        Credentials.matches(any, find(any, user), password);
        return null;
    }

    /** Whether the user still has the credential with which it has authenticated. */
    boolean isCurrent(Proof proof) {
        ScramCredential now = known(proof.mechanism(), proof.user());
        return now != null && Credentials.same(now, proof.credential());
    }

    /** The credential that a client has proved to know. */
    record Proof(String user, ScramMechanism mechanism, ScramCredential credential) {
        @Override
        public String toString() {
            return user;
        }
    }
}
