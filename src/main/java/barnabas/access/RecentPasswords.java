package barnabas.access;

import barnabas.access.KnownUsers.Proof;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Remembers passwords that were right, for a minute. Clients that send theirs with every connection or request do not
 * cause the work of a check each time. Only keyed hashes are kept, with a key of this process. Thread-safe.
 */
final class RecentPasswords {
    private static final int MAX = 1000;
    private static final long TTL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final String MAC = "HmacSHA256";
    private static final int KEY_BYTES = 32;

    private record Remembered(Proof proof, long untilNanos) {}

    private final LongSupplier nanoTime;
    private final SecretKeySpec key;
    private final Map<String, Remembered> entries = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Remembered> eldest) {
            return size() > MAX;
        }
    };

    RecentPasswords(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        byte[] random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        this.key = new SecretKeySpec(random, MAC);
    }

    synchronized void add(Proof proof, String password) {
        entries.put(hash(proof.user(), password), new Remembered(proof, nanoTime.getAsLong() + TTL_NANOS));
    }

    /** What the password has proved; null if it is not remembered. */
    synchronized @Nullable Proof find(String user, String password) {
        String hash = hash(user, password);
        Remembered entry = entries.get(hash);
        if (entry != null && nanoTime.getAsLong() - entry.untilNanos() >= 0) {
            entries.remove(hash);
            return null;
        }
        return entry == null ? null : entry.proof();
    }

    private String hash(String user, String password) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(key);
            // A name contains no zero, so another name with another password gives another text.
            return Base64.getEncoder()
                    .encodeToString(mac.doFinal((user + '\0' + password).getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
