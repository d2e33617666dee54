package barnabas.client.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gets tokens from an OAuth provider on this machine, with the settings of kafka-clients. */
class TokenSourceTest {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String MODULE = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required";
    private static final String URL = "sasl.oauthbearer.token.endpoint.url";
    private static final String ID = "sasl.oauthbearer.client.credentials.client.id";
    private static final String SECRET = "sasl.oauthbearer.client.credentials.client.secret";
    private static final String TOKEN = token();

    private final List<String> requests = new ArrayList<>();
    private HttpServer provider;
    private int status = 200;
    private String answer = "{\"access_token\":\"" + TOKEN + "\"}";

    @BeforeEach
    void start() throws IOException {
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/token", this::onRequest);
        provider.start();
        System.setProperty(ALLOWED, url());
    }

    @AfterEach
    void stop() {
        System.clearProperty(ALLOWED);
        provider.stop(0);
    }

    private void onRequest(HttpExchange exchange) throws IOException {
        String basic = exchange.getRequestHeaders().getFirst("Authorization").substring("Basic ".length());
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(new String(Base64.getDecoder().decode(basic), StandardCharsets.UTF_8) + " " + body);
        byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(bytes);
        }
    }

    private String url() {
        return "http://127.0.0.1:" + provider.getAddress().getPort() + "/token";
    }

    private static String token() {
        long end = Instant.now().plus(Duration.ofHours(1)).getEpochSecond();
        return base64("{\"alg\":\"ES256\"}") + "." + base64("{\"sub\":\"anna\",\"exp\":" + end + "}") + ".c2VjcmV0";
    }

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private TokenSource source(String jaas, Map<String, String> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("sasl.mechanism", "OAUTHBEARER");
        all.put("sasl.jaas.config", MODULE + " " + jaas + ";");
        all.put("sasl.login.retry.backoff.max.ms", 100);
        all.put("bootstrap.servers", "127.0.0.1:" + provider.getAddress().getPort());
        all.put("key.serializer", Object.class);
        all.put("value.serializer", Object.class);
        Map<String, Object> values = ProducerConfig.configDef().parse(all);
        return new TokenSource(values, JaasContext.loadClientContext(values).configurationEntries());
    }

    private TokenSource source() {
        return source("", Map.of(URL, url(), ID, "anna", SECRET, "pears"));
    }

    @Test
    void theProviderGetsTheCredentialsOfTheSettings() {
        Security.Token token = source(
                        "extension_traceId=\"7\"",
                        Map.of(URL, url(), ID, "anna", SECRET, "pears", "sasl.oauthbearer.scope", "log"))
                .fetch();
        assertThat(token.token().value()).isEqualTo(TOKEN);
        assertThat(token.token().lifetimeMs()).isGreaterThan(System.currentTimeMillis());
        assertThat(token.extensions().map()).containsExactly(Map.entry("traceId", "7"));
        source("clientId=\"bert\" clientSecret=\"plums\" scope=\"mail\"", Map.of(URL, url()))
                .fetch();
        assertThat(requests)
                .containsExactly(
                        "anna:pears grant_type=client_credentials&scope=log",
                        "bert:plums grant_type=client_credentials&scope=mail");
    }

    @Test
    void aTokenCanBeInAFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("token"), TOKEN + "\n");
        System.setProperty(ALLOWED, file.toUri().toString());
        assertThat(source("", Map.of(URL, file.toUri().toString()))
                        .fetch()
                        .token()
                        .value())
                .isEqualTo(TOKEN);
    }

    /** As those of cloud providers do. */
    public static final class OwnHandler implements AuthenticateCallbackHandler {
        private long validMs;

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> jaas) {
            validMs = Long.parseLong(JaasContext.configEntryOption(jaas, "validMs", null));
        }

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            if (!(callbacks[0] instanceof OAuthBearerTokenCallback wanted)) {
                throw new UnsupportedCallbackException(callbacks[0]);
            }
            wanted.token(new BasicOAuthBearerToken("own", Set.of(), validMs, "anna", null));
        }

        @Override
        public void close() {}
    }

    @Test
    void aHandlerOfTheApplicationCanProvideTheToken() {
        String handler = OwnHandler.class.getName();
        Security.Token token = source("validMs=\"7000\"", Map.of("sasl.login.callback.handler.class", handler))
                .fetch();
        assertThat(token.token().value()).isEqualTo("own");
        assertThat(token.token().lifetimeMs()).isEqualTo(7000);
        assertThat(token.extensions().map()).isEmpty();
    }

    @Test
    void onlyFailuresThatMayPassAreWorthAnotherAttempt() {
        status = 401;
        answer = "{\"error\":\"invalid_client\",\"error_description\":\"unknown secret\"}";
        assertThatThrownBy(source()::fetch)
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("unknown secret");
        assertThat(requests).hasSize(1);
        status = 503;
        assertThatThrownBy(source()::fetch)
                .isExactlyInstanceOf(KafkaException.class)
                .hasMessageContaining("503");
        provider.removeContext("/token");
        assertThatThrownBy(source()::fetch).isInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void aSilentProviderIsNotAwaitedForLong() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + silent.getLocalPort() + "/token";
            System.setProperty(ALLOWED, url);
            Map<String, String> settings =
                    Map.of(URL, url, ID, "anna", SECRET, "pears", "sasl.login.read.timeout.ms", "200");
            assertThatThrownBy(source("", settings)::fetch)
                    .isExactlyInstanceOf(KafkaException.class)
                    .hasMessageContaining("timed out");
        }
    }

    @Test
    void anAddressThatTheApplicationHasNotAllowedIsNotAsked() {
        System.clearProperty(ALLOWED);
        assertThatThrownBy(source()::fetch)
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining(ALLOWED);
        assertThat(requests).isEmpty();
    }

    @Test
    void secretsAppearInNoText() {
        assertThat(source().toString()).doesNotContain("pears");
        assertThat(source("clientSecret=\"pears\"", Map.of(URL, url())).toString())
                .doesNotContain("pears");
        assertThat(source().fetch().toString()).doesNotContain(TOKEN);
        for (String useless : List.of("{\"token\":\"" + TOKEN + "\"}", TOKEN)) {
            answer = useless;
            assertThatThrownBy(source()::fetch)
                    .isInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("does not contain one")
                    .hasMessageNotContaining(TOKEN)
                    .hasNoCause();
        }
    }
}
