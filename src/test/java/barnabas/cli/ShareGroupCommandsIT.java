package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.Jobs;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What an operator sees and does with share groups (rules Q37, Q38). */
@Tag("cluster")
@Tag("side-by-side")
class ShareGroupCommandsIT {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create().with(Jobs.BARNABAS);

    private final Clients clients = Clients.of(broker);

    private static String management() {
        return " --management 127.0.0.1:" + broker.managementPort();
    }

    private static CommandRun run(String line) {
        return CommandRun.of(line + " --bootstrap " + broker.bootstrap());
    }

    private static JsonNode lag(String group) throws Exception {
        return new ObjectMapper()
                .readTree(run("group lag " + group + " --format json" + management())
                        .succeeded())
                .get(0);
    }

    private static String why(String group) {
        return CommandRun.of("why --group " + group + management()).succeeded();
    }

    @Test
    void settingsAreCheckedSetShownAndDeleted() {
        CommandRun refused =
                run("group config tuned --set barnabas.share.order=key --set share.delivery.count.limit=99");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("share.delivery.count.limit");
        run("group config tuned --set barnabas.share.backoff.ms=7 --dry-run").succeeded();
        run("group config tuned --set share.delivery.count.limit=3").succeeded();

        await().untilAsserted(() -> assertThat(run("group config tuned").succeeded())
                .containsPattern("share.delivery.count.limit +3 +group")
                .containsPattern("barnabas.share.order +none +default")
                .containsPattern("barnabas.share.backoff.ms +-1 +default"));

        assertThat(run("group config tuned --delete share.delivery.limit").err())
                .contains("no setting share.delivery.limit");
        run("group config tuned --delete share.delivery.count.limit").succeeded();
        await().untilAsserted(() -> assertThat(run("group config tuned").succeeded())
                .containsPattern("share.delivery.count.limit +5 +default"));
    }

    @Test
    void aGroupWithoutConsumersHasItsLagAndItsAge() throws Exception {
        clients.createTopic("idle", 1, 1, Map.of());
        try (var producer = clients.producer(Map.of())) {
            long anHourAgo = System.currentTimeMillis() - 3_600_000;
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>("idle", 0, anHourAgo, null, new byte[1]));
            }
        }
        run("group seek idlers --share --topic idle --to 4").succeeded();

        assertThat(run("group list").succeeded()).containsPattern("idlers +Share +Empty");
        assertThat(lag("idlers").at("/records").asLong()).isEqualTo(6);
        assertThat(lag("idlers").at("/seconds").asDouble()).isBetween(3600.0, 3900.0);
        assertThat(broker.get("/metrics")).contains("barnabas_share_lag{group=\"idlers\",topic=\"idle\"} 6.0");
        assertThat(why("idlers")).contains("a record of idle-0 has been due for 6", "the group has no members");
        assertThat(run("doctor" + management()).out()).contains("BAD  queue idlers: a record of idle-0");

        CommandRun withoutManagement = run("group lag idlers --management 127.0.0.1:" + ClosedPort.find());
        assertThat(withoutManagement.succeeded()).containsPattern("idle +0 +4 +- +6 +-");
        assertThat(withoutManagement.err()).contains("Ages and states are unknown");

        try (Admin admin = clients.admin()) {
            admin.deleteRecords(Map.of(new TopicPartition("idle", 0), RecordsToDelete.beforeOffset(7)))
                    .all()
                    .get();
        }
        assertThat(lag("idlers").at("/records").asLong()).isEqualTo(3);
        assertThat(why("idlers")).contains("3 offsets of idle-0 were deleted before the group had finished them");
        assertThat(broker.get("/metrics"))
                .contains("barnabas_share_expired_offsets{group=\"idlers\",topic=\"idle\"} 3.0");

        assertThat(run("group seek idlers --to end").succeeded()).containsPattern("idle +0 +4 +10");
        assertThat(lag("idlers").at("/records").asLong()).isZero();
        assertThat(run("group delete idlers --dry-run").succeeded()).contains("in 1 partitions would be deleted");
        run("group delete idlers").succeeded();
        assertThat(broker.get("/metrics")).doesNotContain("idlers");
    }

    @Test
    void aRunningGroupShowsItsRecordsByStateAndWhyItsDeadLettersWait() throws Exception {
        clients.createTopic("mails", 1, 1, Map.of());
        clients.fill("mails", 1, 4);
        run("group config mailers --set barnabas.share.backoff.ms=60000 --set share.auto.offset.reset=earliest"
                        + " --set errors.deadletterqueue.topic.name=dlq.mails")
                .succeeded();
        await().until(() -> run("group config mailers").succeeded().contains("dlq.mails"));
        try (ShareConsumer<byte[], byte[]> consumer = consumer("mailers")) {
            consumer.subscribe(List.of("mails"));
            List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
            await().pollInSameThread()
                    .until(() -> consumer.poll(Duration.ofMillis(100)), polled -> !polled.isEmpty())
                    .forEach(records::add);
            assertThat(records).hasSize(4);
            consumer.acknowledge(records.get(0), AcknowledgeType.ACCEPT);
            consumer.acknowledge(records.get(1), AcknowledgeType.RELEASE);
            consumer.acknowledge(records.get(2), AcknowledgeType.REJECT);
            consumer.commitSync();

            await().untilAsserted(() -> assertThat(why("mailers"))
                    .contains(
                            "Problem: dead letters of mails-0 cannot be written",
                            "group mailers in mails-0: failed to write dead letters"));
            assertThat(lag("mailers").at("/states").toString())
                    .isEqualTo("{\"unread\":0,\"available\":0,\"locked\":1,\"waiting\":1,\"delayed\":0,\"dead\":1}");
            assertThat(broker.get("/metrics").lines())
                    .contains(
                            "barnabas_share_partitions_blocked{group=\"mailers\",topic=\"mails\"} 1.0",
                            "barnabas_share_outcomes_total{group=\"mailers\",outcome=\"rejected\",topic=\"mails\"} 1.0",
                            "barnabas_share_sessions 1.0");
            assertThat(run("group describe mailers").succeeded()).contains("(Share) is Stable", "mails-0");
            CommandRun refused = run("group seek mailers --to start");
            assertThat(refused.err()).contains("has members");
            assertThat(run("group seek mailers --to start --dry-run").err()).isEqualTo(refused.err());
        }
        await().until(() -> run("group delete mailers").exitCode() == 0);
        await().untilAsserted(() -> assertThat(broker.get("/metrics")).doesNotContain("mailers"));
    }

    private static ShareConsumer<byte[], byte[]> consumer(String group) {
        return new KafkaShareConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        broker.bootstrap(),
                        "group.id",
                        group,
                        "share.acknowledgement.mode",
                        "explicit"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }
}
