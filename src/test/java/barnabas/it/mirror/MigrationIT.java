package barnabas.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.GuideBlocks;
import barnabas.it.Kcat;
import barnabas.it.WordCount;
import barnabas.it.cluster.Cluster;
import barnabas.it.ecosystem.Application;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.streams.KafkaStreams;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves running applications from a secured Apache Kafka with the steps of {@code docs/operating/migrate.md}: a producer,
 * groups of both protocols and of librdkafka, share groups, and Kafka Streams with its state.
 */
@Tag("cluster")
@Timeout(300)
class MigrationIT {
    private static final Path PAGE = Path.of("docs/operating/migrate.md");
    private static final String ORDERS = "orders";
    private static final String JOBS = "jobs";
    private static final int PARTITIONS = 3;

    @TempDir
    private Path folder;

    private Cluster source;
    private Cluster cluster;

    @Test
    void applicationsMoveWithoutLosingOrRepeatingARecord() throws Exception {
        try (SecuredKafka kafka = SecuredKafka.create();
                Cluster barnabas = Cluster.barnabas()) {
            source = kafka.cluster().start();
            cluster = barnabas.start();
            kafka.setPassword(SecuredKafka.PASSWORD);
            kafka.allow(AclOperation.READ, ResourceType.TOPIC);
            kafka.allow(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC);
            kafka.allow(AclOperation.DESCRIBE, ResourceType.GROUP);
            kafka.allow(AclOperation.DESCRIBE_CONFIGS, ResourceType.GROUP);
            for (String topic : List.of(ORDERS, WordCount.LINES, WordCount.COUNTS)) {
                source.createTopic(topic, PARTITIONS, Map.of());
            }
            source.createTopic(JOBS, 1, Map.of());
            new TestMirror(cluster, "old")
                    .writeFile(block("properties", 0)
                            .replace("kafka-1:9093,kafka-2:9093", "127.0.0.1:" + kafka.port())
                            .replace(
                                    "/etc/barnabas/mirrors/kafka-ca.pem",
                                    kafka.tls().folder().resolve("ca.pem").toString())
                            .replace("PASSWORD", SecuredKafka.PASSWORD));
            move();
        }
    }

    private void move() throws Exception {
        WordCount words = new WordCount(source.clients());
        try (Application application = new Application(ORDERS, PARTITIONS, "billing", source.clients())) {
            List<String> byLibrdkafka = new ArrayList<>();
            List<Integer> byNewProtocol = new ArrayList<>();
            try (KafkaStreams streams =
                    WordCount.start(source.bootstrap(), folder.resolve("state"), "exactly_once_v2")) {
                words.write(100);
                Sources.write(source, JOBS, 10, Map.of());
                for (String group : List.of("behind", "level")) {
                    source.configureGroup(group, Map.of("share.auto.offset.reset", "earliest"));
                }
                work(source, "behind", 9);
                Sources.write(source, JOBS, 5, Map.of());
                work(source, "level", 14);

                run(block("sh", 0));
                byLibrdkafka.addAll(readWithLibrdkafka(source));
                byNewProtocol.addAll(readWithNewProtocol(source, application.written()));
                await().untilAsserted(() -> assertThat(words.counted()).isEqualTo(words.written()));
                await().untilAsserted(() -> assertThat(run(block("sh", 1)))
                        .contains(
                                "the group billing has members at the source",
                                "stop its producers",
                                "barnabas schema import",
                                "Nothing was changed")
                        .doesNotContain("not created here yet"));
                words.write(100);
            }
            application.stopWriting();
            application.stopReading();

            System.out.println(run(block("sh", 2)));

            application.startWriting(cluster.clients());
            application.startReading(cluster.clients());
            assertThat(Copies.explicitSettings(cluster, ConfigResource.Type.GROUP, "behind"))
                    .isEqualTo(Map.of("share.auto.offset.reset", "earliest"));

            // The promotion has taken the offset 15.
            Sources.write(cluster, JOBS, 1, Map.of());
            assertThat(work(cluster, "level", 16)).containsExactly(16L);
            assertThat(work(cluster, "behind", 16)).endsWith(10L, 11L, 12L, 13L, 14L, 16L);
            WordCount moved = words.movedTo(cluster.clients());
            try (KafkaStreams streams =
                    WordCount.start(cluster.bootstrap(), folder.resolve("state"), "exactly_once_v2")) {
                moved.write(100);
                await().untilAsserted(() -> assertThat(moved.counted()).isEqualTo(moved.written()));
            }
            application.stopWriting();
            await().until(() -> application.hasRead(application.written() - 1));
            byLibrdkafka.addAll(readWithLibrdkafka(cluster));
            byNewProtocol.addAll(readWithNewProtocol(cluster, application.written() - byNewProtocol.size()));

            List<Integer> all =
                    IntStream.range(0, application.written()).boxed().toList();
            assertThat(application.read().stream().flatMap(List::stream).sorted())
                    .isEqualTo(all);
            assertThat(byLibrdkafka.stream().map(Integer::valueOf).sorted()).isEqualTo(all);
            assertThat(byNewProtocol.stream().sorted()).isEqualTo(all);
        }
        run(block("sh", 3));
    }

    /** Finishes the jobs of a share group up to this offset, and returns their offsets. */
    private static List<Long> work(Cluster on, String group, long last) {
        List<Long> offsets = new ArrayList<>();
        try (var worker = on.clients().shareConsumer(Map.of("group.id", group))) {
            worker.subscribe(List.of(JOBS));
            await().pollInSameThread().until(() -> {
                worker.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                return offsets.contains(last);
            });
            worker.commitSync();
        }
        return offsets;
    }

    private static List<String> readWithLibrdkafka(Cluster on) throws Exception {
        return Kcat.at(on.bootstrap())
                .run("", "-G", "audit", "-X", "auto.offset.reset=earliest", "-e", ORDERS)
                .lines()
                .toList();
    }

    private static List<Integer> readWithNewProtocol(Cluster on, int count) {
        List<Integer> numbers = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer =
                on.clients().consumer(Map.of("group.id", "shipping", "group.protocol", "consumer"))) {
            consumer.subscribe(List.of(ORDERS));
            await().pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> numbers.add(Integer.valueOf(new String(record.value(), UTF_8))));
                return numbers.size() >= count;
            });
            consumer.commitSync();
        }
        return numbers;
    }

    private String run(String commands) throws Exception {
        return PageCommands.run(
                folder,
                commands,
                Map.of("BARNABAS_MANAGEMENT", cluster.broker(1).management().getAuthority()));
    }

    private static String block(String language, int index) throws IOException {
        return GuideBlocks.of(PAGE, language).get(index);
    }
}
