package barnabas.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.client.consume.Fetcher;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.mirror.MockSource;
import barnabas.records.BatchFields;
import barnabas.released.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Gives a broker work of every kind, and compares its metrics with the manual's table and with the released ones. */
class MetricsDocsIT {
    private static final Page PAGE = Page.at("docs/reference/metrics.md");
    private static final String TOPIC = "orders";
    private static final Pattern METRIC = Pattern.compile("(\\w+) ((?:barnabas|kafka)_\\w+)(?:\\{(.*)})?");
    private static final Pattern NAME_IN_CODE = Pattern.compile("\"((?:barnabas|kafka)_\\w+)\"");

    @RegisterExtension
    static final BrokerProcess BROKER = withAStore(BrokerProcess.create());

    private static BrokerProcess withAStore(BrokerProcess broker) {
        return broker.with("tiering.store = \"" + broker.folder() + "\"");
    }

    @Test
    void everyMetricIsInTheManualAndNoReleasedOneIsGone() throws Exception {
        Clients clients = Clients.of(BROKER);
        clients.createTopic(TOPIC, 1, 1, Map.of("remote.storage.enable", "true"));
        try (MockSource source = new MockSource(Fetcher.TOPIC_IDS_SINCE);
                Admin admin = clients.admin();
                Producer<byte[], byte[]> producer = clients.producer(Map.of("transactional.id", "copier"));
                var worker = new KafkaShareConsumer<>(
                        Map.of("bootstrap.servers", BROKER.bootstrap(), "group.id", "workers"),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            worker.subscribe(List.of(TOPIC));
            await("the worker has a record").until(() -> {
                producer.send(new ProducerRecord<>(TOPIC, new byte[1])).get();
                return !worker.poll(Duration.ofMillis(100)).isEmpty();
            });
            worker.commitSync();
            admin.alterConsumerGroupOffsets("readers", Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();

            mirror(source);

            List<String> names = namesInCode();
            await().untilAsserted(() -> {
                String scraped = BROKER.get("/metrics");
                assertThat(names)
                        .as("metrics that this test does not cause")
                        .isNotEmpty()
                        .allMatch(scraped::contains);
                PAGE.assertTable("| metric | type | labels | meaning |", rows(scraped));
                Metrics.requireReleased(scraped);
            });
        }
    }

    private static void mirror(MockSource source) throws IOException {
        source.put("copied", 1, 0, List.of(MockSource.batch(BatchFields.at(0, 0), "record")));
        source.put("promoted", 1, 0, List.of(MockSource.batch(BatchFields.at(0, 0), "record")));
        Path sources = Files.createDirectories(BROKER.folder().resolve("mirrors"));
        Files.writeString(sources.resolve("old.properties"), "bootstrap.servers=" + source.bootstrap());
        String management = " --management " + BROKER.management().getAuthority();
        CommandRun.of("mirror create old --topics copied|promoted" + management).succeeded();
        await().until(() -> BROKER.metrics("barnabas_mirror_lag_offsets").count() == 2);
        CommandRun.of("mirror promote old promoted --force" + management).succeeded();
    }

    /** Whole names, and the beginnings that several share. */
    private static List<String> namesInCode() throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/main/java/barnabas/management/metrics"))) {
            for (Path file : files.toList()) {
                NAME_IN_CODE.matcher(Files.readString(file)).results().forEach(name -> names.add(name.group(1)));
            }
        }
        return names;
    }

    private static List<String> rows(String scraped) {
        return Metrics.of(scraped).stream()
                .filter(metric -> !metric.matches("histogram \\w+_(bucket|count)\\b.*"))
                .map(METRIC::matcher)
                .filter(Matcher::matches)
                .map(metric -> row(metric, scraped))
                .sorted()
                .toList();
    }

    private static String row(MatchResult metric, String scraped) {
        String name = metric.group(2).replaceFirst("_sum$", "");
        String labels = Objects.toString(metric.group(3), "").replace(",", ", ");
        String help =
                scraped.split("# HELP " + name + " ", 2)[1].lines().findFirst().orElseThrow();
        return Page.row("`" + name + "`", metric.group(1), labels, help);
    }
}
