package barnabas.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.client.consume.Fetcher;
import barnabas.it.cluster.Cluster;
import barnabas.management.mirrors.MirrorViews;
import barnabas.mirror.CopyPlan;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** One broker copies from sources that are wrong, old or damaged, and from one with very high offsets. */
@Tag("cluster")
@Tag("side-by-side")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MirrorOfMockIT {
    private static final String GROUPS = "__consumer_offsets";
    private static final long HIGH = (1L << 33) + 5;

    private final Cluster cluster = Cluster.barnabas(1, "-Xmx256m", List.of("log.retention-check-interval = 200ms"));
    private MockSource source;

    @BeforeAll
    void start() throws IOException {
        source = new MockSource(Fetcher.TOPIC_IDS_SINCE);
        cluster.start();
    }

    @AfterAll
    void stop() throws IOException {
        cluster.close();
        source.close();
    }

    private static ByteBuffer batch(long offset, String... values) {
        return MockSource.batch(BatchFields.at(offset, 0), values);
    }

    private TestMirror mirrorOf(String topic, long start, ByteBuffer... batches) throws IOException {
        source.put(topic, 1, start, List.of(batches));
        return TestMirror.create(cluster, topic, source.bootstrap(), topic);
    }

    private List<String> records(String topic) {
        return cluster.clients().readAll(topic).get(0).stream()
                .map(record -> record.offset() + "=" + new String(record.value(), UTF_8))
                .toList();
    }

    @Test
    void consumersAndQueuesReadOffsetsBeyond32BitsAndAcrossHugeGaps() throws Exception {
        TestMirror mirror = mirrorOf("high", HIGH + 1, batch(HIGH, "deleted", "first"), batch(2 * HIGH, "second"));
        mirror.awaitEnds("high", List.of(2 * HIGH + 1));
        List<String> copied = List.of((HIGH + 1) + "=first", 2 * HIGH + "=second");
        await().until(() -> cluster.offset(new TopicPartition("high", 0), OffsetSpec.earliest()) == HIGH + 1);
        assertThat(records("high")).isEqualTo(copied);
        assertThat(readAsQueue("high", 2)).containsExactly(HIGH + 1, 2 * HIGH);

        cluster.node(1).kill();
        cluster.startStopped();
        mirror.awaitState("high", MirrorViews.COPYING, "");
        mirror.promote();
        Sources.write(cluster, "high", 1, Map.of());
        assertThat(records("high")).containsExactly(copied.get(0), copied.get(1), (2 * HIGH + 2) + "=record");
    }

    private List<Long> readAsQueue(String topic, int count) throws Exception {
        cluster.configureGroup("workers", Map.of("share.auto.offset.reset", "earliest"));
        List<Long> offsets = new ArrayList<>();
        try (var worker = cluster.clients().shareConsumer(Map.of("group.id", "workers"))) {
            worker.subscribe(List.of(topic));
            await().pollInSameThread().until(() -> {
                worker.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                return offsets.size() >= count;
            });
        }
        return offsets;
    }

    @Test
    void aWrongCrcStopsThePartitionAfterTheBatchesBeforeIt() throws Exception {
        ByteBuffer damaged = batch(1, "damaged");
        damaged.put(damaged.limit() - 2, (byte) '!');
        TestMirror mirror = mirrorOf("damaged", 0, batch(0, "whole"), damaged, batch(2, "later"));

        mirror.awaitState("damaged", MirrorViews.STOPPED, "batch at offset 1 does not match its CRC");
        assertThat(records("damaged")).containsExactly("0=whole");
        await().untilAsserted(() -> assertThat(mirror.events("mirror-stopped")).contains("does not match its CRC"));
    }

    @Test
    void anOldFormatStopsThePartition() throws Exception {
        // Offset, size, CRC, format 1, attributes, timestamp, no key and no value.
        ByteBuffer old = ByteBuffer.allocate(34)
                .putLong(0)
                .putInt(22)
                .putInt(0)
                .put((byte) 1)
                .put((byte) 0)
                .putLong(0)
                .putInt(-1)
                .putInt(-1);
        mirrorOf("ancient", 0, old.flip()).awaitState("ancient", MirrorViews.STOPPED, "older than v2");
    }

    @Test
    void recordsThatTheSourceHasDeletedTooEarlyAreReported() throws Exception {
        TestMirror mirror = mirrorOf("overtaken", 0, batch(0, "early"));
        mirror.awaitEnds("overtaken", List.of(1L));

        source.put("overtaken", 1, 10, List.of(batch(10, "late")));
        mirror.awaitEnds("overtaken", List.of(11L));

        await().untilAsserted(
                        () -> assertThat(mirror.events("mirror-records-missed")).contains("offsets 1 to 9"));
        await().untilAsserted(() -> assertThat(records("overtaken")).containsExactly("10=late"));
    }

    @Test
    void aCopyGoesOnWhenTheSourceHasDeletedATransactionThatIsOpenHere() throws Exception {
        TestMirror mirror =
                mirrorOf("open", 0, MockSource.batch(new BatchFields(0, 0, 5, (short) 0, 0, true, false), "aborted"));
        mirror.awaitEnds("open", List.of(1L));

        ByteBuffer commit = ControlBatches.endMarker(0, 5, (short) 0, new ControlBatches.EndMarker(true, 0));
        BatchHeader.stampOffset(commit, 0, 11);
        source.put(
                "open",
                1,
                10,
                List.of(MockSource.batch(new BatchFields(10, 0, 5, (short) 0, 1, true, false), "committed"), commit));

        mirror.awaitEnds("open", List.of(12L));
        assertThat(cluster.clients()
                        .readAll("open", Map.of("isolation.level", "read_committed"))
                        .get(0))
                .extracting(record -> new String(record.value(), UTF_8))
                .containsExactly("committed");
    }

    @Test
    void aMarkerThatCompactionMayHaveRemovedStopsAPartitionWithAnOpenTransaction() throws Exception {
        ByteBuffer open = MockSource.batch(new BatchFields(0, 0, 5, (short) 0, 0, true, false), "open");
        TestMirror mirror = mirrorOf("compacted", 0, open);
        mirror.awaitEnds("compacted", List.of(1L));

        source.put(
                "compacted",
                1,
                0,
                List.of(open, MockSource.batch(new BatchFields(10, 0, 5, (short) 1, 0, true, false), "late")));

        mirror.awaitState("compacted", MirrorViews.STOPPED, "the end of an open transaction may be among them");
        assertThat(records("compacted")).containsExactly("0=open");
    }

    @Test
    void aDeletionOfRecordsAtTheSourceIsAnEvent() throws Exception {
        TestMirror mirror = mirrorOf("emptied", 0, batch(0, "one", "two", "three"));
        mirror.awaitEnds("emptied", List.of(3L));

        source.put("emptied", 1, 3, List.of());

        await().untilAsserted(() -> assertThat(mirror.events("mirror-records-deleted"))
                .contains("the offsets 0 to 2, so the copy deletes them too"));
    }

    @Test
    void thePromotionOfAPausedCopyLiftsTheRetentionThatWouldDeleteItsRecords() throws Exception {
        source.put("held-new", 1, 0, List.of(batch(0, "new")));
        source.put("held-old", 1, 0, List.of(ancient()));
        TestMirror mirror = TestMirror.create(cluster, "held", source.bootstrap(), "held-.*");
        mirror.awaitEnds("held-new", List.of(1L));
        mirror.awaitEnds("held-old", List.of(1L));
        mirror.run("set", "--throttle 0").succeeded();

        CommandRun.of("topic config held-new --set retention.ms=30d --bootstrap " + cluster.bootstrap())
                .succeeded();

        assertThat(mirror.promote()).contains("  held-old: the promotion makes its retention unlimited");

        await().during(Duration.ofSeconds(1))
                .until(() -> cluster.offset(new TopicPartition("held-old", 0), OffsetSpec.earliest()) == 0);
    }

    private static ByteBuffer ancient() {
        return RecordBatches.build(
                BatchFields.at(0, 0), List.of(new LogRecord(0, 1000, null, UTF_8.encode("ancient"), List.of())));
    }

    @Test
    void retentionDeletesNothingUntilThePromotion() throws Exception {
        TestMirror mirror = mirrorOf("kept", 0, ancient());
        mirror.awaitEnds("kept", List.of(1L));
        TopicPartition kept = new TopicPartition("kept", 0);
        await("retention has closed the segment")
                .until(() -> cluster.broker(1).segments("kept", 0).size() == 2);
        await().during(Duration.ofMillis(500)).until(() -> cluster.offset(kept, OffsetSpec.earliest()) == 0);

        mirror.promote("kept");

        await().until(() -> cluster.offset(kept, OffsetSpec.earliest()) == 1);
    }

    @Test
    void recordsThatReachTheSourceDuringAPromotionAreNamed() throws Exception {
        ByteBuffer first = batch(0, "in time");
        TestMirror mirror = mirrorOf("late", 0, first);
        mirror.awaitEnds("late", List.of(1L));
        source.afterListOffsets(() -> source.put("late", 1, 0, List.of(first, batch(1, "too", "late"))));

        CommandRun promotion = mirror.run("promote", "");

        assertThat(promotion.err())
                .contains("The topics are promoted, but the offsets 1 to 2 of late-0 have reached the source");
        assertThat(promotion.exitCode()).isEqualTo(1);
        assertThat(mirror.run("describe", "").succeeded()).contains("have reached the source meanwhile: 2.");
    }

    @Test
    void aSourceThatIsRestoredWhileItsConnectionIsLostStopsThePartition() throws Exception {
        ByteBuffer old = batch(0, "old");
        TestMirror mirror = mirrorOf("restored", 0, old, batch(1, "lost"));
        mirror.awaitEnds("restored", List.of(2L));

        source.put("restored", 1, 0, List.of(old, batch(1, "new")));
        source.disconnect();

        assertThat(mirror.run("promote", "--timeout 2s").exitCode()).isEqualTo(1);
        source.put("restored", 1, 0, List.of(old, batch(1, "new"), batch(2, "newer")));
        mirror.awaitState("restored", MirrorViews.STOPPED, "the source has replaced records");
        assertThat(records("restored")).containsExactly("0=old", "1=lost");
    }

    @Test
    void aSourceThatIsRestoredDuringAPauseStopsThePartition() throws Exception {
        TestMirror mirror = mirrorOf("paused", 0, batch(0, "lost"));
        mirror.awaitEnds("paused", List.of(1L));
        mirror.run("set", "--throttle 0").succeeded();
        mirror.awaitState("paused", MirrorViews.WAITING, "paused");

        source.put("paused", 1, 0, List.of(batch(0, "new"), batch(1, "newer")));
        mirror.run("set", "--throttle none").succeeded();

        mirror.awaitState("paused", MirrorViews.STOPPED, "the source has replaced records");
        assertThat(records("paused")).containsExactly("0=lost");
    }

    @Test
    void aSourceThatRefusesAnOffsetThatItHasIsAskedAgain() throws Exception {
        source.refuseFetches("tiered", CopyPlan.FAILURES_MAX);

        mirrorOf("tiered", 0, batch(0, "remote")).awaitEnds("tiered", List.of(1L));
    }

    @Test
    void aSourceThatEndsBeforeTheCopyStopsThePartition() throws Exception {
        ByteBuffer kept = batch(0, "kept");
        TestMirror mirror = mirrorOf("shorter", 0, kept, batch(1, "lost"), batch(2, "lost"));
        mirror.awaitEnds("shorter", List.of(3L));

        source.put("shorter", 1, 0, List.of(kept));

        mirror.awaitState("shorter", MirrorViews.STOPPED, "the source ends before offset 3");
    }

    @Test
    void aPromotionWaitsWhileTheSourceLacksACoordinator() throws Exception {
        TestMirror mirror = mirrorOf("grouped", 0, batch(0, "read"));
        mirror.awaitEnds("grouped", List.of(1L));
        source.put(GROUPS, 1, 0, List.of());
        source.loseLeader(GROUPS);
        try {
            assertThat(mirror.run("promote", "--dry-run").succeeded()).contains("may not have listed all groups");
        } finally {
            source.remove(GROUPS);
        }

        mirror.run("promote", "").succeeded();
    }

    @Test
    void eachMistakeInTheCreationNamesItsCause() throws Exception {
        TestMirror mirror = new TestMirror(cluster, "wrong");
        assertThat(mirror.run("create", "--topics x").err()).contains("wrong.properties' does not exist");
        assertThat(mirror.run("create", "--topics *").err()).contains("is not a regular expression", "'.*' for all");
        assertThat(new TestMirror(cluster, "../node")
                        .run("create", "--topics x")
                        .err())
                .contains("letters, digits");
        assertThat(mirror.run("describe", "").err()).contains("There is no mirror 'wrong'");
        assertThat(refusal(mirror, "client.id=x")).contains("bootstrap.servers is not set");
        assertThat(refusal(mirror, "bootstrap.servers=nowhere"))
                .contains("bootstrap.servers has an address that is not host:port")
                .doesNotContain("nowhere");
        assertThat(refusal(mirror, "bootstrap.servers=" + cluster.bootstrap())).contains("The source is this cluster");
        assertThat(
                        refusal(
                                mirror,
                                "bootstrap.servers=" + source.bootstrap()
                                        + "\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=x required password=sour grapes;"))
                .contains("sasl.jaas.config does not have the form")
                .doesNotContain("grapes");
        try (MockSource old = new MockSource(Fetcher.TOPIC_IDS_SINCE - 1)) {
            assertThat(refusal(mirror, "bootstrap.servers=" + old.bootstrap())).contains("too old", "since 3.1");
        }
        assertThat(refusal(
                        mirror,
                        "bootstrap.servers=127.0.0.1:" + FreePorts.take(1).get(0)))
                .contains("does not answer within 5 s", "refused");
    }

    private static String refusal(TestMirror mirror, String file) throws IOException {
        mirror.writeFile(file);
        CommandRun run = mirror.run("create", "--topics x");
        System.out.print(run.err());
        assertThat(run.exitCode()).isEqualTo(1);
        return run.err();
    }
}
