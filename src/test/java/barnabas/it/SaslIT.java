package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker whose Kafka clients need a password and permissions. */
class SaslIT {
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create()
            .with("kafka { protocol = SASL_PLAINTEXT, mechanisms = [SCRAM-SHA-512, PLAIN], insecure = true }")
            .with("management.insecure = true")
            .with(Users.administrator("apples"));

    private static final Clients clients = Clients.of(broker);

    @BeforeAll
    static void createAnna() throws Exception {
        try (Admin admin = clients.admin(login("SCRAM-SHA-512", "admin", "apples"))) {
            setPassword(admin, "anna", "pears");
            admin.createTopics(List.of(
                            new NewTopic("orders", 1, (short) 1),
                            new NewTopic("secret", 1, (short) 1),
                            new NewTopic("news", 1, (short) 1),
                            new NewTopic("prices", 1, (short) 1)))
                    .all()
                    .get(20, TimeUnit.SECONDS);
        }
    }

    private static Map<String, Object> login(String mechanism, String user, String password) {
        return new HashMap<>(Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                (mechanism.equals("PLAIN") ? PLAIN : SCRAM) + " required username=\"" + user + "\" password=\""
                        + password + "\";"));
    }

    private static Map<String, Object> anna(Map<String, Object> more) {
        Map<String, Object> settings = login("SCRAM-SHA-512", "anna", "pears");
        settings.putAll(more);
        return settings;
    }

    private static void setPassword(Admin admin, String user, String password) throws Exception {
        Users.setPassword(admin, user, password, ScramMechanism.SCRAM_SHA_512);
    }

    private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:anna", "*", operation, AclPermissionType.ALLOW));
    }

    private static void allow(AclBinding... acls) throws Exception {
        try (Admin admin = clients.admin(login("SCRAM-SHA-512", "admin", "apples"))) {
            admin.createAcls(List.of(acls)).all().get(20, TimeUnit.SECONDS);
            assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get(20, TimeUnit.SECONDS))
                    .contains(acls);
        }
    }

    private int brokers(Map<String, Object> settings) throws Exception {
        try (Admin admin = clients.admin(settings)) {
            return admin.describeCluster().nodes().get(20, TimeUnit.SECONDS).size();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-512", "PLAIN"})
    void aUserIsServed(String mechanism) throws Exception {
        assertThat(brokers(login(mechanism, "anna", "pears"))).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-512", "PLAIN"})
    void aWrongPasswordIsReportedAsSuch(String mechanism) throws Exception {
        for (String user : new String[] {"anna", "nobody"}) {
            assertThatThrownBy(() -> brokers(login(mechanism, user, "plums")))
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("unknown user or wrong password");
        }
        assertThat(broker.get("/api/events?kind=login-failed"))
                .contains("Authentication failed with " + mechanism)
                .doesNotContain("plums");
    }

    @Test
    void anUnsupportedMechanismIsReportedWithTheList() {
        assertThatThrownBy(() -> brokers(login("SCRAM-SHA-256", "anna", "pears")))
                .cause()
                .isInstanceOf(UnsupportedSaslMechanismException.class)
                .hasMessageContaining("SCRAM-SHA-512");
    }

    @Test
    void aManagementPortThatIsDeclaredInsecureReadsMessagesWithoutAPassword() throws Exception {
        HttpRequest write = HttpRequest.newBuilder(broker.management().resolve("/api/topics/news/messages"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"k\",\"value\":\"hello\"}"))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(write, HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("\"partition\":0");
        assertThat(broker.get("/api/topics/news/messages")).contains("hello");
    }

    /** Its version on Debian repeats a nonce in SCRAM, which Apache Kafka refuses, too. */
    @Test
    void kcatUsesAPassword() throws Exception {
        String[] login = {
            "-X",
            "security.protocol=SASL_PLAINTEXT",
            "-X",
            "sasl.mechanism=PLAIN",
            "-X",
            "sasl.username=anna",
            "-X",
            "sasl.password=pears",
            "-L"
        };
        assertThat(Kcat.on(broker).run("", login)).contains("1 brokers");
    }

    @Test
    void clientsMayDoWhatAclsAllow() throws Exception {
        try (Producer<byte[], byte[]> producer = clients.producer(anna(Map.of("max.block.ms", 20_000)))) {
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", new byte[1]))
                            .get(20, TimeUnit.SECONDS))
                    .hasRootCauseInstanceOf(TopicAuthorizationException.class);
        }
        allow(
                allow(ResourceType.TOPIC, "orders", AclOperation.WRITE),
                allow(ResourceType.TOPIC, "orders", AclOperation.READ),
                allow(ResourceType.GROUP, "billing", AclOperation.READ));
        try (Producer<byte[], byte[]> producer = clients.producer(anna(Map.of("max.block.ms", 20_000)))) {
            producer.send(new ProducerRecord<>("orders", new byte[1])).get(20, TimeUnit.SECONDS);
        }
        try (Consumer<byte[], byte[]> consumer =
                clients.consumer(anna(Map.of("group.id", "billing", "auto.offset.reset", "earliest")))) {
            consumer.subscribe(List.of("orders"));
            assertThat(records(consumer, 1)).isEqualTo(1);
            consumer.commitSync();
            assertThat(consumer.listTopics().keySet()).containsExactly("orders");
        }
        try (Consumer<byte[], byte[]> consumer = clients.consumer(anna(Map.of("group.id", "other")))) {
            consumer.subscribe(List.of("orders"));
            assertThatThrownBy(() -> records(consumer, 1)).isInstanceOf(GroupAuthorizationException.class);
        }
    }

    private static int records(Consumer<byte[], byte[]> consumer, int wanted) {
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        int count = 0;
        while (count < wanted && System.nanoTime() < until) {
            count += consumer.poll(Duration.ofMillis(100)).count();
        }
        return count;
    }

    @Test
    void aHiddenTopicLooksLikeOneThatDoesNotExist() throws Exception {
        try (Admin admin = clients.admin(anna(Map.of()))) {
            for (String topic : List.of("secret", "imagined")) {
                assertThatThrownBy(() -> admin.describeTopics(List.of(topic))
                                .allTopicNames()
                                .get(20, TimeUnit.SECONDS))
                        .cause()
                        .isInstanceOf(TopicAuthorizationException.class);
                assertThatThrownBy(
                                () -> admin.deleteTopics(List.of(topic)).all().get(20, TimeUnit.SECONDS))
                        .cause()
                        .isInstanceOf(TopicAuthorizationException.class);
            }
            assertThat(admin.listTopics().names().get(20, TimeUnit.SECONDS)).doesNotContain("secret");
            assertThatThrownBy(() ->
                            admin.describeAcls(AclBindingFilter.ANY).values().get(20, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(ClusterAuthorizationException.class)
                    .hasMessageContaining("needs DESCRIBE permission");
        }
    }

    @Test
    void aWithdrawnPermissionEndsARunningFetchSession() throws Exception {
        AclBinding read = allow(ResourceType.TOPIC, "prices", AclOperation.READ);
        allow(read);
        TopicPartition prices = new TopicPartition("prices", 0);
        try (Consumer<byte[], byte[]> consumer = clients.consumer(anna(Map.of()));
                Producer<byte[], byte[]> producer = clients.producer(login("PLAIN", "admin", "apples"));
                Admin admin = clients.admin(login("PLAIN", "admin", "apples"))) {
            consumer.assign(Set.of(prices));
            consumer.seekToBeginning(Set.of(prices));
            producer.send(new ProducerRecord<>("prices", new byte[1])).get(20, TimeUnit.SECONDS);
            assertThat(records(consumer, 1)).isEqualTo(1);
            admin.deleteAcls(List.of(read.toFilter())).all().get(20, TimeUnit.SECONDS);
            long withdrawn = System.nanoTime();
            assertThatThrownBy(() -> records(consumer, 1)).isInstanceOf(TopicAuthorizationException.class);
            assertThat(Duration.ofNanos(System.nanoTime() - withdrawn)).isLessThan(Duration.ofSeconds(1));
        }
    }

    @Test
    void aUserWithANewPasswordLosesItsConnections() throws Exception {
        try (Admin admin = clients.admin(login("PLAIN", "admin", "apples"))) {
            setPassword(admin, "bert", "grapes");
            Map<String, Object> bert = login("SCRAM-SHA-512", "bert", "grapes");
            try (Admin connected = clients.admin(bert)) {
                connected.describeCluster().nodes().get(20, TimeUnit.SECONDS);
                setPassword(admin, "bert", "melons");
                assertThatThrownBy(() -> connected.describeCluster().nodes().get(20, TimeUnit.SECONDS))
                        .cause()
                        .isInstanceOf(SaslAuthenticationException.class);
            }
            List<String> names = new ArrayList<>(admin.describeUserScramCredentials()
                    .all()
                    .get(20, TimeUnit.SECONDS)
                    .keySet());
            Collections.sort(names);
            assertThat(names).containsExactly("anna", "bert");
        }
    }
}
