package barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.management.messages.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class OutputTest {
    @Test
    void linesArePrintedInOrderHoweverTheirAcknowledgementsArrive() {
        var told = new ArrayList<String>();
        var order = new InOrder(told::add);
        order.accept("b", 1);
        order.accept("c", 2);
        assertThat(told).isEmpty();
        order.accept("a", 0);
        assertThat(told).containsExactly("a", "b", "c");
    }

    @Test
    void aRecordIsCompleteAsJson() {
        var record = new ConsumerRecord<>("t", 1, 7L, (byte[]) null, new byte[] {-1, 0});
        record.headers().add("h", "é".getBytes(StandardCharsets.UTF_8));
        assertThat(new String(RecordJson.of(record), StandardCharsets.UTF_8))
                .isEqualTo("{\"topic\":\"t\",\"partition\":1,\"offset\":7,\"timestamp\":-1,\"key\":null,"
                        + "\"valueBase64\":\"/wA=\",\"headers\":[{\"key\":\"h\",\"value\":\"é\"}]}\n");
    }
}
