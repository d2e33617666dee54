package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.certs.Authority;
import barnabas.cli.certs.Renewal;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers get new certificates, and then a new CA and new keys, while clients use them. */
@Tag("system")
class RenewalIT {
    private static final String NAME = "barnabas-broker";
    private static final String TOPIC = "orders";
    private static final String CHANGED = "has changed, new connections use it";

    @TempDir
    private Path dir;

    private Authority authority;
    private Path client;
    private final List<BrokerProcess> brokers = new ArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong read = new AtomicLong();
    private final AtomicLong connected = new AtomicLong();
    private final List<Thread> clients = new ArrayList<>();
    private volatile boolean ended;

    /** Until then, the number of written records can still grow. */
    private volatile boolean producerClosed;

    @AfterEach
    void stop() throws InterruptedException {
        endClients();
        brokers.forEach(BrokerProcess::close);
    }

    private void endClients() throws InterruptedException {
        ended = true;
        for (Thread thread : clients) {
            thread.join();
        }
    }

    private void startBrokers() throws IOException {
        authority = new Authority(dir.resolve("certs"));
        authority.create();
        client = authority.issueForUser("admin").resolve("client.properties");
        for (int id = 1; id <= 3; id++) {
            authority.issueForBroker(id, List.of("127.0.0.1"), NAME);
            BrokerProcess broker = BrokerProcess.create();
            Path own = Files.createDirectory(broker.folder().resolve("tls"));
            broker.with("broker-id = " + id)
                    .with("tls { certificate = \"%1$s/certificate.pem\", key = \"%1$s/key.pem\", ca = \"%1$s/ca.pem\" }"
                            .formatted(own))
                    .with("kafka { protocol = SSL, client-certificates = required }")
                    .with("security { exposed = refuse, super-users = [\"User:CN=admin\"] }")
                    .with("cluster.voters = [1, 2, 3]");
            brokers.add(broker);
            install(id);
        }
        String seeds = brokers.stream()
                .map(broker -> "\"127.0.0.1:" + broker.managementPort() + "\"")
                .collect(Collectors.joining(", ", "cluster.seeds = [", "]"));
        brokers.forEach(broker -> broker.with(seeds).launch());
        brokers.forEach(BrokerProcess::awaitStarted);
    }

    /** Copies the current key, certificate and CAs to a broker, as an operator does. */
    private void install(int id) throws IOException {
        Path own = brokers.get(id - 1).folder().resolve("tls");
        copy(authority.certificate(), own.resolve("ca.pem"));
        copy(authority.folder().resolve("broker-" + id + "/key.pem"), own.resolve("key.pem"));
        copy(authority.folder().resolve("broker-" + id + "/certificate.pem"), own.resolve("certificate.pem"));
    }

    private static void copy(Path from, Path to) throws IOException {
        Path arriving = to.resolveSibling(to.getFileName() + ".new");
        Files.copy(from, arriving);
        Files.move(arriving, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Installs the files on one broker, and then on the others. */
    private void roll(int change) throws IOException {
        for (List<Integer> some : List.of(List.of(1), List.of(2, 3))) {
            for (int id : some) {
                install(id);
            }
            await("brokers " + some + " use change " + change)
                    .until(() -> some.stream()
                            .allMatch(id -> brokers.get(id - 1).log().split(CHANGED, -1).length - 1 == change));
        }
        long before = connected.get();
        await("clients connect to each broker").until(() -> connected.get() > before + 3);
        assertThat(failures).isEmpty();
    }

    private Map<String, Object> settings(Map<String, Object> more) throws IOException {
        Properties file = new Properties();
        try (Reader reader = Files.newBufferedReader(client)) {
            file.load(reader);
        }
        Map<String, Object> settings = new HashMap<>(more);
        file.forEach((name, value) -> settings.put(name.toString(), value));
        return settings;
    }

    private Clients all() {
        return new Clients(brokers.stream().map(BrokerProcess::bootstrap).collect(Collectors.joining(",")));
    }

    private interface Work {
        void run() throws Exception;
    }

    private void begin(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (Exception | AssertionError failure) {
                failures.add(failure);
            }
        });
        thread.start();
        clients.add(thread);
    }

    private void produce() throws Exception {
        try (Producer<byte[], byte[]> producer = all().producer(settings(Map.of("acks", "all")))) {
            while (!ended) {
                producer.send(new ProducerRecord<>(TOPIC, new byte[100]), (position, failure) -> {
                    if (failure == null) {
                        written.incrementAndGet();
                    } else {
                        failures.add(failure);
                    }
                });
                Thread.sleep(5);
            }
            producer.flush();
            assertThat(producer.metrics().entrySet().stream()
                            .filter(metric -> metric.getKey().name().equals("record-retry-total"))
                            .map(metric -> metric.getValue().metricValue()))
                    .as("no request had to be repeated")
                    .containsOnly(0.0);
        } finally {
            producerClosed = true;
        }
    }

    private void consume() throws Exception {
        try (Consumer<byte[], byte[]> consumer = all().consumer(settings(Map.of("group.id", "billing")))) {
            consumer.subscribe(List.of(TOPIC));
            while (!producerClosed || read.get() < written.get()) {
                read.addAndGet(consumer.poll(Duration.ofMillis(100)).count());
                consumer.commitSync();
            }
        }
    }

    /** Clients that come and go use the files as they are at that moment. */
    private void connect() throws Exception {
        while (!ended) {
            for (BrokerProcess broker : brokers) {
                try (Admin admin = Clients.of(broker).admin(settings(Map.of()))) {
                    admin.describeCluster().clusterId().get(30, TimeUnit.SECONDS);
                    connected.incrementAndGet();
                }
            }
            Thread.sleep(200);
        }
    }

    /** The number of events that elections cause on the brokers. */
    private long elections() throws Exception {
        JsonNode found = new ObjectMapper()
                .readTree(HttpClient.newBuilder()
                        .sslContext(Certificates.client(client))
                        .build()
                        .send(
                                HttpRequest.newBuilder(
                                                URI.create(
                                                        "https://127.0.0.1:"
                                                                + brokers.get(0).managementPort()
                                                                + "/api/events?limit=1000&kind=leader-elected,election-lost,leader-resigned"))
                                        .build(),
                                HttpResponse.BodyHandlers.ofString())
                        .body());
        assertThat(found.path("silent")).isEmpty();
        return found.path("events").size();
    }

    @Test
    void clientsNoticeNothing() throws Exception {
        startBrokers();
        try (Admin admin = all().admin(settings(Map.of()))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 6, (short) 3))).all().get(60, TimeUnit.SECONDS);
        }
        begin(this::produce);
        begin(this::consume);
        begin(this::connect);
        await("all clients are at work").until(() -> read.get() > 100 && connected.get() > 3);
        long before = elections();

        Renewal renewal = new Renewal(authority);
        for (String name : renewal.names()) {
            renewal.renew(name);
        }
        roll(1);
        renewal.addCa(LocalDate.EPOCH);
        roll(2);
        for (String name : renewal.names()) {
            renewal.renewWithNewKey(name);
        }
        roll(3);
        renewal.removeOldCa();
        roll(4);

        assertThat(elections()).isEqualTo(before);
        endClients();
        assertThat(failures).isEmpty();
        assertThat(read.get()).isEqualTo(written.get());

        // The brokers themselves have had no reason to connect again.
        BrokerProcess third = brokers.get(2);
        third.terminate();
        third.awaitEnd();
        third.start();
    }
}
