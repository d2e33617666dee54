package shop;

import barnabas.testkit.BarnabasCluster;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/** Starts one broker with one topic, writes a record, and prints when each was done. See TestKitStartIT. */
public class FirstRecord {
    /** @param args "barnabas" or "spring" */
    public static void main(String[] args) throws Exception {
        if (args[0].equals("barnabas")) {
            try (BarnabasCluster cluster = BarnabasCluster.start(1)) {
                cluster.createTopic("orders", 1);
                write(cluster.bootstrapServers());
            }
        } else {
            EmbeddedKafkaKraftBroker kafka = new EmbeddedKafkaKraftBroker(1, 1, "orders");
            kafka.afterPropertiesSet();
            write(kafka.getBrokersAsString());
            kafka.destroy();
        }
    }

    private static void write(String bootstrap) throws Exception {
        System.out.println("ready-at=" + System.currentTimeMillis());
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "bread")).get();
            System.out.println("acknowledged-at=" + System.currentTimeMillis());
        }
    }
}
