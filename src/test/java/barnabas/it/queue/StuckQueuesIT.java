package barnabas.it.queue;

import static barnabas.it.queue.TestQueue.got;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.Jobs;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator reads from {@code barnabas why} what a queue waits for, and what it has lost (rule Q37). */
@Tag("cluster")
@Tag("side-by-side")
class StuckQueuesIT extends ShareContract {
    @RegisterExtension
    private static final BrokerProcess broker = ShareBrokers.barnabas().with("transactions.partitions = 1");

    @Override
    protected String bootstrap() {
        return broker.bootstrap();
    }

    @Override
    protected boolean isKafka() {
        return false;
    }

    private static CommandRun run(String command) {
        return CommandRun.of(command + " --management 127.0.0.1:" + broker.managementPort());
    }

    private void assertWhySays(String... texts) {
        await().untilAsserted(() ->
                assertThat(run("why --group " + queue.name()).succeeded()).contains(texts));
    }

    private JsonNode partitionInApi() throws Exception {
        return new ObjectMapper()
                .readTree(broker.get("/api/groups/" + queue.name()))
                .at("/share/partitions/0");
    }

    private ProducerRecord<String, String> stampedAt(long timestamp) {
        return new ProducerRecord<>(queue.name(), 0, timestamp, null, "job");
    }

    private ProducerRecord<String, String> withHeader(String name, String value) {
        var record = new ProducerRecord<String, String>(queue.name(), value);
        record.headers().add(name, value.getBytes(StandardCharsets.UTF_8));
        return record;
    }

    @Test
    void noWorker() throws Exception {
        queue.send("job");
        got(queue.reset(queue.partition(), 0));

        assertWhySays("a lag of 1 records", "the group has no members");
    }

