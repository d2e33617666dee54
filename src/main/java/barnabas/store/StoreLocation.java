package barnabas.store;

import barnabas.model.Secret;
import java.net.URI;
import java.nio.file.Path;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Where a store is, and how it is reached. */
public sealed interface StoreLocation {
    /** Does not touch the store, which may hang (rule U23). */
    ObjectStore open();

    record Directory(Path path) implements StoreLocation {
        @Override
        public ObjectStore open() {
            return new DirectoryStore(path);
        }
    }

    /**
     * A bucket of S3, or of a server with the same protocol.
     *
     * @param prefix comes before each key; empty, or ending with a slash
     * @param endpoint null for Amazon's
     * @param pathStyle whether the bucket's name is in the path of a request, and not in its host
     * @param authorities null for the CAs that Java trusts
     * @param keys null for the SDK's chain of credentials (rule U26)
     * @param proxy null for the one that Java's system properties name, if any
     * @param encryption null to leave it to the bucket's setting
     */
    record Bucket(
            String name,
            String prefix,
            @Nullable URI endpoint,
            String region,
            boolean pathStyle,
            @Nullable TrustManager authorities,
            @Nullable AccessKeys keys,
            @Nullable URI proxy,
            @Nullable Encryption encryption)
            implements StoreLocation {
        public static final String SCHEME = "s3://";

        @Override
        public ObjectStore open() {
            return new S3Store(this);
        }

        @Override
        public String toString() {
            return SCHEME + name + "/" + prefix;
        }
    }

    /** Only temporary keys have a {@code sessionToken}. */
    record AccessKeys(
            Secret accessKey, Secret secretKey, @Nullable Secret sessionToken) {}

    /**
     * What each upload asks of the server.
     *
     * @param algorithm as in the header {@code x-amz-server-side-encryption}
     * @param kmsKey null for the key that Amazon manages
     */
    record Encryption(String algorithm, @Nullable String kmsKey) {}
}
