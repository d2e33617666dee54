package barnabas.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import barnabas.it.Jobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/** A topic and a share group of the same new name, with the clients that a test uses for them. */
final class TestQueue implements AutoCloseable {
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final Duration CHECKS = Duration.ofMillis(20);

    private final String name = "jobs-" + NAMES.incrementAndGet();
    private final String bootstrap;
    private final Admin admin;
    private final List<Worker> workers = new ArrayList<>();

    /** The topic has one partition, and the group begins at its start. Released records come again at once. */
    TestQueue(String bootstrap) throws Exception {
        this.bootstrap = bootstrap;
        this.admin = new Clients(bootstrap).admin(Map.of("retry.backoff.ms", 20));
        createTopic(name, 1, Map.of());
        set("share.auto.offset.reset", "earliest");
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, name);
        // Apache Kafka has no such setting, and never waits.
        if (got(admin.describeConfigs(List.of(group)).all()).get(group).get(Jobs.BACKOFF_MS) != null) {
            set(Jobs.BACKOFF_MS, "0");
        }
    }

    void useDefaultBackoff() throws Exception {
        set(Jobs.BACKOFF_MS, null);
    }

    String name() {
        return name;
    }

    TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    Admin admin() {
        return admin;
    }

    void createTopic(String topic, int partitions, Map<String, String> configs) throws Exception {
        got(admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                .all());
    }

    /** Changes a setting of the group, or deletes it if the value is null. */
    void set(String setting, String value) throws Exception {
        set(new ConfigResource(ConfigResource.Type.GROUP, name), setting, value);
    }

    /** Returns when the broker has the change. Apache Kafka answers before that. */
    void set(ConfigResource of, String setting, String value) throws Exception {
        var kind = value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET;
        got(admin.incrementalAlterConfigs(Map.of(of, List.of(new AlterConfigOp(new ConfigEntry(setting, value), kind))))
                .all());
        await().pollInterval(CHECKS).until(() -> {
            ConfigEntry entry =
                    got(admin.describeConfigs(List.of(of)).all()).get(of).get(setting);
            return value == null ? entry.isDefault() : value.equals(entry.value());
        });
    }

    /** A producer that makes one batch for each partition of all that it gets before a flush. */
    Producer<String, String> producer(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "bootstrap.servers", bootstrap,
                "linger.ms", 60_000,
                "batch.size", 500_000,
                "retry.backoff.ms", 20,
                "enable.metrics.push", false));
        all.putAll(settings);
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    /** Writes one batch into the first partition. */
    void send(String... values) throws Exception {
        send(partition(), List.of(values));
    }

    void send(TopicPartition to, List<String> values) throws Exception {
        write(
                Map.of(),
                values.stream()
                        .map(value -> new ProducerRecord<String, String>(to.topic(), to.partition(), null, value))
                        .toList());
    }

    void write(Map<String, Object> settings, List<ProducerRecord<String, String>> records) throws Exception {
        try (Producer<String, String> producer = producer(settings)) {
            List<Future<RecordMetadata>> sent =
                    records.stream().map(producer::send).toList();
            producer.flush();
            for (Future<RecordMetadata> each : sent) {
                got(each);
            }
        }
    }

    /** A member that reads the topic. It is closed with the queue. */
    Worker worker(Mode mode) {
        return worker(mode, Map.of());
    }

    Worker worker(Mode mode, Map<String, Object> settings) {
        Worker worker = new Worker(bootstrap, name, mode, settings).subscribe(name);
        workers.add(worker);
        return worker;
    }

    /** The start offset and the lag of each partition for which the group has them. */
    Map<TopicPartition, SharePartitionOffsetInfo> offsets() throws Exception {
        Map<TopicPartition, SharePartitionOffsetInfo> offsets =
                new HashMap<>(got(admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(name)));
        offsets.values().removeIf(Objects::isNull);
        return offsets;
    }

    /** Sets the start offset of a partition. This creates the group. */
    Future<Void> reset(TopicPartition partition, long offset) {
        return admin.alterShareGroupOffsets(name, Map.of(partition, offset)).all();
    }

    /** Waits until the first partition has this start offset and lag. */
    void awaitOffsets(long start, long lag) {
        await().pollInterval(CHECKS)
                .untilAsserted(() -> assertThat(offsets()).hasEntrySatisfying(partition(), offsets -> {
                    assertThat(offsets.startOffset()).isEqualTo(start);
                    assertThat(offsets.lag()).contains(lag);
                }));
    }

    ShareGroupDescription describe() throws Exception {
        return got(admin.describeShareGroups(List.of(name)).all()).get(name);
    }

    /** Waits until so many members share so many partitions, and each has got its last assignment. */
    void awaitAssignments(int members, int partitions) {
        await().pollInterval(CHECKS).ignoreExceptions().untilAsserted(() -> {
            var group = describe();
            assertThat(group.members()).hasSize(members).allMatch(member -> member.memberEpoch() == group.groupEpoch());
            assertThat(group.members().stream()
                            .flatMap(member -> member.assignment().topicPartitions().stream())
                            .distinct())
                    .hasSize(partitions);
        });
    }

    void awaitLag(long lag) {
        await().pollInterval(CHECKS)
                .untilAsserted(() -> assertThat(offsets())
                        .hasEntrySatisfying(
                                partition(),
                                offsets -> assertThat(offsets.lag()).contains(lag)));
    }

    /**
     * Shows that no record is left in the first partition. Closing ends all locks, and the lowest offsets are delivered
     * first. So a new member would get any such record before a new one.
     */
    void assertNothingIsLeft() throws Exception {
        closeWorkers();
        send("last");
        assertThat(Worker.deliveries(worker(Mode.IMPLICIT_BATCHES).accept(1))).containsExactly("last#1");
        awaitLag(0);
    }

    void closeWorkers() {
        workers.forEach(Worker::close);
        workers.clear();
    }

    /** The offset of the first record. In Barnabas, an election has taken the offset before it. */
    long firstOffset() {
        return new Clients(bootstrap).readAll(name).get(0).get(0).offset();
    }

    static <T> T got(Future<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        closeWorkers();
        admin.close();
    }
}
