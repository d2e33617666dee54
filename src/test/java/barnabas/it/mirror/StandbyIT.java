package barnabas.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import barnabas.it.GuideBlocks;
import barnabas.it.cluster.Cluster;
import barnabas.management.mirrors.MirrorViews;
import barnabas.testkit.BarnabasCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A standby, with the commands of {@code docs/operating/disaster-recovery.md}, and in a chain of three clusters. */
@Tag("cluster")
@Tag("system")
@Timeout(300)
class StandbyIT {
    private static final Path PAGE = Path.of("docs/operating/disaster-recovery.md");
    private static final String TOPIC = "orders";
    private static final String ORDER = """
            {"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"}, {"name": "item", "type": "string"}]}
            """;

    @TempDir
    private Path folder;

    /** Each has a certificate authority of its own. */
    private static Cluster withRegistry() throws IOException {
        Cluster cluster = Cluster.encryptedBarnabas(1, "-Xmx256m", List.of());
        cluster.broker(1).enableSchemaRegistry();
        return cluster.start();
    }

    @Test
    void aDrillTheRealCaseAndTheWayBack() throws Exception {
        try (Cluster main = withRegistry();
                Cluster standby = withRegistry()) {
            Files.writeString(folder.resolve("order.avsc"), ORDER);
            run(main, main, """
                    barnabas topic create orders --partitions 1
                    barnabas schema register orders-value order.avsc
                    echo '{"id": 1, "item": "butter"}' | barnabas produce orders --schemas "$BARNABAS_SCHEMAS"
                    """);
            TestMirror mirror = new TestMirror(standby, "main");
            mirror.writeFile(fileFor(main));
            run(standby, main, block(0) + block(1));
            mirror.awaitLevel(main, TOPIC);
            await().untilAsserted(() -> assertThat(run(standby, main, "barnabas doctor || true"))
                    .contains("ok   mirror main: topics that it copies: 1. Offsets not copied: 0."));

            assertThat(run(standby, main, block(2))).contains("butter", "drill");
            run(standby, main, block(3));
            mirror.awaitState(TOPIC, MirrorViews.COPYING, "");
            mirror.awaitEnds(TOPIC, List.of(1L));
            Copies.assertEqual(main, standby, TOPIC);

            mirror.run("set", "--throttle 0").succeeded();
            await().until(() -> mirror.describe().progress().lagSeconds() > 2);
            run(main, main, "echo late | barnabas produce orders");
            main.node(1).kill();
            assertThat(run(standby, main, block(4) + """
                            barnabas schema register returns-value order.avsc
                            echo '{"id": 2, "item": "jam"}' | barnabas produce orders --schemas "$BARNABAS_SCHEMAS"
                            barnabas consume orders --schemas "$BARNABAS_SCHEMAS" --exit-at-end
                            """))
                    .contains("butter", "jam")
                    .doesNotContain("drill");

            main.startStopped();
            run(standby, main, block(5));
            assertThat(folder.resolve("lost-orders-0.json"))
                    .content()
                    .contains("late")
                    .hasLineCount(1);
            run(
                    main,
                    main,
                    block(3) + "barnabas schema export back.json --registry " + registryOf(standby)
                            + " --client-config " + standby.tls().clientConfig()
                            + "\nbarnabas schema import --from back.json --force --finish");
            TestMirror back = new TestMirror(main, "back");
            back.writeFile(fileFor(standby));
            back.run("create", "--topics .*").succeeded();
            assertThat(back.run("promote", "").succeeded()).doesNotContain("schema ids");
            Copies.assertEqual(standby, main, TOPIC);
        }
    }

    private static String fileFor(Cluster source) throws IOException {
        return Files.readString(source.tls().clientConfig()) + "bootstrap.servers=" + source.bootstrap();
    }

    private static String registryOf(Cluster cluster) {
        return "https://" + cluster.broker(1).schemaRegistry().getAuthority();
    }

    /** The first cluster has its records only in its store. The third one is promoted, as in a drill with all topics. */
    @Test
    void aChainOfThreeClustersKeepsTheOffsets() throws Exception {
        List<String> tiered = List.of("log.retention-check-interval = 200ms", "tiering.store = \"" + folder + "\"");
        try (Cluster first = Cluster.barnabas(1, "-Xmx256m", tiered).start();
                BarnabasCluster second = BarnabasCluster.start(1);
                BarnabasCluster third = BarnabasCluster.start(1)) {
            first.createTopic(TOPIC, 1, Map.of());
            first.tier(TOPIC, Duration.ofMillis(200));
            Sources.write(first, TOPIC, 10, Map.of());
            first.awaitOnlyInStore(TOPIC);

            second.mirror("first", first.bootstrap(), "order\\w+");
            await().untilAsserted(() -> assertThat(offsets(second)).hasSize(10));
            third.mirror("second", second.bootstrapServers(), TOPIC);
            third.promote("second");
            write(third);
            Sources.write(first, TOPIC, 2, Map.of());
            await().untilAsserted(() -> assertThat(offsets(second)).hasSize(12));
            first.node(1).kill();
            second.promoteByForce("first");
            write(second);

            assertThat(offsets(third)).hasSize(11).endsWith(9L, 11L);
            assertThat(offsets(second)).hasSize(13).endsWith(11L, 13L);
            assertThatThrownBy(() -> third.promote("other")).hasMessageContaining("There is no mirror 'other'");
        }
    }

    private static void write(BarnabasCluster cluster) throws Exception {
        try (var producer = new Clients(cluster.bootstrapServers()).producer(Map.of())) {
            producer.send(new ProducerRecord<>(TOPIC, new byte[1])).get();
        }
    }

    private static List<Long> offsets(BarnabasCluster cluster) {
        return new Clients(cluster.bootstrapServers())
                .readAll(TOPIC, Map.of("allow.auto.create.topics", false)).values().stream()
                        .flatMap(List::stream)
                        .map(ConsumerRecord::offset)
                        .toList();
    }

    private String run(Cluster on, Cluster main, String commands) throws Exception {
        return PageCommands.run(
                folder,
                commands,
                Map.of(
                        "BARNABAS_BOOTSTRAP",
                        on.bootstrap(),
                        "BARNABAS_MANAGEMENT",
                        on.broker(1).management().getAuthority(),
                        "BARNABAS_SCHEMAS",
                        registryOf(on),
                        "BARNABAS_CLIENT_CONFIG",
                        on.tls().clientConfig().toString(),
                        "MAIN_CLIENT_CONFIG",
                        main.tls().clientConfig().toString(),
                        "MAIN_BOOTSTRAP",
                        main.bootstrap(),
                        "MAIN_SCHEMAS",
                        registryOf(main)));
    }

    private static String block(int index) throws IOException {
        return GuideBlocks.of(PAGE, "sh").get(index);
    }
}
