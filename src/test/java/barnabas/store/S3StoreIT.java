package barnabas.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bucket of a real S3 server, by itself and as a broker's store (rules U25, U26). */
@Tag("cluster")
@Tag("side-by-side")
class S3StoreIT extends ObjectStoreContract {
    private static final String TOPIC = "logs";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final int RECORDS = 3000;

    @AutoClose
    private static S3Server server;

    private final String prefix = UUID.randomUUID().toString();

    @AutoClose
    private final ObjectStore store = server.bucket(S3Server.BUCKET, prefix + "/", S3Server.BROKER, S3Server.SECRET)
            .open();

    @AutoClose
    private final BrokerProcess broker =
            BrokerProcess.create().with(server.settings(prefix)).with("log.retention-check-interval = 300ms");

    @BeforeAll
    static void startServer() throws IOException {
        server = S3Server.start();
    }

    @Override
    ObjectStore store() {
        return store;
    }

    @Test
    void aListingHasMoreThanOnePage() throws IOException {
        for (int i = 0; i < 1001; i++) {
            store.put("many/" + i, ObjectStore.Content.EMPTY);
        }

        assertThat(keys("many/")).hasSize(1001);
    }

    @ParameterizedTest
    @CsvSource({
        "tiering.s3.access-key = other, does not know tiering.s3.access-key",
        "tiering.s3.secret-key = other, tiering.s3.secret-key does not belong",
        "tiering.s3.access-key = reader, lack the permission s3:PutObject",
        "tiering.store = \"s3://other\", there is no bucket"
    })
    void aMistakeIsNamedBeforeAnyTopicIsTiered(String setting, String cause) throws Exception {
        broker.with(setting).start();

        await().untilAsserted(() ->
                assertThat(broker.get("/api/events?kind=store-unavailable")).contains(cause));
        assertThat(doctor()).contains("BAD  store: brokers [1]", cause);
        assertThat(broker.log() + broker.get("/api/tiering")).doesNotContain(S3Server.SECRET);
    }

    /** Rule U23. */
    @Test
    void whileTheStoreHangsABrokerStartsLeadsAndServesTheTail() throws Exception {
        startWithRecordsInTheStore();
        long tail = offset(OffsetSpec.latest());

        server.pause();
        try {
            broker.kill();
            broker.start();
            write();
            assertThat(run("consume " + TOPIC + " --partition 0 --from " + tail + " --exit-at-end")
                            .lines())
                    .hasSize(RECORDS);
            await().untilAsserted(() ->
                    assertThat(doctor()).contains("does not answer in time", "uploads lag, such as logs-0"));
            assertThat(run("topic describe " + TOPIC)).containsPattern("REMOTE END\n0 +" + tail + " +none");
            assertThat(broker.get("/metrics"))
                    .contains("barnabas_store_available 0", "barnabas_remote_lagging_partitions{topic=\"logs\"} 1");
        } finally {
            server.resume();
        }

        awaitOnlyInStore();
        assertThat(Clients.of(broker).readAll(TOPIC).get(0)).hasSize(2 * RECORDS);
        await().untilAsserted(() -> assertThat(doctor()).contains("ok   store: s3://records/" + prefix));
    }

    /** Rule U12. */
    @Test
    void verifyTheDoctorAndTheConsoleNameADamagedObject() throws Exception {
        startWithRecordsInTheStore();
        assertThat(remote("verify " + TOPIC).succeeded()).contains("are intact");
        ObjectStore.Listed first = store.list("").stream()
                .filter(each -> each.key().endsWith(".segment"))
                .findFirst()
                .orElseThrow();
        byte[] bytes = store.get(first.key(), 0, (int) first.sizeBytes()).array();
        bytes[100] ^= 1;

        store.put(first.key(), ObjectStore.Content.of(bytes));

        CommandRun verify = remote("verify " + TOPIC);
        assertThat(verify.exitCode()).isEqualTo(1);
        assertThat(verify.out()).contains("LOST in partition 0", first.key());
        await().untilAsserted(() -> {
            broker.get("/api/topics/" + TOPIC + "/messages?time=0");
            assertThat(doctor()).contains("BAD  store: logs-0", first.key());
        });
        assertThat(Jsoup.parse(broker.get("/topics/" + TOPIC))
                        .select("#partitions")
                        .text())
                .contains("✕ damaged", first.key());
        assertThat(broker.get("/metrics")).contains("barnabas_remote_damaged_partitions{topic=\"logs\"} 1");
    }

    /** Rule U19. */
    @Test
    void aDeletedTopicCanBeRestoredUntilItsTimeIsOver() throws Exception {
        startWithRecordsInTheStore();

        try (Admin admin = Clients.of(broker).admin()) {
            admin.deleteTopics(List.of(TOPIC)).all().get();
        }

        await().untilAsserted(() ->
                assertThat(remote("list --format json").succeeded()).containsPattern("\"deleted\" ?: ?\"2"));
        assertThat(remote("restore " + TOPIC + " --as again --bootstrap " + broker.bootstrap())
                        .succeeded())
                .contains("Restored " + RECORDS + " records");
        broker.kill();
        broker.with("tiering.keep-deleted = 1s").start();
        await().untilAsserted(
                        () -> assertThat(keys("")).singleElement().asString().endsWith("/brokers/1"));
    }

    @Test
    void withoutABucketNoClassOfTheSdkIsLoaded(@TempDir Path directory) throws Exception {
        Path loaded = directory.resolve("classes");
        broker.with("tiering.store = \"" + directory + "\"").heap("-Xmx384m -Xlog:class+load:file=" + loaded);

        startWithRecordsInTheStore();

        assertThat(Files.readAllLines(loaded))
                .anyMatch(line -> line.contains(" barnabas.tier.Upload "))
                .noneMatch(line -> line.contains(" software.amazon."));
    }

    private void startWithRecordsInTheStore() throws Exception {
        Clients.of(broker.start())
                .createTopic(
                        TOPIC,
                        1,
                        1,
                        Map.of(
                                "remote.storage.enable",
                                "true",
                                "local.retention.ms",
                                "500",
                                "segment.bytes",
                                "1048576"));
        write();
        awaitOnlyInStore();
    }

    private void write() {
        CommandRun.withInput(
                        ("x".repeat(1000) + "\n").repeat(RECORDS),
                        "produce " + TOPIC + " --bootstrap " + broker.bootstrap())
                .succeeded();
    }

    private void awaitOnlyInStore() throws Exception {
        long end = offset(OffsetSpec.latest());
        await("the broker has deleted its segments").until(() -> offset(OffsetSpec.earliestLocal()) == end);
    }

    private long offset(OffsetSpec wanted) throws Exception {
        try (Admin admin = Clients.of(broker).admin()) {
            return admin.listOffsets(Map.of(PARTITION, wanted))
                    .partitionResult(PARTITION)
                    .get()
                    .offset();
        }
    }

    private String run(String command) {
        return CommandRun.of(command + " --bootstrap " + broker.bootstrap()).succeeded();
    }

    private String doctor() {
        return CommandRun.of("doctor --bootstrap " + broker.bootstrap() + " --management " + broker.management())
                .out();
    }

    private CommandRun remote(String command) throws IOException {
        return CommandRun.of("remote " + command + " --config " + server.configFile(prefix));
    }
}
