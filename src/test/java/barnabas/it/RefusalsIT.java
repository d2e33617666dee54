package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.gateway.RawClient;
import barnabas.it.SecuredBroker.Login;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that is refused learns the reason every time. It never sees only the end of its connection. */
@Tag("cluster")
class RefusalsIT {
    private static final int TIMES = 100;
    private static final int AT_ONCE = 10;
    private static final Login ENCRYPTED = new Login("SSL", "");
    private static final Login ADMIN = new Login("SASL_PLAINTEXT", "PLAIN");
    private static final Login SCRAM = new Login("SASL_PLAINTEXT", "SCRAM-SHA-256");

    @RegisterExtension
    private static final SecuredBroker broker = new SecuredBroker("groups.initial-delay = 0s");

    /** Does something that the broker refuses. */
    private interface Attempt {
        void run(int number) throws Exception;
    }

    @BeforeAll
    static void prepare() throws Exception {
        Certificates certificates = broker.certificates();
        certificates.signed("expired", "ca", "-startdate", "-10d", "-validity", "5");
        certificates.signed("early", "ca", "-startdate", "+5d", "-validity", "5");
        certificates.key("stranger", "DNS:stranger");
        List<NewTopic> topics = new ArrayList<>();
        for (String topic : List.of("secret", "orders", "seen", "lost")) {
            topics.add(new NewTopic(topic, 1, (short) 1));
        }
        broker.admin().createTopics(topics).all().get(20, TimeUnit.SECONDS);
        broker.allow(ResourceType.TOPIC, "orders", AclOperation.READ);
        broker.allow(ResourceType.TOPIC, "seen", AclOperation.DESCRIBE);
    }

