package barnabas.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.disk.FlushLogView;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's {@code kafka-transactions} and {@code kafka-dump-log} with transactions. */
@Tag("kafka")
class TransactionToolsIT {
    private static final String TRANSACTIONS = "org.apache.kafka.tools.TransactionsCommand";
    private static final String DUMP = "org.apache.kafka.tools.DumpLogSegments";

    @RegisterExtension
    private static final BrokerProcess broker =
            BrokerProcess.create().with("transactions.partitions = 1").with("transactions.two-phase-commit = true");

    private final Clients clients = Clients.of(broker);

    @BeforeAll
    static void requireTheTools() {
        KafkaTools.areThere();
    }

    private static String transactions(String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", broker.bootstrap()));
        all.addAll(List.of(arguments));
        return KafkaTools.run(broker.folder(), "", TRANSACTIONS, all.toArray(String[]::new));
    }

    /** The values of a table's last row, by the names of the columns. */
    private static List<String> lastRow(String table) {
        String last = table.strip().lines().reduce((one, next) -> next).orElse("");
        return Arrays.asList(last.trim().split("\\s+"));
    }

    private Producer<byte[], byte[]> open(String transactionalId, String topic) throws Exception {
        clients.createTopic(topic, 1, Map.of());
        Producer<byte[], byte[]> producer = clients.producer(Map.of("transactional.id", transactionalId));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "plum".getBytes(UTF_8))).get();
        return producer;
    }

    @Test
    void transactionsAreListedDescribedAndEnded() throws Exception {
        try (Producer<byte[], byte[]> producer = open("shop", "orders")) {
            assertThat(transactions("list")).contains("shop").contains("Ongoing");
            assertThat(transactions("describe", "--transactional-id", "shop"))
                    .contains("Ongoing")
                    .contains("orders-0");
            String producers = transactions("describe-producers", "--topic", "orders", "--partition", "0");
            assertThat(lastRow(producers)).as(producers).endsWith("0");
            assertThat(transactions("find-hanging", "--broker-id", "1", "--max-transaction-timeout", "0"))
                    .as("the coordinator knows the transaction")
                    .doesNotContain("orders");
            transactions("forceTerminateTransaction", "--transactionalId", "shop");
            await("the transaction was aborted")
                    .untilAsserted(() -> assertThat(transactions("list")).contains("CompleteAbort"));
        }
    }

    @Test
    void anOpenTransactionIsAbortedInItsPartition() throws Exception {
        try (Producer<byte[], byte[]> producer = open("hanging", "stuck")) {
            transactions("abort", "--topic", "stuck", "--partition", "0", "--start-offset", "0");
            String producers = transactions("describe-producers", "--topic", "stuck", "--partition", "0");
            assertThat(lastRow(producers)).as(producers).endsWith("None");
        }
    }

    @Test
    void theLogsOfTransactionsAreReadable() throws Exception {
        try (Producer<byte[], byte[]> producer = open("dumped", "dumps")) {
            producer.abortTransaction();
        }
        try (TwoPhaseClient prepared = new TwoPhaseClient(broker, "prepared")) {
            prepared.initialize();
            prepared.send(new TopicPartition("dumps", 0), "plum");
            prepared.keep();
        }
        // A broker writes the index of aborted transactions at checkpoints and when it stops.
        broker.terminate();
        broker.awaitEnd();
        broker.start();
        assertThat(dump("__transaction_state-0", ".log", "--transaction-log-decoder"))
                .contains("\"transactionalId\":\"dumped\"")
                .contains("\"transactionStatus\":\"PrepareAbort\"")
                .contains("\"transactionalId\":\"prepared\"")
                .contains("\"nextProducerEpoch\":1");
        assertThat(dump("dumps-0", ".log", "--deep-iteration")).contains("endTxnMarker: ABORT");
        assertThat(dump("dumps-0", ".txnindex")).contains("firstOffset");
    }

    private static String dump(String partition, String suffix, String... options) throws Exception {
        new FlushLogView(broker, 1).awaitEmptyCache();
        Path file;
        try (Stream<Path> files = Files.walk(broker.dataDir())) {
            file = files.filter(path -> path.toString().contains(partition)
                            && path.toString().endsWith(suffix))
                    .findFirst()
                    .orElseThrow();
        }
        List<String> arguments = new ArrayList<>(List.of("--files", file.toString()));
        arguments.addAll(List.of(options));
        return KafkaTools.run(broker.folder(), "", DUMP, arguments.toArray(String[]::new));
    }
}
