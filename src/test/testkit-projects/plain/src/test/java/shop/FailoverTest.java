package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import barnabas.testkit.BarnabasCluster;
import barnabas.testkit.BarnabasExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

class FailoverTest {
    @RegisterExtension BarnabasExtension barnabas = BarnabasExtension.withBrokers(3);

    @Test @Timeout(60) void noOrderIsLostWhenTheLeaderDies() throws Exception {
        BarnabasCluster cluster = barnabas.cluster();
        cluster.createTopic("orders", 1);
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers(),
                "group.id", "billing", "auto.offset.reset", "earliest");
        List<String> billed = new ArrayList<>();
        try (var shop = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var billing = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            shop.send(new ProducerRecord<>("orders", "bread")).get();
            cluster.leader("orders", 0).kill();
            shop.send(new ProducerRecord<>("orders", "milk")).get();

            billing.subscribe(List.of("orders"));
            while (billed.size() < 2) {
                billing.poll(Duration.ofSeconds(1)).forEach(order -> billed.add(order.value()));
            }
        }
        assertEquals(List.of("bread", "milk"), billed);
    }
}
