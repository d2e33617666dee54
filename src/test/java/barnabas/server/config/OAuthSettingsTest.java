package barnabas.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.access.oauth.SigningKeys;
import barnabas.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OAuthSettingsTest {
    private static final String ON =
            "barnabas.kafka { protocol = SASL_PLAINTEXT, mechanisms = [OAUTHBEARER], insecure = true }\n";

    @TempDir
    private Path folder;

    private String keys;

    @BeforeEach
    void writeKeys() throws IOException {
        keys = Files.writeString(folder.resolve("keys.json"), new SigningKeys().jwks())
                .toUri()
                .toString();
    }

    private static NodeConfig of(String settings) {
        return NodeConfig.of(ConfigFactory.parseString(settings), Map.of());
    }

    private String oauth(String more) {
        return "barnabas.security.oauth { jwks-url = \"" + keys + "\", issuer = login, audience = log }\n" + more;
    }

    private static void refuses(String settings, String... said) {
        assertThatThrownBy(() -> of(settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(said);
    }

    @Test
    void tokensNeedAllThreeSettings() {
        for (String missing : new String[] {"jwks-url", "issuer", "audience"}) {
            refuses(
                    ON + oauth("barnabas.security.oauth." + missing + " = \"\""),
                    "barnabas.security.oauth." + missing,
                    "kafka.mechanisms contains OAUTHBEARER");
        }
        assertThat(of(ON + oauth("")).security().tokens()).isNotNull();
        assertThat(of("").security().tokens()).isNull();
    }

    @Test
    void aFurtherListenerCanAcceptTokensToo() {
        String listener = "barnabas.kafka.listeners.users { port = 9094, protocol = SASL_PLAINTEXT,"
                + " mechanisms = [OAUTHBEARER], insecure = true }\n";
        refuses(listener, "jwks-url");
        assertThat(of(listener + oauth("")).security().tokens()).isNotNull();
    }

    @Test
    void theKeysComeFromAFileThatExistsOrOverTls() throws IOException {
        // Reading the settings connects to nobody. The address is the test's own all the same.
        try (ServerSocket provider = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "://127.0.0.1:" + provider.getLocalPort() + "/keys";
            of(ON + oauth("barnabas.security.oauth.jwks-url = \"https" + address + "\""));
            for (String url : new String[] {"http" + address, "keys.json", "file:keys.json", "https:keys", "a b"}) {
                refuses(ON + oauth("barnabas.security.oauth.jwks-url = \"" + url + "\""), url, "https:// or file:///");
            }
        }
        refuses(ON + oauth("barnabas.security.oauth.jwks-url = \"" + keys + ".gone\""), "cannot read the file");
    }

    @Test
    void onlyAsymmetricSignaturesCanBeConfigured() {
        for (String algorithms : new String[] {"[HS256]", "[RS256, none]", "[]"}) {
            refuses(ON + oauth("barnabas.security.oauth.algorithms = " + algorithms), "oauth.algorithms", "RS256");
        }
        of(ON + oauth("barnabas.security.oauth.algorithms = [ES384]"));
    }

    @Test
    void tokensNeedTlsUnlessThePortIsTrusted() {
        refuses(ON + oauth("barnabas.kafka.insecure = false"), "OAUTHBEARER sends tokens as they are");
    }

    @Test
    void environmentVariablesSetTheProvider() {
        NodeConfig config = NodeConfig.of(
                ConfigFactory.parseString(ON),
                Map.of(
                        "BARNABAS_SECURITY_OAUTH_JWKS_URL", keys,
                        "BARNABAS_SECURITY_OAUTH_ISSUER", "login",
                        "BARNABAS_SECURITY_OAUTH_AUDIENCE", "log"));
        assertThat(config.security().tokens()).isNotNull();
    }
}
