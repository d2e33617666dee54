package barnabas.client.net;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.auth.SaslExtensionsCallback;
import org.apache.kafka.common.security.oauthbearer.ClientJwtValidator;
import org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtRetrieverException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.UnretryableException;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler;
import org.apache.kafka.common.utils.Utils;

/**
 * Gets tokens from the callback handler that kafka-clients would use with the same settings.
 *
 * @param settings with the types of Kafka's definitions
 * @param jaas the entries of {@code sasl.jaas.config}
 */
public record TokenSource(Map<String, Object> settings, List<AppConfigurationEntry> jaas) implements TokenLogin.Source {
    /** kafka-clients has no limits by default. */
    static final int TIMEOUT_MS = 5000;

    private static final String FAILURE_PREFIX = "cannot get a token for OAUTHBEARER: ";

    @Override
    public Security.Token fetch() {
        AuthenticateCallbackHandler handler = null;
        try {
            handler = (AuthenticateCallbackHandler) Utils.newInstance(handlerClass());
            handler.configure(settingsWithTimeouts(), OAuthBearerLoginModule.OAUTHBEARER_MECHANISM, jaas);
            OAuthBearerTokenCallback token = new OAuthBearerTokenCallback();
            handler.handle(new Callback[] {token});
            if (token.token() == null) {
                throw new SaslAuthenticationException(FAILURE_PREFIX + token.errorDescription());
            }
            return new Security.Token(token.token(), extensions(handler));
        } catch (IOException | UnsupportedCallbackException | RuntimeException failure) {
            throw translate(failure);
        } catch (LinkageError missing) {
            throw new SaslAuthenticationException(FAILURE_PREFIX
                    + "a library is missing, probably com.fasterxml.jackson.core:jackson-databind: " + missing);
        } finally {
            if (handler != null) {
                handler.close();
            }
        }
    }

    /** Without a configured class, kafka-clients would ignore the provider and send a token without a signature. */
    private Class<?> handlerClass() {
        Object configured = settings.get(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS);
        if (configured != null) {
            return (Class<?>) configured;
        }
        return settings.get(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL) == null
                ? OAuthBearerUnsecuredLoginCallbackHandler.class
                : OAuthBearerLoginCallbackHandler.class;
    }

    private Map<String, Object> settingsWithTimeouts() {
        Map<String, Object> limited = new HashMap<>(settings);
        limited.putIfAbsent(SaslConfigs.SASL_LOGIN_CONNECT_TIMEOUT_MS, TIMEOUT_MS);
        limited.putIfAbsent(SaslConfigs.SASL_LOGIN_READ_TIMEOUT_MS, TIMEOUT_MS);
        // The default class does the same for clients, but it also loads a library that only brokers need.
        limited.replace(
                SaslConfigs.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS, DefaultJwtValidator.class, ClientJwtValidator.class);
        return limited;
    }

    private static SaslExtensions extensions(AuthenticateCallbackHandler handler) throws IOException {
        SaslExtensionsCallback callback = new SaslExtensionsCallback();
        try {
            handler.handle(new Callback[] {callback});
        } catch (UnsupportedCallbackException none) {
            return SaslExtensions.empty();
        }
        return callback.extensions();
    }

    /** The stream fails at once if the same settings would fail again. Otherwise it connects again after a while. */
    private static RuntimeException translate(Exception failure) {
        if (failure instanceof SaslAuthenticationException known) {
            return known;
        }
        boolean fatal = false;
        Throwable root = failure;
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof JwtRetrieverException) {
                // Its message contains the response of the provider, in which there may be a token.
                return new SaslAuthenticationException(FAILURE_PREFIX + "the provider's response does not contain one");
            }
            fatal |= each instanceof UnretryableException || each instanceof ConfigException;
            root = each;
        }
        String text = FAILURE_PREFIX + (root.getMessage() == null ? root : root.getMessage());
        return fatal ? new SaslAuthenticationException(text) : new KafkaException(text);
    }
}
