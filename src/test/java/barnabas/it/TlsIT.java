package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.testkit.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker with two encrypted listeners. One of them requires certificates of its clients. */
@Tag("side-by-side")
class TlsIT {
    private static final int TOPIC_BYTES = 20_000_000;

    @TempDir
    private static Path dir;

    private static BrokerProcess broker;
    private static Certificates certificates;
    private static Clients inside;
    private static Clients outside;
    private static Clients mutual;

    @BeforeAll
    static void start() throws Exception {
        certificates = new Certificates(dir);
        certificates.key("broker", "IP:127.0.0.1");
        certificates.keyPem("broker");
        certificates.key("client", "DNS:client");
        List<Integer> ports = FreePorts.take(2);
        broker = BrokerProcess.create()
                .with("security.authorization = off")
                .with(
                        "kafka.listeners.outside { protocol = SSL, port = %d, tls { certificate = \"%s\", key = \"%s\" } }"
                                .formatted(ports.get(0), certificates.pem("broker"), dir.resolve("broker-key.pem")))
                .with(
                        "kafka.listeners.mutual { protocol = SSL, port = %d, client-certificates = required, tls { certificate = \"%s\", key-password = %s, ca = \"%s\" } }"
                                .formatted(
                                        ports.get(1),
                                        dir.resolve("broker.p12"),
                                        Certificates.PASSWORD,
                                        certificates.pem("client")))
                .start();
        inside = Clients.of(broker);
        outside = new Clients("127.0.0.1:" + ports.get(0));
        mutual = new Clients("127.0.0.1:" + ports.get(1));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Map<String, Object> trusting() throws Exception {
        return new HashMap<>(Map.of(
                "security.protocol", "SSL",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", certificates.pem("broker").toString()));
    }

    private static Map<String, Object> withCertificate() throws Exception {
        Map<String, Object> settings = trusting();
        settings.put("ssl.keystore.location", dir.resolve("client.p12").toString());
        settings.put("ssl.keystore.password", Certificates.PASSWORD);
        return settings;
    }

    @Test
    @Tag("cluster")
    void largeTopicsAreWrittenAndReadOverTls() throws Exception {
        inside.createTopic("large", 1, Map.of());
        byte[] value = new byte[10_000];
        Random random = new Random(3);
        try (Producer<byte[], byte[]> producer = outside.producer(trusting())) {
            for (int sent = 0; sent < TOPIC_BYTES; sent += value.length) {
                random.nextBytes(value);
                producer.send(new ProducerRecord<>("large", value.clone()));
            }
        }
        Random expected = new Random(3);
        int read = 0;
        Map<String, Object> settings = trusting();
        settings.put("max.partition.fetch.bytes", 5_000_000);
        try (Consumer<byte[], byte[]> consumer = outside.consumer(settings)) {
            consumer.assign(List.of(new TopicPartition("large", 0)));
            while (read < TOPIC_BYTES) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(20))) {
                    expected.nextBytes(value);
                    assertThat(record.value()).isEqualTo(value);
                    read += value.length;
                }
            }
        }
        assertThat(read).isEqualTo(TOPIC_BYTES);
    }

    @Test
    void kcatWritesAndReadsOverTls() throws Exception {
        inside.createTopic("kcat", 1, Map.of());
        Kcat kcat = Kcat.at(outside.bootstrap());
        String[] tls = {
            "-X", "security.protocol=SSL", "-X", "ssl.ca.location=" + certificates.pem("broker"), "-t", "kcat"
        };
        kcat.run("one\ntwo\n", with(tls, "-P"));
        assertThat(kcat.run("", with(tls, "-C", "-e"))).isEqualTo("one\ntwo\n");
    }

    private static String[] with(String[] some, String... more) {
        return java.util.stream.Stream.of(some, more)
                .flatMap(java.util.Arrays::stream)
                .toArray(String[]::new);
    }

    @Test
    void aClientNeedsACertificateWhereItIsRequired() throws Exception {
        try (Admin admin = mutual.admin(withCertificate())) {
            assertThat(admin.describeCluster().nodes().get(20, TimeUnit.SECONDS))
                    .hasSize(1);
        }
        for (int i = 0; i < 20; i++) {
            try (Admin admin = mutual.admin(trusting())) {
                assertThatThrownBy(() -> admin.describeCluster().nodes().get(20, TimeUnit.SECONDS))
                        .isInstanceOf(ExecutionException.class)
                        .cause()
                        .isInstanceOf(SslAuthenticationException.class);
            }
        }
        assertThat(broker.get("/api/events?kind=login-failed")).contains("a certificate is missing");
    }
}
