package barnabas.access;

import barnabas.access.KnownUsers.Proof;
import org.jspecify.annotations.Nullable;

/** A user who has given its password outside of SASL, as HTTP clients do. Thread-safe. */
public final class PasswordLogin {
    private final KnownUsers users;
    private final Proof proof;

    private PasswordLogin(KnownUsers users, Proof proof) {
        this.users = users;
        this.proof = proof;
    }

    /** Null if the password is wrong. Takes milliseconds, unless {@link KnownUsers#isRecent}. */
    public static @Nullable PasswordLogin check(KnownUsers users, String user, String password) {
        Proof proof = users.check(user, password);
        return proof == null ? null : new PasswordLogin(users, proof);
    }

    /** Whether the user still exists and has this password. */
    public boolean isCurrent() {
        return users.isCurrent(proof);
    }
}
