package barnabas.client.net;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.ssl.SslFactory;

/** Reads the settings of TLS and SASL. The code of kafka-clients reads stores, certificates and JAAS entries. */
public final class SecuritySettings {
    /** The values of {@code sasl.mechanism} that work. */
    public static final List<String> MECHANISMS = List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER");

    private static final Set<String> USED = Set.of(
            CommonClientConfigs.SECURITY_PROTOCOL_CONFIG,
            SaslConfigs.SASL_MECHANISM,
            SaslConfigs.SASL_JAAS_CONFIG,
            SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
            SaslConfigs.SASL_LOGIN_CONNECT_TIMEOUT_MS,
            SaslConfigs.SASL_LOGIN_READ_TIMEOUT_MS,
            SaslConfigs.SASL_LOGIN_RETRY_BACKOFF_MS,
            SaslConfigs.SASL_LOGIN_RETRY_BACKOFF_MAX_MS);
    private static final List<String> PREFIXES = List.of("ssl.", "sasl.oauthbearer.");

    private SecuritySettings() {}

    /** Whether a setting with this name has an effect. */
    public static boolean isUsed(String name) {
        return USED.contains(name) || PREFIXES.stream().anyMatch(name::startsWith);
    }

    /**
     * Reads the settings for TLS and SASL.
     *
     * @param values with the types of Kafka's definitions
     * @throws IllegalArgumentException if a setting is invalid, or a store cannot be read
     */
    public static Security of(Map<String, Object> values) {
        String name = String.valueOf(values.get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG));
        SecurityProtocol protocol = SecurityProtocol.forName(name.toUpperCase(Locale.ROOT));
        return switch (protocol) {
            case PLAINTEXT -> Security.NONE;
            case SSL -> new Security(tls(values), null);
            case SASL_PLAINTEXT -> new Security(null, login(values));
            case SASL_SSL -> new Security(tls(values), login(values));
        };
    }

    private static Security.Engines tls(Map<String, Object> values) {
        try {
            SslFactory factory = new SslFactory(ConnectionMode.CLIENT);
            factory.configure(values);
            return factory::createSslEngine;
        } catch (KafkaException unusable) {
            Throwable cause = unusable.getCause() == null ? unusable : unusable.getCause();
            throw new IllegalArgumentException("the ssl settings cannot be used: " + cause.getMessage(), unusable);
        }
    }

    private static Security.Login login(Map<String, Object> values) {
        String mechanism = String.valueOf(values.get(SaslConfigs.SASL_MECHANISM));
        boolean byToken = mechanism.equals(OAuthBearerLoginModule.OAUTHBEARER_MECHANISM);
        if (!MECHANISMS.contains(mechanism)) {
            throw new IllegalArgumentException("sasl.mechanism=" + mechanism
                    + " is not supported: use PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER");
        }
        if (values.get(SaslConfigs.SASL_JAAS_CONFIG) == null
                && System.getProperty("java.security.auth.login.config") == null
                && !byToken) {
            throw new IllegalArgumentException(
                    "sasl.jaas.config is not set: it has the user's name and password, which librdkafka"
                            + " calls sasl.username and sasl.password");
        }
        List<AppConfigurationEntry> entries;
        try {
            entries = JaasContext.loadClientContext(values).configurationEntries();
        } catch (IllegalArgumentException | KafkaException unusable) {
            throw new IllegalArgumentException("sasl.jaas.config cannot be used: " + unusable.getMessage(), unusable);
        }
        if (byToken) {
            return TokenLogin.of(new TokenSource(values, entries));
        }
        // The login module does not run, because it would only pass on these two values.
        return new Security.Credentials(
                mechanism, required(entries, "username"), new Password(required(entries, "password")));
    }

    private static String required(List<AppConfigurationEntry> entries, String option) {
        String value = JaasContext.configEntryOption(entries, option, null);
        if (value == null) {
            throw new IllegalArgumentException("sasl.jaas.config has no " + option);
        }
        return value;
    }
}
