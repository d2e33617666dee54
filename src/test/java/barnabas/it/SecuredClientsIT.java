package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.ClientException;
import barnabas.client.ConsumerSettings;
import barnabas.client.ProducerSettings;
import barnabas.client.Subscriptions;
import barnabas.gateway.RawClient;
import barnabas.it.SecuredBroker.Login;
import com.typesafe.config.ConfigFactory;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of client writes and reads over each security protocol, with each mechanism, and with few permissions. */
@Tag("cluster")
@Tag("side-by-side")
class SecuredClientsIT {
    private static final List<String> VALUES =
            IntStream.range(0, 20).mapToObj(i -> "m" + i).toList();

    /** What the user may read and write. */
    private static final String TOPICS = "orders-";
    /** The user's Kafka Streams applications. */
    private static final String APPLICATIONS = "counter-";

    @RegisterExtension
    private static final SecuredBroker broker =
            new SecuredBroker("groups.initial-delay = 0s", "security.session-max = 3s");

    private static ActorSystem system;

    @BeforeAll
    static void prepare() throws Exception {
        broker.allow(ResourceType.TOPIC, TOPICS, AclOperation.READ, AclOperation.WRITE);
        broker.allow(ResourceType.GROUP, TOPICS, AclOperation.READ);
        // What the documentation of Kafka Streams asks for.
        broker.allow(ResourceType.TOPIC, APPLICATIONS, AclOperation.ALL);
        broker.allow(ResourceType.GROUP, APPLICATIONS, AclOperation.ALL);
        system = ActorSystem.create(
                "secured",
                ConfigFactory.parseString("akka.loglevel = WARNING")
                        .withFallback(ConfigFactory.load("reference.conf")));
    }

    @AfterAll
    static void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    static List<Login> logins() {
        return SecuredBroker.logins();
    }

    static List<Login> loginsWithPassword() {
        return logins().stream().filter(Login::hasPassword).toList();
    }

    /** Debian's version of kcat repeats a nonce in SCRAM, which Apache Kafka refuses, too. */
    static List<Login> loginsOfKcat() {
        return logins().stream()
                .filter(login -> !login.mechanism().startsWith("SCRAM"))
                .toList();
    }

    /** Creates a topic that the user may write to and read. A group can have the same name. */
    private static String topic(String client, Login login) throws Exception {
        String name = TOPICS + client + "-" + login;
        broker.admin()
                .createTopics(List.of(new NewTopic(name, 1, (short) 1)))
                .all()
                .get(20, TimeUnit.SECONDS);
        return name;
    }

    private static void write(Login login, String topic) {
        try (Producer<byte[], byte[]> producer = broker.clients(login).producer(broker.settings(login))) {
            VALUES.forEach(
                    value -> producer.send(new ProducerRecord<>(topic, null, value.getBytes(StandardCharsets.UTF_8))));
            producer.flush();
        }
    }

