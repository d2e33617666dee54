package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.javadsl.Source;
import barnabas.access.oauth.SigningKeys;
import barnabas.cli.CommandRun;
import barnabas.client.ClientException;
import barnabas.client.ProducerSettings;
import barnabas.it.cluster.Cluster;
import barnabas.it.mirror.TestMirror;
import com.typesafe.config.ConfigFactory;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker whose Kafka clients need a token of an OAuth provider. */
@Tag("side-by-side")
class OAuthIT {
    @TempDir
    private static Path folder;

    private static TokenProvider provider;
    private static Path trusted;
    private static BrokerProcess broker;
    private static Clients clients;
    private static ActorSystem system;

    @BeforeAll
    static void start() throws Exception {
        Certificates certificates = new Certificates(folder);
        Path key = certificates.key("provider", "IP:127.0.0.1");
        provider = new TokenProvider(Certificates.serving(key));
        trusted = key;
        broker = broker(SigningKeys.AUDIENCE)
                .with("management.password = \"no one knows\"")
                .start();
        clients = Clients.of(broker);
        system = ActorSystem.create(
                "tokens",
                ConfigFactory.parseString("akka.loglevel = WARNING")
                        .withFallback(ConfigFactory.load("reference.conf")));
    }

    private static BrokerProcess broker(String audience) {
        String trust = "JAVA_OPTS=" + System.getenv().getOrDefault("JAVA_OPTS", "") + " -Djavax.net.ssl.trustStore="
                + trusted + " -Djavax.net.ssl.trustStorePassword=" + Certificates.PASSWORD;
        return BrokerProcess.create()
                .through(List.of("env", trust))
                .with("kafka { protocol = SASL_PLAINTEXT, mechanisms = [OAUTHBEARER], insecure = true }")
                .with("security.oauth { jwks-url = \"%s\", issuer = \"%s\", audience = \"%s\" }"
                        .formatted(provider.keysUrl(), SigningKeys.ISSUER, audience))
                .with("security.super-users = [\"User:anna\"]");
    }

