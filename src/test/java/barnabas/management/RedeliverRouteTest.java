package barnabas.management;

import static barnabas.management.SecuredNode.ANNA;
import static barnabas.management.SecuredNode.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.group.GroupRequest;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord.GroupConfigChanged;
import barnabas.model.FeatureLevel;
import barnabas.queue.Redelivered;
import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules Q31 and Q37. The topic 'jobs' has the offsets 0 to 2, and each test has a group with a dead-letter topic. */
class RedeliverRouteTest {
    private static final AtomicInteger NAMES = new AtomicInteger();

    private static SecuredNode broker;

    private final String group = "workers" + NAMES.incrementAndGet();
    private final String letters = "dlq.of" + NAMES.get();
    private final List<Long> sent = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredNode(folder);
        broker.topic("jobs", Map.of());
        IntStream.range(0, 3).forEach(offset -> write("jobs", Map.of()));
        broker.commit("billing", "jobs", 0);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void createGroup() throws Exception {
        broker.reset();
        broker.topic(letters, Map.of());
        createShareGroup(group);
        setTopic(letters);
        broker.node.shareLeaders.onRedeliver = offsets -> {
            sent.addAll(offsets);
            return CompletableFuture.completedFuture(new Redelivered(Errors.NONE, offsets.size(), 0));
        };
    }

