package barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import barnabas.cli.common.Terminal;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.TwoPhaseClient;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The commands for transactions, and Kafka's producer. */
class TransactionCommandsIT {
    private record Ended(int exitCode, String out, String err) {}

    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create().with("transactions.two-phase-commit = true");

    private final Clients clients = Clients.of(broker);

    private static Ended run(String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                new Terminal(
                        InputStream.nullInputStream(), out, new PrintStream(err, true, StandardCharsets.UTF_8), ""),
                arguments);
        return new Ended(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static Ended kafka(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--bootstrap", broker.bootstrap()));
        return run(all.toArray(String[]::new));
    }

    private static Ended why(String partition) {
        return run("why", partition, "--management", broker.management().getAuthority());
    }

    private static JsonNode json(Ended ended) throws Exception {
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return new ObjectMapper().readTree(ended.out());
    }

    /** Writes three records that are not committed. */
    private Producer<byte[], byte[]> open(String id, String topic) throws Exception {
        clients.createTopic(topic, 1, 1, Map.of());
        Producer<byte[], byte[]> producer = clients.producer(Map.of("transactional.id", id, "client.id", "copier"));
        producer.initTransactions();
        producer.beginTransaction();
        for (int i = 0; i < 3; i++) {
            producer.send(new ProducerRecord<>(topic, new byte[] {1})).get(20, TimeUnit.SECONDS);
        }
        return producer;
    }

    @Test
    void anOpenTransactionIsListedAndDescribed() throws Exception {
        try (Producer<byte[], byte[]> producer = open("copy-1", "orders")) {
            assertThat(kafka("transaction", "list", "--open").out())
                    .containsPattern("ID +STATE +PRODUCER +OPEN-FOR +TIMEOUT +PARTITIONS\n")
                    .containsPattern("copy-1 +Ongoing +\\d+ +[0-9.]+ m?s +60.0 s +1\n");
            JsonNode listed = json(kafka("transaction", "list", "--format", "json"));
            assertThat(listed.findValuesAsText("id")).contains("copy-1");
            assertThat(kafka("transaction", "list", "--older-than", "1h").out()).doesNotContain("copy-1");

            assertThat(kafka("transaction", "describe", "copy-1").out())
                    .startsWith("Transactional id 'copy-1' is Ongoing, coordinated by broker 1.\n")
                    .contains(" in orders-0.\n");
            assertThat(json(kafka("transaction", "describe", "copy-1", "--format", "json"))
                            .at("/partitions/0")
                            .asText())
                    .isEqualTo("orders-0");

            producer.commitTransaction();
            assertThat(kafka("transaction", "describe", "copy-1").out()).endsWith("No transaction is open.\n");
            assertThat(kafka("transaction", "abort", "copy-1"))
                    .isEqualTo(new Ended(1, "", "barnabas: 'copy-1' has no open transaction.\n"));
        }
    }

    @Test
    void theTransactionForWhichReadersWaitIsNamedAndAborted() throws Exception {
        try (Producer<byte[], byte[]> producer = open("copy-2", "bills")) {
            assertThat(why("bills-0").out())
                    .contains("Consumers with read_committed wait at offset 0 for transaction 'copy-2' of client"
                            + " copier/127.0.0.1, which began ")
                    .contains("`barnabas transaction abort copy-2` ends it.");
            assertThat(kafka("topic", "describe", "bills").out()).contains("3 (read_committed 0)");
            assertThat(broker.get("/api/topics/bills")).contains("\"lastStableOffset\":0");
            assertThat(broker.get("/metrics")).contains("barnabas_transaction_undecided_records{topic=\"bills\"} 3.0");

            assertThat(kafka("transaction", "abort", "copy-2"))
                    .isEqualTo(new Ended(
                            0,
                            "The transaction of 'copy-2' was aborted in 1 partition, and its producer was fenced."
                                    + " Restart the producer if it still runs.\n",
                            ""));

            assertThat(why("bills-0").out()).doesNotContain("read_committed");
            assertThat(kafka("topic", "describe", "bills").out()).doesNotContain("read_committed");
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
    }

    /** Rule X46. */
    @Test
    void aPreparedTransactionIsFoundAndAbortedWithoutItsExternalCoordinator() throws Exception {
        clients.createTopic("payments", 1, 1, Map.of());
        try (TwoPhaseClient producer = new TwoPhaseClient(broker, "prepared")) {
            producer.initialize();
            assertThat(producer.send(new TopicPartition("payments", 0), "plum")).isEqualTo(Errors.NONE);
        }
        assertThat(kafka("transaction", "list", "--open").out())
                .containsPattern("prepared +Ongoing +\\d+ +[0-9.]+ m?s +none +1\n");
        assertThat(kafka("transaction", "describe", "prepared").out())
                .contains(" and no transaction timeout, because it takes part in two-phase commits.\n");
        assertThat(why("payments-0").out()).contains("external coordinator", "`barnabas transaction abort prepared`");
        assertThat(broker.get("/transactions/prepared")).contains("never time out");
        assertThat(kafka("transaction", "abort", "prepared").out())
                .endsWith("It was part of a two-phase commit, so abort it in the other systems, too.\n");
        assertThat(kafka("transaction", "list", "--open").out()).doesNotContain("prepared");
    }

    @Test
    void anUnknownTransactionalIdIsAnError() {
        for (String verb : List.of("describe", "abort")) {
            assertThat(kafka("transaction", verb, "nobody"))
                    .isEqualTo(new Ended(
                            1,
                            "",
                            "barnabas: There is no such transactional id; `barnabas transaction list` shows all.\n"));
        }
    }
}