    private static void assertRefused(Class<? extends Exception> reason, String text, Attempt attempt)
            throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<Future<Throwable>> refusals = new ArrayList<>();
            for (int i = 0; i < TIMES; i++) {
                int number = i;
                refusals.add(threads.submit(() -> refusal(attempt, number)));
            }
            for (Future<Throwable> refusal : refusals) {
                assertThat(refusal.get()).isInstanceOf(reason).hasStackTraceContaining(text);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Throwable refusal(Attempt attempt, int number) throws Exception {
        try {
            attempt.run(number);
            return new AssertionError("not refused");
        } catch (ExecutionException e) {
            return e.getCause();
        } catch (RuntimeException e) {
            // A producer that has already learned of the refusal wraps it.
            return e.getClass().equals(KafkaException.class) && e.getCause() != null ? e.getCause() : e;
        }
    }

    private static void connect(Clients clients, Map<String, Object> settings) throws Exception {
        Admin admin = clients.admin(settings);
        try {
            admin.describeCluster().nodes().get(20, TimeUnit.SECONDS);
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    // who the client is

    @ParameterizedTest
    @ValueSource(strings = {SecuredBroker.USER, "nobody"})
    void aWrongPasswordIsReported(String user) throws Exception {
        List<Login> logins =
                SecuredBroker.logins().stream().filter(Login::hasPassword).toList();
        assertRefused(SaslAuthenticationException.class, "unknown user or wrong password", i -> {
            Login login = logins.get(i % logins.size());
            connect(broker.clients(login), broker.settings(login, user, "plums"));
        });
    }

    /** One attempt with a wrong password: what the broker answers, and how long that takes. */
    private record Probe(List<String> answers, long nanos) {
        static Probe of(String mechanism, String user) throws Exception {
            try (RawClient client = new RawClient(broker.socket(new Login("SASL_PLAINTEXT", mechanism)))) {
                long began = System.nanoTime();
                List<SaslAuthenticateResponseData> answers = new RawLogin(mechanism, user, "plums").attempt(client);
                long nanos = System.nanoTime() - began;
                return new Probe(answers.stream().map(Probe::comparable).toList(), nanos);
            }
        }

        /** Without the random parts. */
        private static String comparable(SaslAuthenticateResponseData answer) {
            String challenge = new String(answer.authBytes(), StandardCharsets.UTF_8);
            return answer.errorMessage() + challenge.replaceAll("r=[^,]+,s=[^,]+", "");
        }
    }

    @Test
    void anUnknownUserLooksLikeAWrongPassword() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<Double>> ratios = new ArrayList<>();
            for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN")) {
                ratios.add(threads.submit(() -> slowerForUnknownUsers(mechanism)));
            }
            for (Future<Double> ratio : ratios) {
                assertThat(ratio.get()).isBetween(0.7, 1.4);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static double slowerForUnknownUsers(String mechanism) throws Exception {
        List<Long> known = new ArrayList<>();
        List<Long> unknown = new ArrayList<>();
        for (int i = 0; i < TIMES; i++) {
            Probe ofUser = Probe.of(mechanism, SecuredBroker.USER);
            Probe ofNobody = Probe.of(mechanism, "nobody-" + i);
            assertThat(ofNobody.answers()).isEqualTo(ofUser.answers());
            known.add(ofUser.nanos());
            unknown.add(ofNobody.nanos());
        }
        return median(unknown) / median(known);
    }

    private static double median(List<Long> nanos) {
        // Every refusal is delayed by this time, which would hide the difference.
        return nanos.stream().sorted().toList().get(nanos.size() / 2) - TimeUnit.MILLISECONDS.toNanos(100);
    }

    @Test
    void aMechanismThatIsNotOfferedIsReportedWithTheList() throws Exception {
        Map<String, Object> settings = broker.settings(SCRAM);
        settings.put("sasl.mechanism", "OAUTHBEARER");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                        + " unsecuredLoginStringClaim_sub=\"anna\";");
        assertRefused(
                UnsupportedSaslMechanismException.class,
                "[SCRAM-SHA-256, SCRAM-SHA-512, PLAIN]",
                i -> connect(broker.clients(SCRAM), settings));
    }

    /** TLS tells the client only so much. The broker reports the rest to its operator. */
    @ParameterizedTest
    @ValueSource(strings = {"expired", "early", "stranger"})
    void anInvalidCertificateIsReported(String certificate) throws Exception {
        Map<String, Object> settings = broker.settings(ENCRYPTED);
        settings.putAll(broker.certificate(certificate));
        assertRefused(
                SslAuthenticationException.class,
                "Received fatal alert: ",
                i -> connect(broker.clients(ENCRYPTED), settings));
    }

    @Test
    void aMissingCertificateIsReported() throws Exception {
        Map<String, Object> settings = broker.settings(ENCRYPTED);
        settings.keySet().removeIf(name -> name.startsWith("ssl.key"));
        assertRefused(
                SslAuthenticationException.class,
                "Received fatal alert: certificate_required",
                i -> connect(broker.clients(ENCRYPTED), settings));
    }

    @Test
    void aBrokerWithTheNameOfAnotherHostIsNotTrusted() throws Exception {
        Map<String, Object> settings = broker.settings(ENCRYPTED);
        assertRefused(
                SslAuthenticationException.class,
                "No subject alternative names matching",
                i -> connect(broker.misnamed(), settings));
    }

    // what it may do

    private static Map<String, Object> with(String... more) {
        Map<String, Object> settings = new HashMap<>(broker.settings(SCRAM));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return settings;
    }

    private static void write(String topic, String... settings) throws Exception {
        Producer<byte[], byte[]> producer = broker.clients(SCRAM).producer(with(settings));
        try {
            producer.send(new ProducerRecord<>(topic, new byte[1])).get(20, TimeUnit.SECONDS);
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private static void read(String topic, String group, String protocol) {
        Consumer<byte[], byte[]> consumer =
                broker.clients(SCRAM).consumer(with("group.id", group, "group.protocol", protocol));
        try {
            consumer.subscribe(List.of(topic));
            consumer.poll(Duration.ofSeconds(20));
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    @Test
    void aDeniedTopicIsNamedToItsWriter() throws Exception {
        assertRefused(TopicAuthorizationException.class, "[secret]", i -> write("secret"));
    }

    @Test
    void aDeniedTopicIsNamedToItsReader() throws Exception {
        broker.allow(ResourceType.GROUP, "billing", AclOperation.READ);
        assertRefused(TopicAuthorizationException.class, "secret", i -> read("secret", "billing-" + i, "classic"));
        // The refusal of a heartbeat can overtake that of Metadata, and Kafka's consumer names no topic for it.
        assertRefused(
                TopicAuthorizationException.class, "authoriz", i -> read("secret", "billing-new-" + i, "consumer"));
    }

    @Test
    void aDeniedGroupIsNamed() throws Exception {
        assertRefused(
                GroupAuthorizationException.class,
                "others",
                i -> read("orders", "others", i % 2 == 0 ? "classic" : "consumer"));
    }

    @Test
    void aDeniedTransactionalIdIsReported() throws Exception {
        assertRefused(TransactionalIdAuthorizationException.class, "Transactional Id authorization failed", i -> {
            Producer<byte[], byte[]> producer = broker.clients(SCRAM).producer(with("transactional.id", "t"));
            try {
                producer.initTransactions();
            } finally {
                producer.close(Duration.ZERO);
            }
        });
    }

    @Test
    void aDeniedOperationOnTheClusterIsReported() throws Exception {
        assertRefused(ClusterAuthorizationException.class, "Cluster authorization failed", i -> write("seen"));
        Admin admin = broker.clients(SCRAM).admin(with());
        assertRefused(
                ClusterAuthorizationException.class,
                "needs DESCRIBE permission",
                i -> admin.describeAcls(AclBindingFilter.ANY).values().get(20, TimeUnit.SECONDS));
        admin.close(Duration.ZERO);
    }

    @Test
    void aRevokedPermissionEndsWhatIsGoingOn() throws Exception {
        broker.allow(ResourceType.TOPIC, "lost", AclOperation.READ, AclOperation.WRITE);
        Clients clients = broker.clients(SCRAM);
        try (Producer<byte[], byte[]> ofAdmin = broker.clients(ADMIN).producer(broker.settingsOfAdmin(ADMIN));
                Producer<byte[], byte[]> producer = clients.producer(with());
                Consumer<byte[], byte[]> consumer = clients.consumer(with());
                Consumer<byte[], byte[]> patient = clients.consumer(with("fetch.max.wait.ms", "20000"))) {
            write(ofAdmin);
            write(producer);
            for (Consumer<byte[], byte[]> each : List.of(consumer, patient)) {
                each.assign(List.of(new TopicPartition("lost", 0)));
                assertThat(each.poll(Duration.ofSeconds(20))).isNotEmpty();
                each.poll(Duration.ofMillis(100)); // its fetch session waits for the next record
            }
            broker.revoke("lost");
            long revoked = System.nanoTime();
            assertThat(refusal(i -> write(producer), 0)).isInstanceOf(TopicAuthorizationException.class);
            assertThat(refusal(i -> consumer.poll(Duration.ofSeconds(10)), 0))
                    .isInstanceOf(TopicAuthorizationException.class);
            write(ofAdmin);
            assertThat(refusal(i -> patient.poll(Duration.ofSeconds(10)), 0))
                    .as("a record that arrives later is not for this consumer")
                    .isInstanceOf(TopicAuthorizationException.class);
            assertThat(Duration.ofNanos(System.nanoTime() - revoked)).isLessThan(Duration.ofSeconds(1));
        }
    }

    private static void write(Producer<byte[], byte[]> producer) throws Exception {
        producer.send(new ProducerRecord<>("lost", new byte[1])).get(20, TimeUnit.SECONDS);
    }
}
