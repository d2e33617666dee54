package barnabas.access;

import barnabas.model.Secret;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** Users with their SCRAM credentials, at most one for each mechanism. Immutable. */
public final class Users {
    public static final Users NONE = new Users(HashTreePMap.empty(), null);

    private final PMap<String, PMap<ScramMechanism, ScramCredential>> credentials;
    private final @Nullable Secret decoySecret;
    /** See {@link #iterations}. Computed when it is needed. */
    private final Map<ScramMechanism, int[]> iterations = new ConcurrentHashMap<>();

    private Users(PMap<String, PMap<ScramMechanism, ScramCredential>> credentials, @Nullable Secret decoySecret) {
        this.credentials = credentials;
        this.decoySecret = decoySecret;
    }

    /** Adds a credential in the form of {@link Credentials#write}, or replaces the one for this mechanism. */
    public Users with(String user, ScramMechanism mechanism, Secret credential) {
        return new Users(credentials.plus(user, of(user).plus(mechanism, Credentials.read(credential))), decoySecret);
    }

    public Users without(String user, ScramMechanism mechanism) {
        PMap<ScramMechanism, ScramCredential> left = of(user).minus(mechanism);
        return new Users(left.isEmpty() ? credentials.minus(user) : credentials.plus(user, left), decoySecret);
    }

    /** Sets the {@link #decoySecret}. */
    public Users withDecoySecret(Secret secret) {
        return new Users(credentials, secret);
    }

    /**
     * From this secret, all brokers compute the same made-up credentials for unknown users ({@link Decoys}).
     * Null until the first user is created.
     */
    public @Nullable Secret decoySecret() {
        return decoySecret;
    }

    public Set<String> names() {
        return credentials.keySet();
    }

    /** The user's credentials; empty if there is no such user. */
    public Map<ScramMechanism, ScramCredential> credentials(String user) {
        return of(user);
    }

    /** The numbers of iterations of all credentials for a mechanism, in ascending order. */
    int[] iterations(ScramMechanism mechanism) {
        return iterations.computeIfAbsent(
                mechanism,
                wanted -> credentials.values().stream()
                        .map(own -> own.get(wanted))
                        .filter(Objects::nonNull)
                        .mapToInt(ScramCredential::iterations)
                        .sorted()
                        .toArray());
    }

    /** Calls {@code each} for every credential. */
    public void forEach(BiConsumer<String, Map.Entry<ScramMechanism, ScramCredential>> each) {
        credentials.forEach((user, own) -> own.entrySet().forEach(credential -> each.accept(user, credential)));
    }

    private PMap<ScramMechanism, ScramCredential> of(String user) {
        return credentials.getOrDefault(user, HashTreePMap.empty());
    }

    /** Only the names. */
    @Override
    public String toString() {
        return "Users" + credentials.keySet();
    }
}
