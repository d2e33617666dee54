package barnabas.client.net;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.jspecify.annotations.Nullable;

/** Prepares settings for OAUTHBEARER that whoever runs this process has written, for our clients and for Kafka's. */
public final class OwnTokenSettings {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String ALLOWED_FILES = "org.apache.kafka.sasl.oauthbearer.allowed.files";
    private static final List<String> FILES = List.of(
            SaslConfigs.SASL_OAUTHBEARER_ASSERTION_FILE,
            SaslConfigs.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE,
            SaslConfigs.SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE);

    private OwnTokenSettings() {}

    /** Whether these settings log in with the tokens of a provider. */
    public static boolean haveProvider(Map<String, String> settings) {
        return settings.containsKey(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL)
                && settings.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "")
                        .startsWith("SASL")
                && OAuthBearerLoginModule.OAUTHBEARER_MECHANISM.equals(settings.get(SaslConfigs.SASL_MECHANISM));
    }

    /** Returns settings with which Kafka's clients get their tokens as {@link TokenSource} does, and allows their URL and files. */
    public static Map<String, String> prepare(Map<String, String> settings) {
        if (!haveProvider(settings)) {
            return settings;
        }
        allow(ALLOWED_URLS, settings.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL));
        FILES.forEach(name -> allow(ALLOWED_FILES, settings.get(name)));
        Map<String, String> complete = new HashMap<>(settings);
        complete.putIfAbsent(
                SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS, OAuthBearerLoginCallbackHandler.class.getName());
        complete.putIfAbsent(SaslConfigs.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS, ClientJwtValidator.class.getName());
        complete.putIfAbsent(SaslConfigs.SASL_LOGIN_CONNECT_TIMEOUT_MS, String.valueOf(TokenSource.TIMEOUT_MS));
        complete.putIfAbsent(SaslConfigs.SASL_LOGIN_READ_TIMEOUT_MS, String.valueOf(TokenSource.TIMEOUT_MS));
        return complete;
    }

    /** Kafka's lists protect a server from settings that strangers send. A process can have several mirrors, so this only adds. */
    private static synchronized void allow(String list, @Nullable String value) {
        String before = System.getProperty(list, "");
        if (value != null && !List.of(before.split(",")).contains(value.strip())) {
            System.setProperty(list, before.isEmpty() ? value.strip() : before + "," + value.strip());
        }
    }
}
