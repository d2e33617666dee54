package barnabas.cli.common;

import barnabas.client.net.OwnTokenSettings;
import barnabas.client.net.TokenSource;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;

/**
 * Asks the OAuth provider for a token before a command's clients do. Kafka's admin client would report its refusal as
 * "an internal error", and ours would ask a busy provider again until the command's time is over.
 */
final class TokenCheck {
    private TokenCheck() {}

    /**
     * Returns the settings with which all clients get their tokens in the same way.
     *
     * @throws CommandFailure if there is no token
     */
    static Map<String, String> require(Map<String, String> settings) {
        if (!OwnTokenSettings.haveProvider(settings)) {
            return settings;
        }
        String url = settings.getOrDefault(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL, "");
        Map<String, String> complete = OwnTokenSettings.prepare(settings);
        Map<String, Object> values =
                new ConfigDef().withClientSslSupport().withClientSaslSupport().parse(complete);
        TokenSource source =
                new TokenSource(values, JaasContext.loadClientContext(values).configurationEntries());
        try {
            source.fetch();
        } catch (KafkaException refused) {
            throw CommandFailure.failed("The command " + refused.getMessage() + " (" + url.strip() + ").", refused);
        }
        return complete;
    }
}
