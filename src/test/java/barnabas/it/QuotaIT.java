package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.model.FeatureLevel;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A broker that limits some of its clients. */
class QuotaIT {
    private static final int RECORD_BYTES = 10_000;

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    private static final Clients clients = Clients.of(broker);

    @BeforeAll
    static void allowQuotas() throws Exception {
        try (Admin admin = clients.admin()) {
            admin.updateFeatures(
                            Map.of(
                                    FeatureLevel.NAME,
                                    new FeatureUpdate((short) FeatureLevel.NEWEST, FeatureUpdate.UpgradeType.UPGRADE)),
                            new UpdateFeaturesOptions())
                    .all()
                    .get(20, TimeUnit.SECONDS);
        }
    }

    private static ClientQuotaEntity entity(String... typesAndNames) {
        Map<String, String> names = new HashMap<>();
        for (int i = 0; i < typesAndNames.length; i += 2) {
            names.put(typesAndNames[i], typesAndNames[i + 1]);
        }
        return new ClientQuotaEntity(names);
    }

    private static void set(ClientQuotaEntity entity, String quota, Double limit) throws Exception {
        try (Admin admin = clients.admin()) {
            admin.alterClientQuotas(List.of(
                            new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(quota, limit)))))
                    .all()
                    .get(20, TimeUnit.SECONDS);
        }
    }

    private static Producer<byte[], byte[]> producer(String clientId) {
        return clients.producer(Map.of("client.id", clientId, "batch.size", RECORD_BYTES));
    }

    private static Consumer<byte[], byte[]> consumer(String clientId, String topic) {
        Consumer<byte[], byte[]> consumer =
                clients.consumer(Map.of("client.id", clientId, "max.partition.fetch.bytes", 50_000));
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        return consumer;
    }

    private static double metric(Collection<? extends Metric> metrics, String name) {
        return metrics.stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .filter(value -> !Double.isNaN(value))
                .max()
                .orElse(0);
    }

    private static void send(Producer<byte[], byte[]> producer, String topic, int records) throws Exception {
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>(topic, 0, null, new byte[RECORD_BYTES]))
                    .get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void aClientAboveItsQuotaWaitsAndAnotherOneDoesNot() throws Exception {
        clients.createTopic("slow", 1, Map.of());
        set(entity("client-id", "greedy"), "producer_byte_rate", 10_000.0);
        set(entity("client-id", "greedy"), "consumer_byte_rate", 20_000.0);
        try (Producer<byte[], byte[]> greedy = producer("greedy");
                Producer<byte[], byte[]> other = producer("modest")) {
            send(greedy, "slow", 11);
            send(other, "slow", 40);
            assertThat(metric(greedy.metrics().values(), "produce-throttle-time-max"))
                    .isPositive();
            assertThat(metric(other.metrics().values(), "produce-throttle-time-max"))
                    .isZero();
        }
        try (Consumer<byte[], byte[]> greedy = consumer("greedy", "slow");
                Consumer<byte[], byte[]> other = consumer("modest", "slow")) {
            for (Consumer<byte[], byte[]> consumer : List.of(greedy, other)) {
                int read = 0;
                while (read < 51) {
                    read += consumer.poll(Duration.ofSeconds(1)).count();
                }
            }
            assertThat(metric(greedy.metrics().values(), "fetch-throttle-time-max"))
                    .isPositive();
            assertThat(metric(other.metrics().values(), "fetch-throttle-time-max"))
                    .isZero();
        }
    }

    /** Rule Q4. */
    @Test
    void aShareConsumerAboveItsQuotaWaitsAndGetsEachRecordOnce() throws Exception {
        clients.createTopic("jobs", 1, Map.of());
        set(entity("client-id", "worker"), "consumer_byte_rate", 20_000.0);
        try (Producer<byte[], byte[]> producer = producer("modest");
                Admin admin = clients.admin()) {
            send(producer, "jobs", 25);
            admin.alterShareGroupOffsets("workers", Map.of(new TopicPartition("jobs", 0), 0L))
                    .all()
                    .get(20, TimeUnit.SECONDS);
        }
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrap(),
                "group.id",
                "workers",
                "client.id",
                "worker",
                "max.poll.records",
                2);
        try (var worker =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            worker.subscribe(List.of("jobs"));
            List<Short> deliveries = new ArrayList<>();
            while (deliveries.size() < 25) {
                worker.poll(Duration.ofSeconds(1))
                        .forEach(record -> deliveries.add(record.deliveryCount().orElseThrow()));
            }

            assertThat(deliveries).hasSize(25).containsOnly((short) 1);
            assertThat(metric(worker.metrics().values(), "fetch-throttle-time-max"))
                    .isPositive();
        }
    }

    @Test
    void quotasAreReturnedAsTheyWereSet() throws Exception {
        ClientQuotaEntity anyAppOfAnna = entity("user", "anna", "client-id", null);
        ClientQuotaEntity address = entity("ip", "10.0.0.7");
        set(anyAppOfAnna, "request_percentage", 12.5);
        set(address, "connection_creation_rate", 100.0);
        try (Admin admin = clients.admin()) {
            var all = admin.describeClientQuotas(ClientQuotaFilter.all()).entities();
            assertThat(all.get(20, TimeUnit.SECONDS))
                    .containsEntry(anyAppOfAnna, Map.of("request_percentage", 12.5))
                    .containsEntry(address, Map.of("connection_creation_rate", 100.0));
            var ofAnna = admin.describeClientQuotas(
                    ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntity("user", "anna"))));
            assertThat(ofAnna.entities().get(20, TimeUnit.SECONDS)).containsOnlyKeys(anyAppOfAnna);
            var onlyAnna = admin.describeClientQuotas(
                    ClientQuotaFilter.containsOnly(List.of(ClientQuotaFilterComponent.ofEntity("user", "anna"))));
            assertThat(onlyAnna.entities().get(20, TimeUnit.SECONDS)).isEmpty();
        }
        set(anyAppOfAnna, "request_percentage", null);
        assertThatThrownBy(() -> set(address, "producer_byte_rate", 1.0))
                .cause()
                .isInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> set(entity("ip", "10.0.0.7", "user", "anna"), "connection_creation_rate", 1.0))
                .cause()
                .isInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> set(entity("user", "anna"), "producer_byte_rate", -1.0))
                .cause()
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("must be above 0");
    }

    @Test
    void aClientThatCreatesTooManyPartitionsIsToldToWait() throws Exception {
        set(entity("client-id", "creator"), "controller_mutation_rate", 1.0);
        try (Admin admin = clients.admin(Map.of("client.id", "creator"))) {
            admin.createTopics(List.of(new NewTopic("many", 13, (short) 1)))
                    .all()
                    .get(20, TimeUnit.SECONDS);
            var refused = admin.createTopics(
                    List.of(new NewTopic("more", 1, (short) 1)),
                    new CreateTopicsOptions().retryOnQuotaViolation(false));
            assertThatThrownBy(() -> refused.all().get(20, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOfSatisfying(
                            ThrottlingQuotaExceededException.class,
                            error -> assertThat(error.throttleTimeMs()).isBetween(1, 3_000));
            admin.createTopics(List.of(new NewTopic("more", 1, (short) 1)))
                    .all()
                    .get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    void changesThatAreRefusedDoNotUseUpTheQuota() throws Exception {
        clients.createTopic("there", 1, Map.of());
        set(entity("client-id", "repeater"), "controller_mutation_rate", 0.01);
        CreateTopicsOptions once = new CreateTopicsOptions().retryOnQuotaViolation(false);
        try (Admin admin = clients.admin(Map.of("client.id", "repeater"))) {
            assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("too-wide", 20, (short) 9)), once)
                            .all()
                            .get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(InvalidReplicationFactorException.class);
            NewPartitions elsewhere = NewPartitions.increaseTo(2, List.of(List.of(99)));
            assertThatThrownBy(() -> admin.createPartitions(Map.of("there", elsewhere))
                            .all()
                            .get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
            var both = admin.createTopics(
                            List.of(new NewTopic("there", 20, (short) 1), new NewTopic("fresh", 1, (short) 1)), once)
                    .values();
            assertThatThrownBy(() -> both.get("there").get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(TopicExistsException.class);
            both.get("fresh").get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    void automaticCreationCountsLikeAnyOther() throws Exception {
        set(entity("client-id", "asker"), "controller_mutation_rate", 0.01);
        try (Consumer<byte[], byte[]> consumer =
                        clients.consumer(Map.of("client.id", "asker", "allow.auto.create.topics", true));
                Admin admin = clients.admin()) {
            consumer.partitionsFor("asked-first");
            consumer.partitionsFor("asked-second");
            assertThat(admin.listTopics().names().get(20, TimeUnit.SECONDS))
                    .contains("asked-first")
                    .doesNotContain("asked-second");
        }
    }

    @Test
    void anAddressMayOpenSoManyConnections() throws Exception {
        set(entity("ip", "127.0.0.9"), "connection_creation_rate", 1.0);
        int served = 0;
        for (int i = 0; i < 15; i++) {
            served += isServed("127.0.0.9") ? 1 : 0;
        }
        assertThat(served).isBetween(10, 13);
        assertThat(isServed("127.0.0.8")).isTrue();
    }

    /** Whether a connection from this address gets an answer, within half a second. */
    private static boolean isServed(String from) throws Exception {
        String[] address = broker.bootstrap().split(":", -1);
        try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]), InetAddress.getByName(from), 0)) {
            socket.setSoTimeout(500);
            // ApiVersions 0 with correlation id 7 and no client id
            socket.getOutputStream().write(new byte[] {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 7, -1, -1});
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException held) {
            return false;
        }
    }

    @Test
    @Tag("system")
    void aClientIsSlowedDownToItsQuota() throws Exception {
        clients.createTopic("steady", 1, Map.of());
        set(entity("client-id", "steady"), "producer_byte_rate", 500_000.0);
        set(entity("client-id", "steady"), "consumer_byte_rate", 1_000_000.0);
        try (Producer<byte[], byte[]> producer = producer("steady")) {
            while (metric(producer.metrics().values(), "produce-throttle-time-max") == 0) {
                send(producer, "steady", 1); // uses what it has saved up
            }
            long sent = countFor(20, () -> send(producer, "steady", 1));
            assertThat(sent * RECORD_BYTES / 20.0).isCloseTo(500_000, Percentage.withPercentage(10));
        }
        try (Producer<byte[], byte[]> producer = producer("free")) {
            send(producer, "steady", 4_000);
        }
        try (Consumer<byte[], byte[]> consumer = consumer("steady", "steady")) {
            while (metric(consumer.metrics().values(), "fetch-throttle-time-max") == 0) {
                consumer.poll(Duration.ofMillis(100));
            }
            long[] read = new long[1];
            countFor(20, () -> read[0] += consumer.poll(Duration.ofMillis(100)).count());
            assertThat(read[0] * RECORD_BYTES / 20.0).isCloseTo(1_000_000, Percentage.withPercentage(10));
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private static long countFor(int seconds, Step step) throws Exception {
        long began = System.nanoTime();
        long count = 0;
        while (System.nanoTime() - began < TimeUnit.SECONDS.toNanos(seconds)) {
            step.run();
            count++;
        }
        return count;
    }

    @Test
    @Tag("kafka")
    void kafkasToolSetsAndShowsQuotas() throws Exception {
        KafkaTools.areThere();
        run(
                "--alter",
                "--add-config",
                "producer_byte_rate=1024,consumer_byte_rate=2048",
                "--entity-type",
                "users",
                "--entity-name",
                "clara");
        assertThat(describe("--entity-type", "users", "--entity-name", "clara"))
                .contains("Quota configs for user-principal 'clara' are")
                .contains("producer_byte_rate=1024.0", "consumer_byte_rate=2048.0");
        run("--alter", "--add-config", "request_percentage=200", "--entity-type", "clients", "--entity-default");
        assertThat(describe("--entity-type", "clients"))
                .contains("Quota configs for the default client-id are request_percentage=200.0");
        run("--alter", "--delete-config", "request_percentage", "--entity-type", "clients", "--entity-default");
        run("--alter", "--add-config", "connection_creation_rate=50", "--entity-type", "ips", "--entity-default");
        assertThat(describe("--entity-type", "ips")).contains("connection_creation_rate=50.0");
        run("--alter", "--delete-config", "connection_creation_rate", "--entity-type", "ips", "--entity-default");
    }

    private static String describe(String... arguments) throws Exception {
        String[] all = Arrays.copyOf(arguments, arguments.length + 1);
        all[arguments.length] = "--describe";
        return run(all);
    }

    private static String run(String... arguments) throws Exception {
        String[] all = new String[arguments.length + 2];
        all[0] = "--bootstrap-server";
        all[1] = broker.bootstrap();
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        return KafkaTools.run(broker.folder(), "", "org.apache.kafka.tools.ConfigCommand", all);
    }
}
