package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.access.Credentials;
import barnabas.it.BrokerProcess;
import barnabas.it.Users;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A broker that starts again without a majority has its management port, but not the cluster's ACLs. */
@Tag("cluster")
class UnloadedAclsIT {
    private static final String PASSWORD = "pears pears";

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void itServesOnlySuperUsersUntilItHasThem() throws Exception {
        String hash = Credentials.write(Credentials.create(ScramMechanism.SCRAM_SHA_512, PASSWORD))
                .value();
        try (Cluster cluster = Cluster.barnabas(
                        2,
                        Users.administrator(PASSWORD),
                        "security.users.anna = \"SCRAM-SHA-512=" + hash + "\"",
                        "security { authorization = on, allow-if-no-acl = true }",
                        "management.password = \"that of the port\"")
                .start()) {
            BrokerProcess broker = cluster.broker(1);
            assertThat(logLevels(broker, "anna")).as("no ACL names the cluster").isEqualTo(200);
            cluster.node(1).kill();
            cluster.node(2).kill();

            cluster.node(1).launch();
            await("the super user is served")
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> logLevels(broker, "admin") == 200);
            assertThat(logLevels(broker, "anna")).isEqualTo(403);
            await("the log says why").until(() -> broker.log().contains("the broker has not loaded the ACLs yet"));

            cluster.node(2).start();
            cluster.node(1).awaitStarted();
            assertThat(logLevels(broker, "anna")).isEqualTo(200);
        }
    }

    private int logLevels(BrokerProcess broker, String user) throws Exception {
        byte[] credentials = (user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(broker.management().resolve("/api/log-levels"))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials))
                .timeout(Duration.ofSeconds(20))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
}
