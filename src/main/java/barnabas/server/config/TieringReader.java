package barnabas.server.config;

import barnabas.config.Setting;
import barnabas.config.TieringRows;
import barnabas.model.Secret;
import barnabas.store.StoreLocation;
import barnabas.tls.Authorities;
import barnabas.tls.UnusableFile;
import com.typesafe.config.Config;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Reads the settings of tiered storage.
 *
 * @param node the section {@code barnabas}, resolved
 */
record TieringReader(Config node) {
    private static final long CACHE_BYTES_MIN = 16 << 20;

    /** Servers and proxies would drop the parts of a prefix that are empty or only dots. */
    private static final Pattern BUCKET =
            Pattern.compile(StoreLocation.Bucket.SCHEME + "(\\w[\\w.-]+\\w)((?:/\\w[\\w.=-]*)*)/?");

    private static final Map<String, String> ALGORITHMS =
            Map.of("sse-s3", "AES256", "sse-kms", "aws:kms", "dsse-kms", "aws:kms:dsse");

    NodeConfig.Tiering read() {
        long cache = TieringRows.CACHE_BYTES.read(node);
        return new NodeConfig.Tiering(
                store(),
                cache == 0 ? Math.max(CACHE_BYTES_MIN, Runtime.getRuntime().maxMemory() / 8) : cache,
                TieringRows.KEEP_DELETED.read(node));
    }

    private @Nullable StoreLocation store() {
        String store = TieringRows.STORE.read(node);
        if (store.isEmpty()) {
            return null;
        }
        if (store.startsWith("/")) {
            return new StoreLocation.Directory(Path.of(store));
        }
        Matcher parts = BUCKET.matcher(store);
        if (!parts.matches()) {
            throw TieringRows.STORE.invalidValue(
                    node,
                    store.contains("://")
                            ? "it is not s3://BUCKET/PREFIX with letters, digits and ._- only."
                                    + " The server's URL belongs in tiering.s3.endpoint"
                            : "'" + store + "' is not an absolute path,"
                                    + " and another working directory would make it another store");
        }
        return new StoreLocation.Bucket(
                parts.group(1),
                (parts.group(2) + "/").substring(1),
                url(TieringRows.S3_ENDPOINT),
                TieringRows.S3_REGION.read(node),
                TieringRows.S3_PATH_STYLE.read(node),
                authorities(),
                TieringRows.S3_CREDENTIALS.read(node).equalsIgnoreCase("aws") ? null : keys(),
                proxy(),
                encryption());
    }

    private StoreLocation.AccessKeys keys() {
        String token = TieringRows.S3_SESSION_TOKEN.read(node).strip();
        return new StoreLocation.AccessKeys(
                key(TieringRows.S3_ACCESS_KEY),
                key(TieringRows.S3_SECRET_KEY),
                token.isEmpty() ? null : new Secret(token));
    }

    /** The SDK refuses a proxy with a path, even if that is only a slash. */
    private @Nullable URI proxy() {
        URI url = url(TieringRows.S3_PROXY);
        return url == null ? null : URI.create(url.getScheme() + "://" + url.getRawAuthority());
    }

    private StoreLocation.@Nullable Encryption encryption() {
        String kind = TieringRows.S3_ENCRYPTION.read(node).toLowerCase(Locale.ROOT);
        String key = TieringRows.S3_KMS_KEY.read(node).strip();
        if (!key.isEmpty() && !kind.endsWith("kms")) {
            throw TieringRows.S3_KMS_KEY.invalidValue(node, "it needs tiering.s3.encryption = sse-kms or dsse-kms");
        }
        String algorithm = ALGORITHMS.get(kind);
        return algorithm == null ? null : new StoreLocation.Encryption(algorithm, key.isEmpty() ? null : key);
    }

    private @Nullable URI url(Setting<String> setting) {
        String text = setting.read(node).strip();
        if (text.isEmpty()) {
            return null;
        }
        try {
            URI url = URI.create(text);
            if (text.matches("https?://[^@?#]+") && url.getHost() != null) {
                return url;
            }
        } catch (IllegalArgumentException noUrl) {
            // The exception below reports this, without the text, which may have a password.
        }
        throw setting.invalidValue(node, "it must be a URL such as https://HOST:PORT");
    }

    private @Nullable TrustManager authorities() {
        String file = TieringRows.S3_CA.read(node);
        try {
            return file.isEmpty() ? null : Authorities.read(Path.of(file));
        } catch (UnusableFile unusable) {
            throw TieringRows.S3_CA.invalidValue(node, String.valueOf(unusable.getMessage()));
        }
    }

    /** A key that was read from a file into the environment often ends with a line break. */
    private Secret key(Setting<String> setting) {
        String key = setting.read(node).strip();
        if (key.isEmpty()) {
            throw setting.invalidValue(
                    node,
                    "the store is a bucket, so set this or "
                            + setting.variables().get(0) + ", or use a role with tiering.s3.credentials = aws");
        }
        return new Secret(key);
    }
}
