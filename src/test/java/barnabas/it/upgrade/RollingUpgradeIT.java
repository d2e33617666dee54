package barnabas.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.client.consume.Fetcher;
import barnabas.gateway.Features;
import barnabas.it.BrokerProcess;
import barnabas.it.LiveFiles;
import barnabas.it.RefusedStart;
import barnabas.it.cluster.AccessSettings;
import barnabas.it.cluster.Cluster;
import barnabas.it.cluster.Node;
import barnabas.it.disk.FlushLogView;
import barnabas.it.mirror.MockSource;
import barnabas.it.mirror.TestMirror;
import barnabas.it.upgrade.ClientsAtWork.Step;
import barnabas.it.upgrade.MixedCluster.Forwarded;
import barnabas.management.schemas.RegistryHttp;
import barnabas.metadata.AccessUpdates;
import barnabas.model.FeatureLevel;
import barnabas.records.BatchFields;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Brokers are upgraded and downgraded one after the other while clients work. No record may be lost or repeated, and no
 * request refused.
 */
@Tag("cluster")
@Tag("essential")
@Timeout(900)
class RollingUpgradeIT {
    private static final String OLDEST = "6219a62";
    private static final int LOG_SHOWN = 12_000;

    /** What happens to the brokers while clients work. */
    private interface Story {
        void run(MixedCluster brokers, ClientsAtWork clients) throws Exception;
    }

    static List<Version> olderReleases() throws Exception {
        return Version.releases().stream()
                .filter(release -> !release.name().equals(Version.NEWEST_RELEASE))
                .toList();
    }

    @Test
    void clientsNoticeNothingOfUpgradesFromTheNewestRelease() throws Exception {
        upgradeDowngradeAndKill(Version.release(Version.NEWEST_RELEASE));
    }

    @ParameterizedTest
    @MethodSource("olderReleases")
    @Tag("system")
    void clientsNoticeNothingOfUpgradesFromOlderReleases(Version old) throws Exception {
        upgradeDowngradeAndKill(old);
    }

    private static void whileClientsWork(Version old, Story story) throws Exception {
        try (MixedCluster brokers = new MixedCluster(old)) {
            try {
                brokers.start();
                try (ClientsAtWork clients = new ClientsAtWork(brokers.cluster())) {
                    story.run(brokers, clients);
                    clients.endWithoutFailures();
                }
            } catch (Exception | AssertionError failed) {
                System.err.println(brokers.cluster().logs(LOG_SHOWN));
                throw failed;
            }
        }
    }

    private static void upgradeDowngradeAndKill(Version old) throws Exception {
        try (MockSource source = new MockSource(Fetcher.TOPIC_IDS_SINCE)) {
            source.put("copied", 1, 7, List.of(MockSource.batch(BatchFields.at(7, 0), "record")));
            upgradeDowngradeAndKill(old, source);
        }
    }

    private static void upgradeDowngradeAndKill(Version old, MockSource source) throws Exception {
        whileClientsWork(old, (brokers, clients) -> {
            int oldLevel = level(brokers.cluster().node(1));
            if (oldLevel >= FeatureLevel.MIRRORS) {
                TestMirror.create(brokers.cluster(), "old", source.bootstrap(), ".*");
            }
            boolean levelRises = oldLevel < FeatureLevel.NEWEST;
            roll(brokers, Version.NEW, clients, levelRises);
            roll(brokers, old, clients, levelRises);
            assertThat(brokers.forwarded()).contains(new Forwarded(old, Version.NEW), new Forwarded(Version.NEW, old));
            replace(brokers, brokers.next(Version.NEW), Version.NEW, clients);
            assertThat(clients.askedAgain()).isEmpty();
            if (oldLevel >= FeatureLevel.MIRRORS) {
                assertEachBrokerDescribesTheMirror(brokers.cluster());
            }

            killsInTheMiddleOfTheUpgrade(brokers, old, clients);

            List<String> afterKills = clients.askedAgain();
            if (levelRises) {
                raisesTheLevel(brokers, old, oldLevel, source);
            }
            // In the end, the clients read from the store what the old version has written.
            brokers.cluster().tier(ClientsAtWork.TOPIC, Duration.ofSeconds(1));
            brokers.cluster().awaitOnlyInStore(ClientsAtWork.TOPIC);
            if (oldLevel < FeatureLevel.BALANCING) {
                aFourthBrokerGetsNothingUnasked(brokers);
            } else {
                theBalancerStaysOn(brokers);
            }
            assertThat(clients.askedAgain()).isEqualTo(afterKills);
        });
    }

