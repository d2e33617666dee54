package barnabas.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.cluster.Cluster;
import barnabas.management.mirrors.MirrorViews;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a mirror through a pause, a dead source, a restart and a forced promotion. At each step, all that shows its account must
 * tell the truth (rule Y25).
 */
@Tag("cluster")
@Tag("side-by-side")
@Timeout(300)
class MirrorAccountIT {
    private static final String ORDERS = "orders";
    private static final String CONFLICT = "another topic has this name here";
    private static final String UNKNOWN = "Offsets not copied: unknown. The last known value is 2,456, from ";
    private static final String LOST =
            "The promotion was forced, so it is unknown how many offsets are lost. The last known value is 2,456, from ";

    private Cluster standby;
    private TestMirror mirror;

    @Test
    void eachPlaceShowsWhatTheCopyLacks(@TempDir Path folder) throws Exception {
        try (Cluster source = Cluster.barnabas(1, "-Xmx256m", List.of());
                Cluster cluster = Cluster.barnabas(1, "-Xmx256m", List.of())) {
            standby = cluster;
            standby.broker(1).enableSchemaRegistry();
            standby.start().createTopic("taken", 1, Map.of());
            assertThat(register(folder, "users-value", "long")).isEqualTo(1);
            fill(source.start());

            mirror = TestMirror.create(standby, "main", source.bootstrap(), ".*");
            await().until(() -> Objects.equals(mirror.describe().groups(), 2));
            assertEverywhere("Offsets not copied: 0. ", 0L, 0);
            assertIsShownAsACopy(standby.broker(1));
            assertThat(register(folder, "returns-value", "int")).isGreaterThan(1 << 30);

            mirror.run("set", "--throttle 0").succeeded();
            mirror.awaitState(ORDERS, MirrorViews.WAITING, "paused");
            Sources.write(source, ORDERS, 2456, Map.of());
            assertEverywhere("Offsets not copied: 2,456. ", 2456L, 2456);

            source.node(1).kill();
            long diedMs = System.currentTimeMillis();
            assertEverywhere(UNKNOWN, null, 2456);
            assertSourceIsDead(diedMs);

            standby.node(1).kill();
            standby.startStopped();
            assertEverywhere(UNKNOWN, null, 2456);
            assertSourceIsDead(diedMs);

            String output = mirror.promote();
            assertThat(output)
                    .contains(
                            LOST, "taken (not copied): " + CONFLICT, "use the schema ids [1]", "barnabas user create");
            assertLossIsKept(output);
        }
    }

    /** The last of the 544 records has the schema id 1 of the source's registry. */
    private static void fill(Cluster source) throws Exception {
        source.createTopic("taken", 1, Map.of());
        source.createTopic(ORDERS, 1, Map.of());
        Sources.write(source, ORDERS, 543, Map.of());
        try (Producer<byte[], byte[]> producer = source.clients().producer(Map.of("compression.type", "lz4"))) {
            producer.send(new ProducerRecord<>(ORDERS, new byte[] {0, 0, 0, 0, 1, 42}))
                    .get();
        }
        for (String group : List.of("billing", "shipping")) {
            CommandRun.of("consume orders --from beginning --max 1 --group " + group + " --bootstrap "
                            + source.bootstrap())
                    .succeeded();
        }
    }

    private int register(Path folder, String subject, String type) throws Exception {
        Path file = Files.writeString(folder.resolve(subject + ".avsc"), "{\"type\": \"" + type + "\"}");
        String registry = " --registry " + standby.broker(1).schemaRegistry();
        CommandRun.of("schema register " + subject + " " + file + registry).succeeded();
        Path export = folder.resolve("export.json");
        CommandRun.of("schema export " + export + registry).succeeded();
        return new ObjectMapper().readTree(export.toFile()).path("maxId").asInt();
    }

    private static void assertIsShownAsACopy(BrokerProcess broker) throws Exception {
        await().untilAsserted(() -> assertThat(broker.get("/metrics"))
                .containsPattern("barnabas_mirror_lag_seconds.mirror=.main.,topic=.orders.. 0\\.")
                .contains("barnabas_mirror_partitions{mirror=\"main\",state=\"copying\",topic=\"orders\"} 1"));
        assertThat(broker.get("/mirrors")).contains("href=\"/mirrors/main\"");
        assertThat(broker.get("/mirrors/main")).contains("A forced promotion loses", "orders-0", "copying");
        assertThat(broker.get("/topics/orders")).contains("href=\"/mirrors/main\"");
        assertThat(broker.get("/topics/orders/messages")).contains("It is read-only until");
        assertThat(broker.get("/topics/orders/settings"))
                .contains("It is read-only until")
                .doesNotContain("id=\"add\"");
    }