    @AfterAll
    static void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
        provider.close();
        broker.close();
    }

    private static Map<String, Object> client(String name) {
        return new HashMap<>(provider.client(name, "pears"));
    }

    private static int brokers(String name) throws Exception {
        try (Admin admin = clients.admin(client(name))) {
            return admin.describeCluster().nodes().get(20, TimeUnit.SECONDS).size();
        }
    }

    @Test
    void theUserOfATokenHasItsPermissions() throws Exception {
        assertThat(brokers("anna")).isEqualTo(1);
        try (Admin admin = clients.admin(client("bert"))) {
            assertThatThrownBy(() ->
                            admin.describeAcls(AclBindingFilter.ANY).values().get(20, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(ClusterAuthorizationException.class);
        }
    }

    @Test
    void aMirrorLogsInWithTheNamesOfJavasClientAndOfLibrdkafka() throws Exception {
        try (Admin admin = clients.admin(client("anna"))) {
            admin.createTopics(List.of(new NewTopic("mirrored", 1, (short) 1)))
                    .all()
                    .get();
        }
        try (Producer<byte[], byte[]> producer = clients.producer(client("anna"))) {
            producer.send(new ProducerRecord<>("mirrored", new byte[1])).get();
        }
        String common = "bootstrap.servers=" + broker.bootstrap()
                + "\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=OAUTHBEARER\n"
                + "sasl.oauthbearer.token.endpoint.url=" + provider.tokenUrl() + "\n";
        String ofJava = common + """
                sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
                sasl.oauthbearer.client.credentials.client.id=anna
                sasl.oauthbearer.client.credentials.client.secret=pears
                """;
        String ofLibrdkafka = common + """
                sasl.oauthbearer.method=oidc
                sasl.oauthbearer.client.id=anna
                sasl.oauthbearer.client.secret=pears
                sasl.oauthbearer.extensions=logicalCluster=one,identityPoolId=two
                """;
        try (Cluster standby = Cluster.barnabas(1, "-Xmx256m", List.of()).start()) {
            TestMirror java = new TestMirror(standby, "java");
            java.writeFile(ofJava.replace("pears", "plums"));
            assertThat(java.run("create", "--topics none").err())
                    .contains("cannot get a token", "wrong secret")
                    .doesNotContain("plums");
            java.writeFile(ofJava.replace("/token", "/hunter2"));
            assertThat(java.run("create", "--topics none").err())
                    .contains("cannot get a token")
                    .doesNotContain("hunter2");
            java.writeFile(ofJava);
            java.run("create", "--topics none").succeeded();

            TestMirror librdkafka = new TestMirror(standby, "librdkafka");
            librdkafka.writeFile(ofLibrdkafka);
            librdkafka.run("create", "--topics mirrored").succeeded();
            librdkafka.awaitEnds("mirrored", List.of(1L));
        }
    }

    @Test
    void theManagementPortAcceptsTheSameTokens() throws Exception {
        assertThat(statusOfBrokers(provider.token("anna"))).isEqualTo(200);
        assertThat(statusOfBrokers(provider.token("bert"))).isEqualTo(403);
        assertThat(statusOfBrokers("nonsense")).isEqualTo(401);
    }

    @Test
    void aBrokerWithoutKeysGivesNoVerdictAndThenLogsTheValuesOfAWrongToken() throws Exception {
        provider.busy(true);
        try (BrokerProcess early = broker("another").start();
                Admin admin = Clients.of(early).admin(client("anna"))) {
            var nodes = admin.describeCluster().nodes();
            early.awaitLog("could not read the keys of the OAuth provider yet");
            assertThat(early.get("/ready")).contains("Not Healthy");
            assertThat(nodes.isDone())
                    .as("a closed connection is no verdict, so the client tries again")
                    .isFalse();
            provider.busy(false);
            assertThatThrownBy(nodes::get).hasMessageContaining("another audience");
            early.awaitLog("aud=" + SigningKeys.AUDIENCE, "audience=another");
            assertThat(early.get("/ready")).doesNotContain("Not Healthy");
        } finally {
            provider.busy(false);
        }
    }

    /** As in the manual, the settings name no class. */
    @Test
    void aCommandGetsItsTokenOrSaysWhatTheProviderHasAnswered() {
        String list = "topic list -b " + broker.bootstrap()
                + " -X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=OAUTHBEARER -X"
                + " sasl.oauthbearer.token.endpoint.url="
                + provider.tokenUrl()
                + " -X sasl.oauthbearer.client.credentials.client.id=anna -X"
                + " sasl.oauthbearer.client.credentials.client.secret=";
        assertThat(CommandRun.of(list + "pears").err()).isEmpty();
        assertThat(CommandRun.of(list + "plums").err()).contains("401", "wrong secret");
    }

    private static int statusOfBrokers(String token) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(broker.management().resolve("/api/brokers"))
                .header("Authorization", "Bearer " + token)
                .build();
        return HttpClient.newHttpClient()
                .send(request, BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void aTokenOfAnotherProviderIsRefusedWithAReason() {
        assertThatThrownBy(() -> brokers("stranger"))
                .cause()
                .isInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("the OAuth provider has no key");
    }

    /** Only a new token can do that, because the session ends with the old one. */
    @Test
    void aProducerRenewsItsSessionOnTheSameConnection() {
        Map<String, Object> brief = client("anna@4");
        brief.put("sasl.login.refresh.min.period.seconds", "0");
        brief.put("sasl.login.refresh.buffer.seconds", "0");
        try (Producer<byte[], byte[]> producer = clients.producer(brief)) {
            Awaitility.await().until(() -> {
                producer.send(new ProducerRecord<>("orders", new byte[1])).get(20, TimeUnit.SECONDS);
                return metric(producer, "successful-reauthentication-total") > 0;
            });
            assertThat(metric(producer, "failed-reauthentication-total")).isZero();
        }
    }

    private static double metric(Producer<?, ?> producer, String name) {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name)
                        && metric.getKey().group().equals("producer-metrics"))
                .mapToDouble(metric -> (double) metric.getValue().metricValue())
                .sum();
    }

    /** Writes ten records in a second. */
    private static CompletionStage<Done> write(String client, String secret, int records) {
        return Source.range(1, records)
                .throttle(10, Duration.ofSeconds(1))
                .map(i -> new ProducerRecord<String, String>("streamed", "value " + i))
                .runWith(
                        barnabas.client.Producer.plainSink(
                                ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                                        .withBootstrapServers(broker.bootstrap())
                                        .withProperties(provider.client(client, secret))),
                        system);
    }

    private static void got(CompletionStage<Done> written) throws Exception {
        written.toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    @Test
    void aStreamAuthenticatesWithATokenToo() throws Exception {
        got(write("anna", "pears", 1));
        for (String[] refused : new String[][] {{"anna", "plums", "wrong secret"}, {"stranger", "pears", "no key"}}) {
            assertThatThrownBy(() -> got(write(refused[0], refused[1], 1)))
                    .cause()
                    .isInstanceOf(ClientException.class)
                    .hasMessageContaining(refused[2])
                    .hasMessageNotContaining(refused[1]);
        }
    }

    @Test
    @Tag("cluster")
    void aStreamRenewsItsSessionOnTheSameConnection() throws Exception {
        got(write("anna@10", "pears", 250));
        assertThat(broker.log()).doesNotContain("has to authenticate again");
    }
}