    private static int level(Node node) {
        return Integer.parseInt(
                LiveFiles.properties(node.dataDir().resolve("meta")).getProperty("format.version"));
    }

    private static void raisesTheLevel(MixedCluster brokers, Version old, int oldLevel, MockSource source)
            throws Exception {
        Cluster cluster = brokers.cluster();
        if (oldLevel < AccessUpdates.LEVEL) {
            assertThatThrownBy(() -> AccessSettings.setQuota(cluster.admin()))
                    .hasMessageContaining("barnabas cluster finalize");
        } else {
            AccessSettings.setQuota(cluster.admin());
        }
        if (oldLevel >= Features.TRANSACTIONS_SINCE) {
            commitsATransaction(cluster);
        }
        if (oldLevel < FeatureLevel.FLUSH_LOG) {
            assertNoFlushLog(cluster);
        }
        QueuesByLevel queues = new QueuesByLevel(cluster);
        if (oldLevel < FeatureLevel.QUEUES) {
            queues.assertRefused();
        }
        RegistryHttp registry = new RegistryHttp(cluster.broker(3).schemaRegistry());
        if (oldLevel < FeatureLevel.SCHEMAS) {
            assertThat(registry.register("orders-value", "\"string\"")).satisfies(refused -> {
                assertThat(refused.errorCode()).isEqualTo(503);
                assertThat(refused.text()).contains("barnabas cluster finalize");
            });
        }
        if (oldLevel < FeatureLevel.MIRRORS) {
            assertThat(new TestMirror(cluster, "old")
                            .run("create", "--topics .*")
                            .err())
                    .contains("barnabas cluster finalize");
        }
        Node last = cluster.node(3);
        assertThat(brokers.run(last, "cluster finalize").out())
                .contains("The feature level is " + FeatureLevel.NEWEST + " now, and was " + oldLevel);
        AccessSettings.setQuota(cluster.admin());
        for (Node node : cluster.nodes()) {
            cluster.flushLog(node).awaitInUse(ClientsAtWork.TOPIC, ClientsAtWork.PARTITIONS);
        }
        queues.assertWorks();
        int id = registry.register("orders-value", "\"string\"").ok().path("id").asInt();
        new RegistryHttp(cluster.broker(1).schemaRegistry())
                .get("/schemas/ids/" + id)
                .ok();
        TestMirror mirror = oldLevel < FeatureLevel.MIRRORS
                ? TestMirror.create(cluster, "old", source.bootstrap(), ".*")
                : new TestMirror(cluster, "old");
        mirror.awaitEnds("copied", List.of(8L));
        assertThat(mirror.promote()).contains("The last known value is 0");
        theOldVersionRefusesTheData(brokers, last, old);
    }

    /** Brokers of both versions answer, and ask each other. */
    private static void assertEachBrokerDescribesTheMirror(Cluster cluster) {
        for (Node node : cluster.nodes()) {
            String describe = "mirror describe old --management "
                    + cluster.broker(node.id()).management().getAuthority();
            await().untilAsserted(() -> assertThat(CommandRun.of(describe).succeeded())
                    .containsPattern("copied +0 +copying +8 +8 +0 ")
                    .contains("Groups with offsets in these topics: 0.")
                    .doesNotContain("did not answer"));
        }
    }

    /** Rule W1: neither an upgrade nor its finalization may move data. */
    private static void aFourthBrokerGetsNothingUnasked(MixedCluster brokers) throws Exception {
        Node fourth = brokers.addBroker();

        JsonNode plan = planAfterStartOf(fourth, brokers);

        assertThat(plan.path("paused").asText()).isEqualTo("the mode is off");
        assertThat(plan.path("moving")).isEmpty();
        assertThat(brokers.cluster().describe(ClientsAtWork.TOPIC).partitions())
                .flatExtracting(TopicPartitionInfo::replicas)
                .noneMatch(replica -> replica.id() == fourth.id());
    }

    /** Rule W1: a cluster that began with a balancer has the mode {@code on}, and an upgrade keeps it. */
    private static void theBalancerStaysOn(MixedCluster brokers) throws Exception {
        JsonNode plan = planAfterStartOf(brokers.addBroker(), brokers);

        assertThat(plan.path("mode").asText()).isEqualTo("on");
    }

