package barnabas.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.disk.FlushLogView;
import barnabas.it.disk.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule B6: a partition stays offline until its replay succeeds. The broker's {@code data-dir} is not its real path. */
@Tag("cluster")
@Tag("side-by-side")
class FailedReplayIT {
    private static final String TOPIC = "orders";

    private final List<String> acknowledged = new ArrayList<>();

    @Test
    void aReplayThatFailsAtFirstLosesNoRecord() throws Exception {
        try (BrokerProcess broker = BrokerProcess.create();
                Machine machine = new Machine(broker)) {
            Clients clients = Clients.of(broker.start());
            FlushLogView flushLog = new FlushLogView(broker, 1);
            clients.createTopic(TOPIC, 1, 1, Map.of());
            write(clients, 7);

            machine.cutPower();
            machine.fail(
                    Machine.Call.WRITE,
                    Machine.Errno.EIO,
                    broker.partitionFolder(TOPIC, 0).toString());
            broker.start();
            broker.awaitLog("Input/output error");
            machine.repair();

            assertThat(read(clients)).isEqualTo(acknowledged);
            flushLog.awaitEvent("flush-log-failed");

            write(clients, 2);
            broker.terminate();
            assertThat(broker.awaitEnd().exitCode()).isZero();
            broker.start();

            assertThat(read(clients)).isEqualTo(acknowledged);
        }
    }

    private void write(Clients clients, int count) throws Exception {
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of())) {
            for (int i = 0; i < count; i++) {
                String value = "order " + acknowledged.size();
                producer.send(new ProducerRecord<>(TOPIC, value.getBytes(UTF_8)))
                        .get();
                acknowledged.add(value);
            }
        }
    }

    private static List<String> read(Clients clients) {
        return clients.readAll(TOPIC).get(0).stream()
                .map(record -> new String(record.value(), UTF_8))
                .toList();
    }
}
