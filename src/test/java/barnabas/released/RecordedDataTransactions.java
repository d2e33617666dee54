package barnabas.released;

import static barnabas.released.RecordedDataTopics.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.TwoPhaseClient;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Committed, aborted and prepared transactions. Each run on the same data directory adds some of each kind. */
final class RecordedDataTransactions {
    /** What consumers see of this topic depends on the results of its transactions. */
    static final String TOPIC = "transactional";

    /** A prepared transaction stays open until it is committed, however old it is. Each run writes to one partition. */
    private static final String PREPARED = "prepared";

    /** The brokers that write and open the data need this. */
    static final String SETTING = "transactions.two-phase-commit = true";

    private final BrokerProcess broker;
    private final Clients clients;

    RecordedDataTransactions(BrokerProcess broker) {
        this.broker = broker;
        this.clients = Clients.of(broker);
    }

    void create(Admin admin) throws Exception {
        get(admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1), new NewTopic(PREPARED, 2, (short) 1)))
                .all());
    }

    void write(int run) {
        String id = "copier-" + run;
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of("transactional.id", id));
                Consumer<byte[], byte[]> group = clients.consumer(Map.of("group.id", "copiers"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "committed " + run);
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition("codecs", 0), new OffsetAndMetadata(10 + run)), group.groupMetadata());
            producer.commitTransaction();
            producer.beginTransaction();
            send(producer, "aborted " + run);
            producer.flush();
            producer.abortTransaction();
        }
        try (TwoPhaseClient client = new TwoPhaseClient(broker, PREPARED + "-" + run)) {
            client.initialize();
            assertThat(client.send(new TopicPartition(PREPARED, run), "prepared " + run))
                    .isEqualTo(Errors.NONE);
        }
    }

    private static void send(Producer<byte[], byte[]> producer, String value) {
        producer.send(new ProducerRecord<>(TOPIC, value.getBytes(UTF_8)));
    }

    /** Commits the prepared transactions of a recorded broker, and checks that their records become visible. */
    static void commitPrepared(BrokerProcess broker, RecordedData recorded) {
        List<String> ids = recorded.lines()
                .filter(line -> line.startsWith("transaction " + PREPARED))
                .map(line -> line.split(" ")[1])
                .toList();
        for (String id : ids) {
            try (TwoPhaseClient client = new TwoPhaseClient(broker, id)) {
                assertThat(client.keep().ongoingTxnProducerId()).as(id).isNotNegative();
                assertThat(client.commit()).as(id).isEqualTo(Errors.NONE);
            }
        }
        if (!ids.isEmpty()) {
            Clients clients = Clients.of(broker);
            clients.awaitMarkers(PREPARED);
            assertThat(clients.readValues(PREPARED, "read_committed"))
                    .containsAll(ids.stream().map(id -> id.replace('-', ' ')).toList());
        }
    }
}
