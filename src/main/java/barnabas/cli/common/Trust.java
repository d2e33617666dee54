package barnabas.cli.common;

import barnabas.input.UserFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/** Whom a command trusts when it connects to a port for HTTP, and how it identifies itself. */
public final class Trust {
    private static final ConfigDef SETTINGS = new ConfigDef();

    static {
        SslConfigs.addClientSslSupport(SETTINGS);
    }

    private Trust() {}

    /**
     * Reads the certificates.
     *
     * @param client the settings of a Kafka client, of which those for TLS count
     * @param ca a PEM file that replaces the trusted certificates in these settings
     */
    static SSLContext of(Map<String, String> client, @Nullable Path ca) {
        return read(client, ca).sslContext();
    }

    /** The same, with the settings from a file of the option {@code --client-config}. */
    public static SSLContext ofFiles(@Nullable Path clientConfig, @Nullable Path ca) {
        return of(ClientSettings.of(ClientSettings.read(clientConfig), Map.of()), ca);
    }

    /** The subject of the client's certificate; empty if it has none. */
    static Optional<String> subject(Map<String, String> client) {
        KeyStore own = read(client, null).keystore();
        try {
            for (String alias : own == null ? List.<String>of() : Collections.list(own.aliases())) {
                if (own != null
                        && own.isKeyEntry(alias)
                        && own.getCertificate(alias) instanceof X509Certificate certificate) {
                    return Optional.of(certificate.getSubjectX500Principal().getName());
                }
            }
            return Optional.empty();
        } catch (KeyStoreException notLoaded) {
            throw new IllegalStateException(notLoaded);
        }
    }

    private static DefaultSslEngineFactory read(Map<String, String> client, @Nullable Path ca) {
        Map<String, String> settings = new HashMap<>(client);
        if (ca != null) {
            settings.keySet().removeIf(name -> name.startsWith("ssl.truststore."));
            settings.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, DefaultSslEngineFactory.PEM_TYPE);
            settings.put(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG, text(ca));
        }
        try {
            DefaultSslEngineFactory certificates = new DefaultSslEngineFactory();
            certificates.configure(SETTINGS.parse(settings));
            return certificates;
        } catch (KafkaException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw CommandFailure.usage("The certificates in " + (ca == null ? "--client-config" : "'" + ca + "'")
                    + " cannot be read: " + cause.getMessage() + ".");
        }
    }

    private static String text(Path ca) {
        try {
            return UserFiles.text(ca);
        } catch (IOException unreadable) {
            throw CommandFailure.usage("Cannot read --ca: " + unreadable.getMessage() + ".");
        }
    }
}
