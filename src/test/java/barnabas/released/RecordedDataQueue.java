package barnabas.released;

import static barnabas.released.RecordedDataTopics.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.Jobs;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A share group with accepted, rejected, released and delayed records. Each run on the same data adds some. */
record RecordedDataQueue(BrokerProcess broker) {
    static final String GROUP = "workers";

    private static final String TOPIC = "jobs";
    private static final String ACCEPTED = "accepted";
    private static final String DELAYED = "delayed";
    private static final String REJECTED = "rejected";
    private static final String RELEASED = "released";

    /** In the year 2200. */
    private static final String DELIVER_AT_MS = "7258118400000";

    /** Short heartbeats, because a new member may get its partitions only with a later one. */
    static final String SETTING = Jobs.BARNABAS;

    void create(Admin admin) throws Exception {
        Clients.of(broker).createTopic(TOPIC, 1, 1, Map.of());
        Jobs.configure(
                admin,
                List.of(GROUP),
                Map.of("barnabas.share.delay.headers", "true", Jobs.DELIVERY_LIMIT, "10", Jobs.BACKOFF_MS, "0"));
    }

    void write(int run) throws Exception {
        try (Producer<byte[], byte[]> producer = Clients.of(broker).producer(Map.of())) {
            for (String fate : List.of(ACCEPTED, DELAYED, REJECTED, RELEASED, ACCEPTED)) {
                var job = new ProducerRecord<byte[], byte[]>(TOPIC, fate.getBytes(UTF_8));
                if (fate.equals(DELAYED)) {
                    job.headers().add("barnabas.deliver.at", DELIVER_AT_MS.getBytes(UTF_8));
                }
                producer.send(job).get();
            }
        }
        try (ShareConsumer<String, String> worker = worker()) {
            // The released jobs of earlier runs come again.
            work(worker, 4 + run, RecordedDataQueue::acknowledgement);
        }
    }

    private static AcknowledgeType acknowledgement(String fate) {
        return switch (fate) {
            case ACCEPTED -> AcknowledgeType.ACCEPT;
            case REJECTED -> AcknowledgeType.REJECT;
            default -> AcknowledgeType.RELEASE;
        };
    }

    /** Adds where a share group begins, and how many of its records are unfinished. */
    static void read(Admin admin, String group, RecordedData data) throws Exception {
        get(admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group))
                .forEach((partition, offsets) -> data.add(
                        "share group " + group + " in " + partition,
                        "start " + offsets.startOffset() + ", lag "
                                + offsets.lag().orElseThrow()));
    }

    /** Only the released records come again, as further deliveries. The delayed ones still wait. */
    void assertThatItContinues(RecordedData recorded) throws Exception {
        long runs = recorded.lines()
                .filter(line -> line.startsWith("record " + TOPIC + "-") && line.contains("value \"" + DELAYED))
                .count();
        if (runs == 0) {
            return; // a release without queues
        }
        try (ShareConsumer<String, String> worker = worker()) {
            assertThat(work(worker, runs, fate -> AcknowledgeType.ACCEPT))
                    .hasSize((int) runs)
                    .allSatisfy(job -> {
                        assertThat(job.value()).isEqualTo(RELEASED);
                        assertThat(job.deliveryCount().orElseThrow()).isGreaterThan((short) 1);
                    });
            assertThat(new ObjectMapper()
                            .readTree(broker.get("/api/groups/" + GROUP))
                            .findValuesAsText(DELAYED))
                    .containsOnly(Long.toString(runs));
        }
    }

    private ShareConsumer<String, String> worker() {
        ShareConsumer<String, String> worker = new KafkaShareConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        broker.bootstrap(),
                        "group.id",
                        GROUP,
                        "share.acknowledgement.mode",
                        "explicit",
                        "enable.metrics.push",
                        false),
                new StringDeserializer(),
                new StringDeserializer());
        worker.subscribe(List.of(TOPIC));
        return worker;
    }

    /** Acknowledges jobs until this many different ones have come, and returns their first deliveries. */
    private static Collection<ConsumerRecord<String, String>> work(
            ShareConsumer<String, String> worker, long count, Function<String, AcknowledgeType> byValue) {
        Map<Long, ConsumerRecord<String, String>> jobs = new TreeMap<>();
        await("the worker gets its jobs").pollInSameThread().until(() -> {
            for (ConsumerRecord<String, String> job : worker.poll(Duration.ofSeconds(1))) {
                jobs.putIfAbsent(job.offset(), job);
                worker.acknowledge(job, byValue.apply(job.value()));
            }
            assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
            return jobs.size() >= count;
        });
        return jobs.values();
    }
}