    private static JsonNode planAfterStartOf(Node added, MixedCluster brokers) throws Exception {
        added.start();
        return await("the plan gives the new broker its share")
                .atMost(MixedCluster.TIMEOUT)
                .ignoreExceptions()
                .until(
                        () -> brokers.ask(added, "/api/balance"),
                        answer -> !answer.path("moves").isEmpty());
    }

    private static void commitsATransaction(Cluster cluster) throws Exception {
        cluster.createTopic("bills", 1, Map.of());
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(Map.of("transactional.id", "till"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("bills", new byte[1]));
            producer.commitTransaction();
        }
    }

    /** Rule B12: after a crash, the old version would ignore the flush log, and lose acknowledged records. */
    private static void assertNoFlushLog(Cluster cluster) throws Exception {
        for (Node node : cluster.nodes()) {
            FlushLogView flushLog = cluster.flushLog(node);
            await("the logs flush their own files").until(() -> flushLog.ownFlushes("feature-level") > 0);
            assertThat(flushLog.frames()).isZero();
            assertThat(flushLog.files()).isEmpty();
            assertThat(flushLog.tokenFiles()).isEmpty();
        }
    }

    /** The old version also leaves the data unchanged, so that the new version can continue with them. */
    private static void theOldVersionRefusesTheData(MixedCluster brokers, Node node, Version old) throws Exception {
        BrokerProcess broker = brokers.cluster().broker(node.id());
        await("broker=" + node.id() + " has recorded the level")
                .atMost(MixedCluster.TIMEOUT)
                .until(() -> level(node) == FeatureLevel.NEWEST);
        assertThat(node.terminate()).isZero();
        brokers.install(node, old);
        String advice = old.name().equals(OLDEST) ? "run a newer Barnabas on it" : "install a newer version";
        RefusedStart.assertRefused(broker, node.dataDir(), "has format version " + FeatureLevel.NEWEST, advice);
        brokers.start(node, Version.NEW);
    }

    private static void measured(String step, ClientsAtWork clients, Step work) throws Exception {
        clients.longestGapMs();
        work.run();
        System.out.println(step + ": longest gap between acknowledgements=" + clients.longestGapMs() + "ms");
    }

    private static void roll(MixedCluster brokers, Version to, ClientsAtWork clients, boolean levelRises)
            throws Exception {
        int count = brokers.cluster().nodes().size();
        for (int done = 1; done <= count; done++) {
            Node node = brokers.next(to);
            measured("broker=" + node.id() + " becomes " + to, clients, () -> replace(brokers, node, to, clients));
            clients.replaceMembers();
            brokers.everyBrokerAnswersForAll();
            if (done == 1) {
                // A new partition has no leader for a moment, which `barnabas doctor` would report.
                clients.withoutNewTopics(() -> brokers.commandsOfTheOtherVersionAsk(node));
                if (levelRises) {
                    brokers.refusesToFinalize(node);
                }
            }
        }
    }

    /**
     * Brokers up to 0.1.0 can answer REQUEST_TIMED_OUT to a change of topics that meets the controller's hand-over. So
     * the administrator waits for this moment. {@link ControllerHandOverIT} shows that newer brokers need no pause.
     */
    private static void replace(MixedCluster brokers, Node node, Version to, ClientsAtWork clients) throws Exception {
        if (Objects.equals(node, brokers.cluster().controller())) {
            clients.withoutNewTopics(() -> brokers.stop(node));
        } else {
            brokers.stop(node);
        }
        brokers.start(node, to);
    }

    /**
     * The controller is killed, and starts again in the new version. Another broker is killed after its first start in
     * the new version, and starts again in the old one.
     */
    private static void killsInTheMiddleOfTheUpgrade(MixedCluster brokers, Version old, ClientsAtWork clients)
            throws Exception {
        Node controller = brokers.cluster().controller();
        measured("the controller is killed", clients, () -> kill(controller, Version.NEW, brokers));
        clients.replaceMembers();
        Node last = brokers.next(Version.NEW);
        clients.withoutNewTopics(() -> brokers.stop(last)); // it may have become the controller
        brokers.install(last, Version.NEW);
        last.start();
        measured("an upgraded broker is killed", clients, () -> kill(last, old, brokers));
        clients.replaceMembers();
        brokers.everyBrokerAnswersForAll();
        // The controller may have had the new version already when it was killed.
        while (!brokers.allHave(Version.NEW)) {
            replace(brokers, brokers.next(Version.NEW), Version.NEW, clients);
        }
    }

    private static void kill(Node node, Version next, MixedCluster brokers) throws Exception {
        node.kill();
        brokers.start(node, next);
    }
}
