package barnabas.it;

import barnabas.access.oauth.SigningKeys;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import javax.net.ssl.SSLContext;

/**
 * An OAuth provider on this machine. It publishes its keys over TLS, and gives a token to every client whose secret is
 * {@code pears}. The token is valid for an hour, or for four seconds if the client is {@code NAME@4}. The client {@code
 * stranger} gets one that is signed with another key.
 */
public final class TokenProvider implements AutoCloseable {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private final SigningKeys keys = new SigningKeys();
    private final HttpServer tokens = HttpServer.create(anyPort(), 0);
    private final HttpsServer published = HttpsServer.create(anyPort(), 0);

    private volatile boolean busy;

    public TokenProvider(SSLContext tls) throws IOException {
        published.setHttpsConfigurator(new HttpsConfigurator(tls));
        published.createContext("/keys", exchange -> answer(exchange, busy ? 503 : 200, keys.jwks()));
        tokens.createContext("/token", this::onRequest);
        published.start();
        tokens.start();
        // kafka-clients asks only addresses that the application has allowed.
        System.setProperty(ALLOWED, tokenUrl());
    }

    private static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    private void onRequest(HttpExchange exchange) throws IOException {
        String basic = exchange.getRequestHeaders().getFirst("Authorization").substring("Basic ".length());
        String[] client = new String(Base64.getDecoder().decode(basic), StandardCharsets.UTF_8).split(":", 2);
        if (!client[1].equals("pears")) {
            answer(exchange, 401, "{\"error\":\"invalid_client\",\"error_description\":\"wrong secret\"}");
            return;
        }
        String[] user = client[0].split("@");
        Duration valid = user.length == 1 ? Duration.ofHours(1) : Duration.ofSeconds(Integer.parseInt(user[1]));
        SigningKeys signing = user[0].equals("stranger") ? new SigningKeys() : keys;
        answer(exchange, 200, "{\"access_token\":\"" + signing.token(user[0], valid) + "\"}");
    }

    private static void answer(HttpExchange exchange, int status, String json) throws IOException {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(bytes);
        }
    }

    /** While it is busy, the provider does not give out its keys. */
    public void busy(boolean now) {
        busy = now;
    }

    public String token(String user) {
        return keys.token(user, Duration.ofHours(1));
    }

    public String tokenUrl() {
        return "http://127.0.0.1:" + tokens.getAddress().getPort() + "/token";
    }

    public String keysUrl() {
        return "https://127.0.0.1:" + published.getAddress().getPort() + "/keys";
    }

    /** The settings of a client of Apache Kafka, or of ours. */
    public Map<String, String> client(String name, String secret) {
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "OAUTHBEARER",
                "sasl.jaas.config", "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;",
                "sasl.login.callback.handler.class",
                        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
                "sasl.oauthbearer.token.endpoint.url", tokenUrl(),
                "sasl.oauthbearer.client.credentials.client.id", name,
                "sasl.oauthbearer.client.credentials.client.secret", secret);
    }

    @Override
    public void close() {
        System.clearProperty(ALLOWED);
        tokens.stop(0);
        published.stop(0);
    }
}
