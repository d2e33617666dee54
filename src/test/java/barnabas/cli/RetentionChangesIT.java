package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.management.schemas.RegistryHttp;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A change of settings that would delete records says how many, and needs a confirmation. */
@Tag("cluster")
@Tag("side-by-side")
class RetentionChangesIT {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    private static CommandRun run(String line) {
        return CommandRun.of(line + " -b " + broker.bootstrap());
    }

    private static RegistryHttp.Answer post(String path, String json) {
        return new RegistryHttp(
                        broker.management(),
                        List.of("Content-Type", "application/json"),
                        new RegistryHttp(broker.management()).client())
                .post(path, json);
    }

    /** With three records that are two days old, and a new one. */
    private static void createFilled(String topic) throws Exception {
        Clients clients = Clients.of(broker);
        clients.createTopic(topic, 1, 1, Map.of());
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of())) {
            for (int days : List.of(2, 2, 2, 0)) {
                long time = System.currentTimeMillis() - Duration.ofDays(days).toMillis();
                producer.send(new ProducerRecord<>(topic, 0, time, null, new byte[1]))
                        .get();
            }
        }
    }

    private static void assertRetention(String topic, String shown) {
        assertThat(run("topic config " + topic).succeeded()).containsPattern("\nretention.ms +" + shown + " ");
    }

    @Test
    void theCommandOfATopicNeedsYes() throws Exception {
        createFilled("orders");

        CommandRun dry = run("topic config orders --set retention.ms=7 --dry-run");
        CommandRun bare = run("topic config orders --set retention.ms=7");
        CommandRun shorter = run("topic config orders --set retention.ms=1d");

        assertThat(dry.succeeded()).contains("needs --yes").doesNotContain("is valid");
        assertThat(dry.err()).contains("has no unit", "about 4 of them");
        assertThat(List.of(bare, shorter)).extracting(CommandRun::exitCode).containsOnly(1);
        assertThat(shorter.err()).contains("older than 1d. The topic has about 3 of them", "add --yes");
        assertRetention("orders", "7d");
        run("topic config orders --set retention.ms=3d --set retention.bytes=1GiB")
                .succeeded();
        run("topic config orders --set retention.ms=1d --yes").succeeded();
        assertRetention("orders", "1d");
    }

    @Test
    void aChangeOfTheDefaultNamesTheTopicsThatLoseRecords() throws Exception {
        createFilled("bills");
        String loss =
                "Topic 'bills': Retention will delete the records that are older than 1d. The topic has about 3 of them";

        CommandRun ofAll = run("cluster config --set log.retention.ms=1d");
        CommandRun ofOne = run("cluster config --broker 1 --set log.retention.ms=1d");
        RegistryHttp.Answer overHttp = post("/api/cluster/configs", "{\"configs\":{\"log.retention.ms\":\"1d\"}}");

        assertThat(List.of(ofAll, ofOne)).allSatisfy(refused -> {
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.err()).contains(loss).doesNotContain("cannot check");
        });
        assertThat(overHttp.status()).isEqualTo(409);
        assertThat(overHttp.text()).contains(loss);
        assertRetention("bills", "7d");
        run("cluster config --set log.retention.ms=5d").succeeded();
        run("cluster config --delete log.retention.ms").succeeded();
    }

    @Test
    void aRequestNeedsConfirm() throws Exception {
        createFilled("mails");
        String path = "/api/topics/mails/configs";

        RegistryHttp.Answer refused = post(path, "{\"configs\":{\"retention.ms\":7}}");

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.text()).contains("has no unit", "about 4 of them", "confirm=true");
        assertRetention("mails", "7d");
        post(path, "{\"configs\":{\"retention.ms\":\"1d\"},\"confirm\":true}").ok();
        post(path + "?confirm=true", "{\"configs\":{\"retention.ms\":7}}").ok();
        assertRetention("mails", "7ms");
    }

    @Test
    void aNewTopicWithABareNumberBelowAMinuteNeedsAConfirmation() {
        assertThat(run("topic create brief -c retention.ms=7").err()).contains("has no unit", "add --yes");
        assertThat(post("/api/topics", "{\"name\":\"brief\",\"configs\":{\"retention.ms\":7}}")
                        .status())
                .isEqualTo(409);
        assertThat(run("topic list").succeeded()).doesNotContain("brief");

        run("topic create brief -c retention.ms=7 --yes").succeeded();
        run("topic create meant -c retention.ms=7ms").succeeded();
        run("topic create minute -c retention.ms=60000").succeeded();
    }
}