    private String doctor() {
        return CommandRun.of("doctor --bootstrap " + standby.bootstrap() + " --management " + mirror.management())
                .out();
    }

    private List<Double> metric(String name) throws Exception {
        return standby.broker(1).metrics(name, "topic=\"orders\"").boxed().toList();
    }

    /** @param lag null if it is unknown */
    private void assertEverywhere(String sentence, Long lag, long lastKnown) throws Exception {
        await().untilAsserted(() -> {
            MirrorViews.Mirror described = mirror.describe();
            assertThat(described.progress().summary()).startsWith(sentence);
            assertThat(described.progress().lag()).isEqualTo(lag);
            assertThat(described.partitions()).singleElement().satisfies(partition -> {
                assertThat(partition.end()).isEqualTo(544);
                assertThat(partition.lag()).isEqualTo(lag);
                assertThat(partition.lastKnown().offsets()).isEqualTo(lastKnown);
            });
            assertThat(described.groups()).isEqualTo(2);
            assertThat(described.problems())
                    .extracting(MirrorViews.MirrorProblem::kind)
                    .containsExactly(MirrorViews.SCHEMA_CONFLICT, "conflict");
            assertThat(List.of(
                            mirror.run("describe", "").succeeded(),
                            mirror.run("promote", "--dry-run --force").succeeded(),
                            standby.broker(1).get("/mirrors/main"),
                            doctor()))
                    .allSatisfy(text -> assertThat(text).contains(sentence, CONFLICT, "use the schema ids [1]"));
            assertThat(metric("barnabas_mirror_lag_offsets")).containsExactly((double) lastKnown);
        });
        System.out.println(mirror.run("describe", "").succeeded() + doctor());
    }

    private void assertSourceIsDead(long diedMs) throws Exception {
        await().untilAsserted(() -> assertThat(CommandRun.of("mirror list --management " + mirror.management())
                        .succeeded())
                .contains("fails"));
        double sinceDeath = (System.currentTimeMillis() - diedMs) / 1000.0;
        MirrorViews.Mirror described = mirror.describe();
        assertThat(List.of(
                        described.progress().lastKnown().ageSeconds(),
                        described.progress().lagSeconds(),
                        described.sourceAgeSeconds(),
                        described.groupsAgeSeconds(),
                        metric("barnabas_mirror_source_age_seconds").getFirst(),
                        metric("barnabas_mirror_lag_seconds").getFirst()))
                .allSatisfy(age -> assertThat(age).isGreaterThanOrEqualTo(sinceDeath));
        assertThat(standby.broker(1).get("/mirrors")).contains("fails");
        assertThat(standby.broker(1).get("/doctor")).contains("the source does not answer");
        assertThat(standby.broker(1).get("/mirrors/main")).contains("(last 2,456, ", "(last 2, ");
    }

    private void assertLossIsKept(String output) throws Exception {
        String sentence =
                output.lines().filter(line -> line.startsWith(LOST)).findFirst().orElseThrow();
        await().untilAsserted(() -> assertThat(mirror.events("mirror-promoted")).contains(sentence));
        await().untilAsserted(
                        () -> assertThat(mirror.events("mirror-topic-missed")).contains("taken", CONFLICT));

        standby.node(1).kill();
        standby.startStopped();
        Sources.write(standby, ORDERS, 1, Map.of());

        assertThat(List.of(
                        mirror.run("describe", "").succeeded(),
                        standby.broker(1).get("/mirrors/main"),
                        doctor()))
                .allSatisfy(
                        text -> assertThat(text).contains(sentence, CONFLICT).doesNotContain("Offsets not copied: 0"));
        assertThat(mirror.partitions(ORDERS).getFirst().copiedEnd()).isEqualTo(544);
        assertThat(metric("barnabas_mirror_lost_offsets")).containsExactly(2456.0);
        assertThat(metric("barnabas_mirror_lag_seconds")).isEmpty();
        System.out.println(output + mirror.run("describe", "").succeeded() + doctor());
    }
}
