package barnabas.released;

import static barnabas.released.RecordedDataTopics.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.management.mirrors.MirrorViews;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;

/**
 * A mirror with a topic that it copies, one whose copy has stopped, and one that was promoted with an open transaction.
 * The source's file is not among the recorded data.
 */
record RecordedDataMirror(BrokerProcess broker) {
    /** The beginning of the names of the topics that are not promoted. */
    static final String MIRRORED = "mirrored-";

    private static final String NAME = "old";
    private static final TopicPartition COPYING = new TopicPartition(MIRRORED + "copying", 0);
    private static final String STOPPED = MIRRORED + "stopped";
    private static final String PROMOTED = "promoted";
    private static final String GROUP = "copied-group";
    private static final String QUEUE = "copied-queue";
    private static final int RECORDS = 5;

    /** The copies begin after offset 0, and so with a filler. */
    void create(BrokerProcess source) throws Exception {
        Clients clients = Clients.of(source);
        try (Admin admin = clients.admin();
                Producer<byte[], byte[]> open = clients.producer(Map.of("transactional.id", "open"))) {
            for (String topic : List.of(COPYING.topic(), STOPPED, PROMOTED)) {
                clients.createTopic(topic, 1, 1, Map.of("retention.ms", "-1"));
                clients.fill(topic, 1, RECORDS);
                get(admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(1)))
                        .all());
            }
            open.initTransactions();
            open.beginTransaction();
            open.send(new ProducerRecord<>(PROMOTED, "never committed".getBytes(UTF_8)))
                    .get();

            Path sources = Files.createDirectories(broker.folder().resolve("mirrors"));
            Files.writeString(sources.resolve(NAME + ".properties"), "bootstrap.servers=" + source.bootstrap());
            run("create", "--topics .* --exclude left-out --throttle 5MB");
            await().until(
                            () -> describe().partitions().stream()
                                    .map(MirrorViews.MirrorPartition::lag)
                                    .toList(),
                            List.of(0L, 0L, 0L)::equals);
            run("promote", "--force " + PROMOTED);
            get(admin.deleteTopics(List.of(STOPPED)).all());
            await().until(() -> describe().mirror().stoppedPartitions() == 1);
        }
    }

    /** Adds records to the copy and to the promoted topic, and moves the groups of the source. */
    void write(BrokerProcess source, Admin here, int run) throws Exception {
        Clients.of(broker).fill(PROMOTED, 1, RECORDS);
        Clients.of(source).fill(COPYING.topic(), 1, RECORDS);
        long end = (run + 2L) * RECORDS;
        long offset = end - 1;
        try (Admin admin = Clients.of(source).admin()) {
            get(admin.alterConsumerGroupOffsets(GROUP, Map.of(COPYING, new OffsetAndMetadata(offset, "copied")))
                    .all());
            get(admin.alterShareGroupOffsets(QUEUE, Map.of(COPYING, offset)).all());
        }
        await("the records and offsets are copied").ignoreExceptions().untilAsserted(() -> {
            assertThat(describe().partitions().get(0).end()).isEqualTo(end);
            assertThat(get(here.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata())
                            .get(COPYING)
                            .offset())
                    .isEqualTo(offset);
            assertThat(get(here.listShareGroupOffsets(Map.of(QUEUE, new ListShareGroupOffsetsSpec()))
                                    .partitionsToOffsetInfo(QUEUE))
                            .get(COPYING)
                            .startOffset())
                    .isEqualTo(offset);
        });
    }

    /** Call this after the topics were read. */
    void read(RecordedData data) throws IOException {
        if (!isIn(data)) {
            return;
        }
        MirrorViews.Mirror described = describe();
        MirrorViews.MirrorSummary mirror = described.mirror();
        data.add(
                "mirror " + mirror.name(),
                "source " + mirror.sourceClusterId() + ", topics " + mirror.topics() + ", exclude " + mirror.exclude()
                        + ", throttle " + mirror.throttle());
        for (MirrorViews.MirrorPartition partition : described.partitions()) {
            // Whether a copy goes on depends on its source.
            boolean isRunning =
                    List.of(MirrorViews.COPYING, MirrorViews.WAITING).contains(partition.state());
            data.add("copy " + partition.topic(), isRunning ? "mirrored" : partition.state());
        }
    }

    /** Promotes the copies, which take no records before. */
    void assertThatItCanBePromoted(RecordedData recorded) {
        if (isIn(recorded)) {
            try (Producer<byte[], byte[]> producer = Clients.of(broker).producer(Map.of())) {
                assertThatThrownBy(() -> producer.send(new ProducerRecord<>(COPYING.topic(), new byte[1]))
                                .get())
                        .hasCauseInstanceOf(PolicyViolationException.class);
            }
            run("promote", "--force");
            assertThat(Clients.of(broker).readValues(PROMOTED, "read_committed"))
                    .hasSizeGreaterThan(RECORDS)
                    .doesNotContain("never committed");
        }
    }

    private static boolean isIn(RecordedData data) {
        return data.has("topic " + COPYING.topic());
    }

    private MirrorViews.Mirror describe() throws IOException {
        return new ObjectMapper().readValue(run("describe", "--format json"), MirrorViews.Mirror.class);
    }

    private String run(String command, String options) {
        return CommandRun.of(String.join(
                        " ",
                        "mirror",
                        command,
                        NAME,
                        options,
                        "--management",
                        broker.management().getAuthority()))
                .succeeded();
    }
}
