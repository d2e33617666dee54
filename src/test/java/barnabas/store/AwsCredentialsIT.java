package barnabas.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.ecosystem.Program;
import barnabas.testkit.process.LocalBroker;
import com.sun.net.httpserver.HttpServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule U26. The SDK reads its environment, so each case is a process. None asks a machine's metadata service. */
class AwsCredentialsIT {
    private static final String ROLE = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>id</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>token</SessionToken>
            <Expiration>2999-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""";

    @TempDir
    Path folder;

    private String listWith(Map<String, String> ofCase) throws Exception {
        Map<String, String> environment = new HashMap<>(ofCase);
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
        environment.put("AWS_CONFIG_FILE", folder.resolve("config").toString());
        environment.put("AWS_SHARED_CREDENTIALS_FILE", folder.resolve("none").toString());
        environment.put("BARNABAS_TIERING_S3_CREDENTIALS", "aws");
        String barnabas = BrokerProcess.DISTRIBUTION.resolve("bin/barnabas").toString();
        try (TestBucket bucket = new TestBucket(folder);
                Program list = Program.start(
                        folder.resolve("output"),
                        environment,
                        List.of(
                                barnabas,
                                "remote",
                                "list",
                                "--config",
                                bucket.configFile().toString()))) {
            Awaitility.await().until(() -> !list.isAlive());
            return String.join("\n", list.lines());
        }
    }

    @Test
    void theRoleOfAPodNeedsNoRegionBesideTheBuckets() throws Exception {
        HttpServer roles = HttpServer.create(LocalBroker.address(0), 0);
        roles.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, ROLE.length());
                exchange.getResponseBody().write(ROLE.getBytes(UTF_8));
            }
        });
        roles.start();
        try {
            assertThat(listWith(Map.of(
                            "AWS_ENDPOINT_URL_STS",
                            "http://127.0.0.1:" + roles.getAddress().getPort(),
                            "AWS_ROLE_ARN",
                            "arn:aws:iam::123456789012:role/broker",
                            "AWS_WEB_IDENTITY_TOKEN_FILE",
                            Files.writeString(folder.resolve("token"), "of the pod")
                                    .toString())))
                    .contains("The store has no topics.");
        } finally {
            roles.stop(0);
        }
    }

    @Test
    void aProfileWithSsoIsNamedAsALimit() throws Exception {
        Files.writeString(folder.resolve("config"), """
                [default]
                sso_start_url = http://127.0.0.1:1/start
                sso_region = eu-west-1
                sso_account_id = 123456789012
                sso_role_name = reader
                """);

        assertThat(listWith(Map.of())).contains("profiles with SSO are not supported");
    }
}