    private static void createShareGroup(String name) throws Exception {
        var reset = new AlterShareGroupOffsetsRequestData().setGroupId(name);
        reset.topics()
                .add(new AlterShareGroupOffsetsRequestTopic()
                        .setTopicName("jobs")
                        .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition().setStartOffset(3))));
        broker.ask(new GroupRequest.AlterShareOffsets(reset));
    }

    private void setTopic(String name) {
        broker.node.metadata.publish(broker.node
                .metadata
                .image()
                .replay(new GroupConfigChanged(group, Map.of("errors.deadletterqueue.topic.name", name))));
    }

    private static void write(String topic, Map<String, String> headers) {
        List<Header> all = headers.entrySet().stream()
                .<Header>map(header ->
                        new RecordHeader(header.getKey(), header.getValue().getBytes(UTF_8)))
                .toList();
        broker.node
                .replicas
                .find(broker.node.metadata.image(), topic, 0)
                .produce(
                        RecordBatches.build(BatchFields.at(0, 0), List.of(new LogRecord(0, 1, null, null, all))),
                        (short) -1,
                        1000)
                .toCompletableFuture()
                .join();
    }

    /** Writes a dead letter for an offset of 'jobs'. The pairs replace headers. */
    private void letter(long offset, String... pairs) {
        Map<String, String> headers = new HashMap<>(Map.of(
                "__dlq.errors.topic",
                "jobs",
                "__dlq.errors.partition",
                "0",
                "__dlq.errors.offset",
                Long.toString(offset),
                "__dlq.errors.group",
                group,
                "barnabas.topic.id",
                broker.node.metadata.image().topic("jobs").id().toString()));
        for (int at = 0; at < pairs.length; at += 2) {
            headers.put(pairs[at], pairs[at + 1]);
        }
        write(letters, headers);
    }

    private String post(String user, String body, int status) {
        HttpResponse<String> response = broker.post(user, "/api/groups/" + group + "/redeliver", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return response.body();
    }

    private static String counts(int sent, int gone, int remaining) {
        return "{\"sent\":%d,\"gone\":%d,\"remaining\":%d}".formatted(sent, gone, remaining);
    }

    @Test
    void eachRequestContinuesAtTheStoredPosition() {
        letter(2);
        letter(0);
        letter(1);

        assertThat(post(ROOT, "{\"max\":1}", 200)).isEqualTo(counts(1, 0, 2));
        assertThat(TestNode.json(broker.get(ROOT, "/api/groups/" + group + ".redelivered"))
                        .at("/offsets/0/committed")
                        .asLong())
                .isEqualTo(1);
        assertThat(post(ROOT, "{}", 200)).isEqualTo(counts(2, 0, 0));
        assertThat(post(ROOT, "{}", 200)).isEqualTo(counts(0, 0, 0));
        assertThat(sent).containsExactly(2L, 0L, 1L);
    }

    @Test
    void theConsoleShowsHowManyItWouldSendBeforeItsButtonSendsThem() {
        letter(0);
        letter(1);

        Document plan = form("max=1");
        assertThat(plan.select("tr").eachText()).contains("Would be sent back 1", "Would remain 1");
        assertThat(sent).isEmpty();

        Document done = form("max=" + plan.select("input[name=max]").val() + "&step="
                + plan.select("button[name=step]").val());
        assertThat(done.select("tr").eachText()).contains("Sent back 1", "Remaining 1");
        assertThat(form("max=0&step=redeliver").text()).contains("max=0: it must be a whole number");
        assertThat(sent).containsExactly(0L);
    }

    private Document form(String fields) {
        return Jsoup.parse(broker.node
                .send(broker.request(ROOT, "/groups/" + group + "/redeliver")
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .header(
                                "Origin",
                                "http://127.0.0.1:" + broker.server.address().getPort())
                        .POST(BodyPublishers.ofString(fields)))
                .body());
    }

    @Test
    void aDryRunCountsAndChangesNothing() {
        letter(0);
        letter(99);
        letter(1);

        assertThat(post(ROOT, "{\"dryRun\":true}", 200)).isEqualTo(counts(2, 1, 0));
        assertThat(post(ROOT, "{\"dryRun\":true,\"max\":1}", 200)).isEqualTo(counts(1, 0, 2));
        assertThat(sent).isEmpty();
        assertThat(broker.get(ROOT, "/api/groups/" + group + ".redelivered").statusCode())
                .isEqualTo(404);
    }

    @Test
    void otherRecordsAreSkippedAndLettersOfFormerTopicsAreGone() {
        write(letters, Map.of());
        letter(0, "__dlq.errors.group", "others");
        letter(0, "__dlq.errors.offset", "first");
        letter(0, "barnabas.topic.id", "no id");
        letter(-1);
        letter(0, "barnabas.topic.id", Uuid.randomUuid().toString());
        letter(0, "barnabas.topic.id", "");
        letter(0, "__dlq.errors.partition", "1");
        letter(2);

        assertThat(post(ROOT, "{}", 200)).isEqualTo(counts(1, 3, 0));
        assertThat(sent).containsExactly(2L);
    }

    @Test
    void theVisitorNeedsToReadTheGroupTheLettersAndTheirRecords() {
        letter(0, "__dlq.errors.topic", letters);

        assertThat(post(ANNA, "{}", 403)).contains("READ on GROUP '" + group + "'");
        broker.allow(READ, GROUP, group);
        assertThat(post(ANNA, "{}", 403))
                .contains("READ on the dead-letter topic")
                .doesNotContain(letters);
        broker.allow(DESCRIBE, TOPIC, letters);
        assertThat(post(ANNA, "{}", 403)).contains("READ on TOPIC '" + letters + "'");
        broker.allow(READ, TOPIC, letters);
        assertThat(post(ANNA, "{}", 403)).as("whatever name the letter claims").contains("READ on TOPIC 'jobs'");
        assertThat(post(ANNA, "{\"dryRun\":true}", 403)).contains("READ on TOPIC 'jobs'");
        assertThat(sent).isEmpty();
        assertThat(broker.denied).anyMatch(wanted -> wanted.name().equals(letters));
        broker.allow(READ, TOPIC, "jobs");
        assertThat(post(ANNA, "{}", 200)).isEqualTo(counts(1, 0, 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[]",
                "{\"max\":0}",
                "{\"max\":1.5}",
                "{\"max\":\"1\"}",
                "{\"max\":99999999999999999999}",
                "{\"dryRun\":\"yes\"}"
            })
    void aWrongBodySendsNothing(String body) {
        letter(0);

        post(ROOT, body, 400);
        assertThat(sent).isEmpty();
    }

    @Test
    void whatIsMissingIsNamed() {
        assertThat(broker.post(ROOT, "/api/groups/billing/redeliver", "{}").body())
                .contains("There is no share group 'billing'.");
        setTopic("dlq.missing");
        assertThat(post(ROOT, "{}", 404)).contains("'dlq.missing' does not exist");
        setTopic("");
        assertThat(post(ROOT, "{}", 200)).as("it could have failed records").contains("\"sent\":0");
        broker.node.metadata.publish(Clusters.atLevel(FeatureLevel.FAILED_RECORDS - 1, broker.node.metadata.image()));
        assertThat(post(ROOT, "{}", 404)).contains("errors.deadletterqueue.topic.name");
        broker.node.metadata.publish(Clusters.atLevel(FeatureLevel.NEWEST, broker.node.metadata.image()));
    }

    @Test
    void nothingIsSentIfThePositionCouldNotBeStored() throws Exception {
        letter(0);
        createShareGroup(group + ".redelivered");

        assertThat(post(ROOT, "{}", 409)).contains(group + ".redelivered");
        assertThat(sent).isEmpty();
    }

    @Test
    void aSecondRequestIsRefusedUntilTheFirstHasFailed() throws Exception {
        letter(0);
        var accepts = broker.node.shareLeaders.onRedeliver;
        CompletableFuture<Redelivered> slow = new CompletableFuture<>();
        broker.node.shareLeaders.onRedeliver = offsets -> slow;
        CompletableFuture<String> first = CompletableFuture.supplyAsync(() -> post(ROOT, "{}", 503));
        await().until(() -> slow.getNumberOfDependents() > 0);

        assertThat(post(ROOT, "{}", 409)).contains("Another request");
        slow.complete(Redelivered.refused(Errors.NOT_LEADER_OR_FOLLOWER));

        assertThat(first.get()).contains("The leader of 'jobs-0'");
        broker.node.shareLeaders.onRedeliver = accepts;
        assertThat(post(ROOT, "{}", 200)).isEqualTo(counts(1, 0, 0));
    }
}