    @Test
    void anOpenTransaction() throws Exception {
        queue.set("share.isolation.level", "read_committed");
        got(queue.reset(queue.partition(), 0));
        try (var producer = queue.producer(Map.of("transactional.id", "importer"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(stampedAt(System.currentTimeMillis() - 60_000));
            producer.flush();
            queue.send("a", "b");

            assertWhySays("a lag of 3 records", "3 records wait for an open transaction", "transaction 'importer'");
            assertThat(partitionInApi().path("oldestSeconds").asDouble()).isGreaterThanOrEqualTo(60);
        }
    }

    @Test
    void theGroupsDelay() throws Exception {
        queue.set("barnabas.share.delay.ms", "600000");
        long nowMs = System.currentTimeMillis();
        queue.write(Map.of(), List.of(stampedAt(nowMs)));
        got(queue.reset(queue.partition(), 0));

        assertWhySays("1 record waits for the group's delay", "at " + Instant.ofEpochMilli(nowMs + 600_000));
    }

    @Test
    void aTimestampInTheFuture() throws Exception {
        queue.set("barnabas.share.delay.ms", "1000");
        long nowMs = System.currentTimeMillis();
        queue.write(Map.of(), List.of(stampedAt(nowMs + 3_000_000)));
        queue.write(Map.of(), List.of(stampedAt(nowMs - 61_000)));
        got(queue.reset(queue.partition(), 0));

        assertWhySays(
                "Problem: in " + queue.partition() + ", 2 records wait because offset 0 has a timestamp in the future: "
                        + Instant.ofEpochMilli(nowMs + 3_000_000));
        assertThat(partitionInApi().path("oldestSeconds").asDouble()).isGreaterThanOrEqualTo(60);
    }

    @Test
    void delaysInHeadersAndThoseThatCannotBeMeant() throws Exception {
        queue.set("barnabas.share.delay.headers", "true");
        Instant due = Instant.ofEpochMilli(System.currentTimeMillis()).plus(Duration.ofDays(30));
        queue.write(
                Map.of(),
                List.of(
                        withHeader("barnabas.deliver.at", Long.toString(due.toEpochMilli())),
                        withHeader("barnabas.deliver.after", "<b>10s")));
        queue.worker(Mode.IMPLICIT_BATCHES).accept(1);

        assertWhySays(
                "1 record waits for the time in a header",
                "Problem: it has found suspect delays",
                "is beyond the topic's retention",
                "at offset 1, barnabas.deliver.after='<b>10s' is ignored");
        assertThat(broker.get("/groups/" + queue.name()))
                .contains("offset 0 is due next, at " + due, "&lt;b&gt;10s")
                .doesNotContain("<b>10s");
    }

    @Test
    void aBackOff() throws Exception {
        queue.set("barnabas.share.backoff.ms", "60000");
        queue.send("a", "b");
        queue.worker(Mode.EXPLICIT_BATCHES).answer(2, job -> RELEASE);

        assertWhySays("2 records wait for a back-off; offset 0 is due next");
    }

    @Test
    void oneKey() throws Exception {
        queue.set("barnabas.share.order", "key");
        queue.write(
                Map.of(),
                Stream.of("b", "a", "a", "a")
                        .map(key -> new ProducerRecord<>(queue.name(), key, "job"))
                        .toList());
        queue.worker(Mode.EXPLICIT_BATCHES).take();

        assertWhySays("2 records wait for the record at offset 1, which has the same key");
    }

    @Test
    void allLocksAreTaken() throws Exception {
        queue.set("share.partition.max.record.locks", "100");
        queue.send(queue.partition(), Jobs.numbers(0, 150));
        queue.worker(Mode.EXPLICIT_BATCHES).take();

        assertWhySays("all 100 locks are taken", "share.partition.max.record.locks");
    }

    @Test
    void deadLettersThatCannotBeWritten() throws Exception {
        queue.set("errors.deadletterqueue.topic.name", "dlq.missing");
        queue.send("job");
        queue.worker(Mode.EXPLICIT_BATCHES).answer(1, job -> REJECT);

        assertWhySays("cannot be written: topic 'dlq.missing' does not exist");
    }

    /** Rule Q40. */
    @Test
    void jobsThatAreDroppedWithoutDeadLetters() throws Exception {
        queue.send(queue.partition(), Jobs.numbers(0, 50));
        queue.worker(Mode.EXPLICIT_BATCHES).answer(50, job -> REJECT);

        String finding = "it has dropped records without dead letters within the last hour (at least 50)";
        assertWhySays(finding, "out of attempts, at the offsets 0", "lastOffset=49");
        assertThat(run("doctor --bootstrap " + bootstrap()).out()).contains(queue.name() + ": " + finding);
        assertThat(broker.get("/groups/" + queue.name())).contains("out of attempts, at the offsets");
        assertThat(broker.get("/metrics")).contains("outcome=\"dropped\",topic=\"" + queue.name() + "\"} 50.0");
    }

    /** Rules Q40 and Q42. */
    @Test
    void jobsThatFailInAllAttemptsAreShownAndCanBeSentBackOrDiscarded() throws Exception {
        queue.set("share.delivery.count.limit", "3");
        queue.send(queue.partition(), Jobs.numbers(0, 20));
        Worker worker = queue.worker(Mode.EXPLICIT_BATCHES);
        worker.answer(3 * 20, job -> RELEASE);
        queue.awaitLag(0);

        String finding = "20 records of " + queue.name() + "-0 have failed in all their attempts";
        assertWhySays(finding, "`barnabas group redeliver " + queue.name() + "`");
        assertThat(run("doctor --bootstrap " + bootstrap()).out()).contains(finding);
        assertThat(broker.get("/groups/" + queue.name()))
                .contains("20 failed records wait", "Send failed records back");
        assertThat(broker.get("/metrics"))
                .contains("barnabas_share_failed_records{group=\"" + queue.name() + "\",topic=\"" + queue.name()
                        + "\"} 20.0");

        String redeliver = "group redeliver " + queue.name();
        assertThat(run(redeliver + " --discard --dry-run").succeeded()).isEqualTo("Would discard: 20. Remaining: 0.\n");
        assertThat(run(redeliver + " --discard --max 17").succeeded()).isEqualTo("Discarded: 17. Remaining: 3.\n");
        assertThat(run(redeliver).succeeded()).isEqualTo("Sent back: 3. Deleted from their topics: 0. Remaining: 0.\n");
        assertThat(Worker.deliveries(worker.accept(3))).containsExactly("17#1", "18#1", "19#1");
        assertThat(broker.get("/api/events?kind=failed-records-discarded")).contains("\"records\":\"17\"");
    }

    /** Rule Q24. */
    @Test
    void withTheDefaultsAShortOutageDoesNotUseUpTheAttempts() throws Exception {
        queue.useDefaultBackoff();
        queue.send(queue.partition(), Jobs.numbers(0, 20));
        queue.worker(Mode.EXPLICIT_BATCHES).answer(2 * 20, job -> RELEASE);

        assertWhySays("20 records", "back-off");
    }

    /** Rule Q31. */
    @Test
    void jobsThatCompactionHasRemovedAreNotSentBackButTheirCopiesCanBeProduced() throws Exception {
        String letters = "dlq." + queue.name();
        queue.createTopic(letters, 1, Map.of("errors.deadletterqueue.group.enable", "true"));
        queue.set("errors.deadletterqueue.topic.name", letters);
        queue.set("errors.deadletterqueue.copy.record.enable", "true");
        queue.write(
                Map.of(),
                Stream.of("a", "b", "a")
                        .map(key -> new ProducerRecord<>(queue.name(), key, "job " + key))
                        .toList());
        queue.worker(Mode.EXPLICIT_BATCHES).answer(3, job -> REJECT);
        queue.closeWorkers();
        queue.awaitLag(0);
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, queue.name());
        queue.set(topic, "max.compaction.lag.ms", "100");
        queue.set(topic, "cleanup.policy", "compact");
        await().until(() -> queue.firstOffset() > 0);

        assertThat(run("group redeliver --dry-run " + queue.name()).succeeded())
                .startsWith("Would send back: 2. Deleted from their topics: 1.");
        assertThat(run("group redeliver " + queue.name()).succeeded())
                .contains("Sent back: 2. Deleted from their topics: 1.", "copies of 1 of the deleted records");
        assertThat(Worker.deliveries(queue.worker(Mode.IMPLICIT_BATCHES).accept(2)))
                .containsExactly("job b#1", "job a#1");
        assertThat(CommandRun.of("consume " + letters + " --partition 0 --from 0 --max 1 --bootstrap " + bootstrap())
                        .succeeded())
                .isEqualTo("job a\n");
    }
}
