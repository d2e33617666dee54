package barnabas.cli.common;

import barnabas.client.net.TokenSource;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;

/**
 * Asks the OAuth provider for a token before a command's clients do. Kafka's admin client would report its refusal as
 * "an internal error", and ours would ask a busy provider again until the command's time is over.
 */
final class TokenCheck {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private TokenCheck() {}

    /**
     * Returns the settings with which all clients get their tokens in the same way.
     *
     * @throws CommandFailure if there is no token
     */
    static Map<String, String> require(Map<String, String> settings) {
        String url = settings.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
        if (url == null
                || !ClientSettings.usesSasl(settings)
                || !"OAUTHBEARER".equals(settings.get(SaslConfigs.SASL_MECHANISM))) {
            return settings;
        }
        // The list protects servers from settings that strangers send. These settings are the user's own.
        System.getProperties().putIfAbsent(ALLOWED_URLS, url.strip());
        Map<String, String> complete = new HashMap<>(settings);
        complete.putIfAbsent(SaslConfigs.SASL_JAAS_CONFIG, OAuthBearerLoginModule.class.getName() + " required;");
        Map<String, Object> values =
                new ConfigDef().withClientSslSupport().withClientSaslSupport().parse(complete);
        TokenSource source =
                new TokenSource(values, JaasContext.loadClientContext(values).configurationEntries());
        try {
            source.fetch();
        } catch (KafkaException refused) {
            throw CommandFailure.failed("The command " + refused.getMessage() + " (" + url.strip() + ").", refused);
        }
        complete.put(
                SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
                source.handlerClass().getName());
        return complete;
    }
}
