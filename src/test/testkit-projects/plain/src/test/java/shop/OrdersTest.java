package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import barnabas.testkit.BarnabasExtension;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OrdersTest {
    @RegisterExtension static BarnabasExtension barnabas = BarnabasExtension.withBrokers(1);

    @Test void anOrderIsStored() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", barnabas.cluster().bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            assertEquals(0, producer.send(new ProducerRecord<>("orders", "bread")).get().offset());
        }
    }
}
