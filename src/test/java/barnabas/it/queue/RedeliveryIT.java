package barnabas.it.queue;

import static barnabas.it.queue.TestQueue.got;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.cli.CommandRun;
import barnabas.it.Jobs;
import barnabas.it.cluster.Cluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dead letters and their return (rules Q28 to Q31), while different brokers lead the records and the letters. */
@Tag("cluster")
class RedeliveryIT {
    private static final String ENABLE = "errors.deadletterqueue.group.enable";
    private static final Cluster cluster = Cluster.barnabas("topics.auto-create = false", Jobs.BARNABAS);

    private TestQueue queue;
    private String letters;

    @BeforeAll
    static void start() throws Exception {
        cluster.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void createQueue() throws Exception {
        queue = new TestQueue(cluster.bootstrap());
        letters = "dlq." + queue.name();
        queue.set("errors.deadletterqueue.topic.name", letters);
    }

    @AfterEach
    void closeQueue() {
        queue.close();
    }

    /** One of the two brokers that do not lead the queue's topic. */
    private int other(int which) {
        return (cluster.leader(queue.name(), 0).id() + which) % 3 + 1;
    }

    private void createLettersElsewhere() throws Exception {
        got(queue.admin()
                .createTopics(List.of(
                        new NewTopic(letters, Map.of(0, List.of(other(0)))).configs(Map.of(ENABLE, "true"))))
                .all());
    }

    private String redeliver(String options) {
        return CommandRun.of("group redeliver " + queue.name() + " -m 127.0.0.1:"
                        + cluster.broker(other(1)).managementPort() + options)
                .succeeded();
    }

    private List<ConsumerRecord<byte[], byte[]>> letters() {
        return cluster.clients().readAll(letters).get(0);
    }

    @Test
    void largeCopiesReachAnotherBrokerAndTheRecordsReturnToARunningGroup() throws Exception {
        createLettersElsewhere();
        queue.set("errors.deadletterqueue.copy.record.enable", "true");
        String large = "x".repeat(900_000);
        queue.send("a", "good", large, large, "b");
        Worker worker = queue.worker(Mode.EXPLICIT_BATCHES);
        var first = worker.answer(5, record -> record.value().equals("good") ? ACCEPT : REJECT);
        queue.awaitLag(0);
        assertThat(letters())
                .extracting(letter -> new String(letter.value(), UTF_8).length())
                .containsExactly(1, 900_000, 900_000, 1);
        got(queue.admin()
                .deleteRecords(Map.of(
                        queue.partition(),
                        RecordsToDelete.beforeOffset(first.get(1).offset())))
                .all());

        assertThat(redeliver(" --dry-run"))
                .startsWith(
                        "Would send back: 3. Deleted from their topics: 1. Remaining: 0.\nThe dead letters have copies of 1 ");
        assertThat(redeliver(" --max 2"))
                .startsWith(
                        "Sent back: 2. Deleted from their topics: 1. Remaining: 1.\nThe dead letters have copies of 1 ");
        assertThat(worker.accept(2))
                .extracting(ConsumerRecord::offset)
                .containsExactly(first.get(2).offset(), first.get(3).offset());
        assertThat(redeliver("")).isEqualTo("Sent back: 1. Deleted from their topics: 0. Remaining: 0.\n");
        assertThat(Worker.deliveries(worker.accept(1))).containsExactly("b#1");
        assertThat(redeliver("")).startsWith("Sent back: 0.");
        queue.assertNothingIsLeft();
    }

    @Test
    void blockedLettersNameTheirCauseAndReturnWithoutCopiesOnceTheBrokerMayCreateTheirTopic() throws Exception {
        queue.send("a", "b");
        queue.worker(Mode.EXPLICIT_BATCHES).answer(2, record -> REJECT);
        await().untilAsserted(() -> assertThat(cluster.broker(1).get("/api/events?kind=dead-letters-blocked"))
                .contains("topic '" + letters + "' does not exist"));
        queue.awaitLag(2);

        queue.set(
                new ConfigResource(ConfigResource.Type.BROKER, ""),
                "errors.deadletterqueue.auto.create.topics.enable",
                "true");

        queue.awaitLag(0);
        assertThat(letters()).extracting(ConsumerRecord::value).containsExactly(null, null);
        queue.closeWorkers();
        assertThat(redeliver("")).startsWith("Sent back: 2.");
        queue.awaitLag(2);
        assertThat(Worker.deliveries(queue.worker(Mode.EXPLICIT_BATCHES).accept(2)))
                .containsExactly("a#1", "b#1");
    }
}