    private static List<String> read(Login login, String protocol, String topic) {
        Map<String, Object> settings = broker.settings(login);
        settings.put("group.id", topic + protocol);
        settings.put("group.protocol", protocol);
        List<String> read = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = broker.clients(login).consumer(settings)) {
            consumer.subscribe(List.of(topic));
            await("records of " + topic).pollInterval(Duration.ZERO).until(() -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> read.add(new String(record.value(), StandardCharsets.UTF_8)));
                return read.size() >= VALUES.size();
            });
            consumer.commitSync();
        }
        return read;
    }

    @ParameterizedTest
    @MethodSource("logins")
    void kafkasClientsWriteAndReadInGroupsOfBothProtocols(Login login) throws Exception {
        String topic = topic("new", login);
        write(login, topic);
        assertThat(read(login, "classic", topic)).isEqualTo(VALUES);
        assertThat(read(login, "consumer", topic)).isEqualTo(VALUES);
    }

    /** KIP-368: each client is told when its session ends, and authenticates again on the same connection. */
    @Test
    void producersAuthenticateAgainBeforeTheirSessionsEnd() throws Exception {
        Map<Producer<byte[], byte[]>, String> producers = new HashMap<>();
        try {
            for (Login login : loginsWithPassword()) {
                producers.put(broker.clients(login).producer(broker.settings(login)), topic("again", login));
            }
            await("all have authenticated again").until(() -> {
                for (Map.Entry<Producer<byte[], byte[]>, String> each : producers.entrySet()) {
                    each.getKey()
                            .send(new ProducerRecord<>(each.getValue(), new byte[1]))
                            .get(20, TimeUnit.SECONDS);
                }
                return producers.keySet().stream()
                        .allMatch(producer -> metric(producer, "successful-reauthentication-total") > 0);
            });
            assertThat(producers.keySet())
                    .allSatisfy(producer -> assertThat(metric(producer, "failed-reauthentication-total"))
                            .isZero());
        } finally {
            producers.keySet().forEach(Producer::close);
        }
    }

    private static double metric(Producer<?, ?> producer, String name) {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals(name))
                .mapToDouble(metric -> (double) metric.getValue().metricValue())
                .sum();
    }

    /** Version 2.1 does not authenticate again when its session ends. */
    @Test
    @Tag("kafka")
    void theOldestClientsWriteAndRead(@TempDir Path folder) throws Exception {
        KafkaTools.areThere();
        List<String> files = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (Login login : logins()) {
            Properties settings = new Properties();
            String topic = topic("old", login);
            settings.putAll(broker.settings(login));
            settings.put("bootstrap.servers", broker.clients(login).bootstrap());
            settings.put("topic", topic);
            Path file = folder.resolve(login + ".properties");
            try (OutputStream out = Files.newOutputStream(file)) {
                settings.store(out, null);
            }
            files.add(file.toString());
            expected.add(topic + " 20");
        }
        assertThat(KafkaTools.runWithOldClients(folder, OldClient.class, files.toArray(String[]::new))
                        .lines())
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @MethodSource("loginsOfKcat")
    void kcatWritesAndReadsInAGroup(Login login) throws Exception {
        Kcat kcat = Kcat.at(broker.clients(login).bootstrap());
        String topic = topic("kcat", login);
        List<String> settings = new ArrayList<>(List.of("-X", "security.protocol=" + login.protocol()));
        if (login.encrypts()) {
            settings.addAll(
                    List.of("-X", "ssl.ca.location=" + broker.certificates().pem("ca")));
        }
        if (login.hasPassword()) {
            settings.addAll(List.of("-X", "sasl.mechanism=" + login.mechanism()));
            settings.addAll(List.of("-X", "sasl.username=" + SecuredBroker.USER));
            settings.addAll(List.of("-X", "sasl.password=" + SecuredBroker.PASSWORD));
        } else if (login.encrypts()) {
            settings.addAll(List.of("-X", "ssl.certificate.location=" + broker.file("anna.pem")));
            settings.addAll(List.of("-X", "ssl.key.location=" + broker.file("anna-key.pem")));
        }
        kcat.run("one\ntwo\n", with(settings, "-P", "-t", topic));
        assertThat(kcat.run("", with(settings, "-X", "auto.offset.reset=earliest", "-e", "-G", topic, topic)))
                .isEqualTo("one\ntwo\n");
    }

    /** Version 0 of SaslHandshake, which clients of other languages have used for a long time. */
    @ParameterizedTest
    @MethodSource("loginsWithPassword")
    void aClientThatSendsTokensWithoutHeadersWritesAndReads(Login login) throws Exception {
        String topic = topic("raw", login);
        try (RawClient client = new RawClient(broker.socket(login))) {
            new RawLogin(login.mechanism(), SecuredBroker.USER, SecuredBroker.PASSWORD).withoutHeaders(client);
            client.send(ApiKeys.PRODUCE, 9, 2, produce(topic));
            assertThat(client.receive(9, 2, new ProduceResponseData()).responses())
                    .flatExtracting(TopicProduceResponse::partitionResponses)
                    .extracting(PartitionProduceResponse::errorCode)
                    .containsExactly((short) 0);
            client.send(ApiKeys.FETCH, 12, 3, fetch(topic));
            assertThat(client.receive(12, 3, new FetchResponseData()).responses())
                    .flatExtracting(FetchableTopicResponse::partitions)
                    .singleElement()
                    .satisfies(partition -> assertThat(((MemoryRecords) partition.records()).records())
                            .extracting(Record::value)
                            .containsExactly(ByteBuffer.wrap(new byte[] {7})));
        }
    }

    private static ProduceRequestData produce(String topic) {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {7}));
        return new ProduceRequestData()
                .setAcks((short) -1)
                .setTimeoutMs(5000)
                .setTopicData(new TopicProduceDataCollection(List.of(new TopicProduceData()
                                .setName(topic)
                                .setPartitionData(List.of(new PartitionProduceData().setRecords(records))))
                        .iterator()));
    }

    private static FetchRequestData fetch(String topic) {
        return new FetchRequestData()
                .setMaxBytes(10_000)
                .setSessionEpoch(-1)
                .setTopics(List.of(new FetchTopic()
                        .setTopic(topic)
                        .setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(10_000)))));
    }

    private static String[] with(List<String> some, String... more) {
        List<String> all = new ArrayList<>(some);
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    /** Each application has a state store, and so creates a topic for its changes. */
    @Test
    void kafkaStreamsCountsWhatItReads(@TempDir Path folder) throws Exception {
        List<KafkaStreams> running = new ArrayList<>();
        try {
            for (Login login : logins()) {
                String topic = topic("streams", login);
                topic("counts", login);
                write(login, topic);
                StreamsBuilder builder = new StreamsBuilder();
                builder.stream(topic, Consumed.with(Serdes.ByteArray(), Serdes.String()))
                        .groupBy((key, value) -> value, Grouped.with(Serdes.String(), Serdes.String()))
                        .count()
                        .toStream()
                        .to(TOPICS + "counts-" + login, Produced.with(Serdes.String(), Serdes.Long()));
                Properties settings = new Properties();
                settings.putAll(broker.settings(login));
                settings.put("bootstrap.servers", broker.clients(login).bootstrap());
                settings.put("application.id", APPLICATIONS + login);
                settings.put("state.dir", folder.toString());
                settings.put("commit.interval.ms", 200);
                KafkaStreams streams = new KafkaStreams(builder.build(), settings);
                running.add(streams);
                streams.start();
            }
            for (Login login : logins()) {
                assertThat(read(login, "classic", TOPICS + "counts-" + login)).hasSize(VALUES.size());
            }
        } finally {
            running.forEach(streams -> streams.close(Duration.ofSeconds(10)));
        }
    }

    @ParameterizedTest
    @MethodSource("logins")
    void theAkkaStreamsClientWritesAndReadsInAGroup(Login login) throws Exception {
        String topic = topic("akka", login);
        Map<String, String> settings = new HashMap<>();
        broker.settings(login).forEach((name, value) -> settings.put(name, value.toString()));
        String bootstrap = broker.clients(login).bootstrap();
        Source.from(VALUES)
                .map(value -> new ProducerRecord<String, String>(topic, value))
                .runWith(
                        barnabas.client.Producer.plainSink(
                                ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                                        .withBootstrapServers(bootstrap)
                                        .withProperties(settings)),
                        system)
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS);
        assertThat(barnabas.client.Consumer.plainSource(
                                ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                                        .withBootstrapServers(bootstrap)
                                        .withProperties(settings)
                                        .withProperty("auto.offset.reset", "earliest")
                                        .withGroupId(topic),
                                Subscriptions.topics(topic))
                        .map(record -> record.value())
                        .take(VALUES.size())
                        .runWith(Sink.seq(), system)
                        .toCompletableFuture()
                        .get(20, TimeUnit.SECONDS))
                .isEqualTo(VALUES);
    }

    private static ConsumerSettings<String, String> shareSettings(Jobs jobs, Login login) {
        Map<String, String> settings = new HashMap<>();
        broker.settings(login).forEach((name, value) -> settings.put(name, value.toString()));
        return jobs.settings().withProperties(settings);
    }

    @Test
    void aShareSourceKeepsItsLockWhileItAuthenticatesAgain() throws Exception {
        Login login = new Login("SASL_SSL", "SCRAM-SHA-512");
        Jobs jobs = new Jobs(broker.clients(login), system, topic("share", login));
        Jobs.configure(broker.admin(), List.of(jobs.name()), Map.of());
        write(login, jobs.name());

        CompletionStage<Done> confirmed = jobs.source(shareSettings(jobs, login))
                .take(1)
                .mapAsync(1, message -> {
                    Thread.sleep(3500); // longer than security.session-max
                    return message.accept();
                })
                .runWith(Sink.head(), system);

        assertThat(Jobs.got(confirmed)).isEqualTo(Done.getInstance());
    }

    @Test
    void aShareSourceFailsWithThePermissionThatItLacks() throws Exception {
        Login login = new Login("SASL_SSL", "PLAIN");
        broker.admin()
                .createTopics(List.of(new NewTopic("described", 1, (short) 1)))
                .all()
                .get(20, TimeUnit.SECONDS);
        broker.allow(ResourceType.TOPIC, "described", AclOperation.DESCRIBE);
        BiFunction<String, String, ClientException> refusal = (topic, group) -> {
            Jobs jobs = new Jobs(broker.clients(login), system, topic);
            return Jobs.failure(
                    jobs.source(shareSettings(jobs, login).withGroupId(group)).runWith(Sink.ignore(), system));
        };

        assertThat(refusal.apply("described", "foreign")).hasCauseInstanceOf(GroupAuthorizationException.class);
        assertThat(refusal.apply("hidden", TOPICS + "hidden")).hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThat(refusal.apply("described", TOPICS + "described"))
                .hasCauseInstanceOf(TopicAuthorizationException.class)
                .hasMessageContaining("partition=described-0");
    }
}
