package barnabas.ecosystem;

import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ShareKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultShareConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ContainerProperties.ShareAckMode;
import org.springframework.kafka.support.ShareAcknowledgment;

/**
 * Handles numbered jobs with four of Spring Kafka's share listeners. Each fiftieth job is released at first, and each
 * fifth of those is then rejected. The results go to another topic.
 */
@SpringBootApplication
public class Jobs {
    private static final int FAILS_AT_FIRST = 50;
    private static final int FAILS_ALWAYS = 250;

    private final KafkaTemplate<String, String> kafka;
    private final String results;

    public Jobs(KafkaTemplate<String, String> kafka, @Value("${results}") String results) {
        this.kafka = kafka;
        this.results = results;
    }

    /** Runs until the process ends. The arguments are settings: {@code --jobs=TOPIC --results=TOPIC} and Spring's. */
    public static void main(String[] arguments) {
        SpringApplication.run(Jobs.class, arguments);
    }

    @Bean
    static ShareKafkaListenerContainerFactory<String, String> workers(
            @Value("${spring.kafka.bootstrap-servers}") String brokers) {
        var workers = new ShareKafkaListenerContainerFactory<>(new DefaultShareConsumerFactory<>(
                Map.of("bootstrap.servers", brokers), StringDeserializer::new, StringDeserializer::new));
        workers.getContainerProperties().setShareAckMode(ShareAckMode.MANUAL);
        workers.setConcurrency(4);
        return workers;
    }

    @KafkaListener(topics = "${jobs}", groupId = "${jobs}", containerFactory = "workers")
    void handle(ConsumerRecord<String, String> record, ShareAcknowledgment acknowledgment) {
        int job = Integer.parseInt(record.value());
        if (job % FAILS_AT_FIRST != 0) {
            report(job, "done");
            acknowledgment.acknowledge();
        } else if (record.deliveryCount().orElseThrow() == 1) {
            acknowledgment.release();
        } else if (job % FAILS_ALWAYS != 0) {
            report(job, "repeated");
            acknowledgment.acknowledge();
        } else {
            report(job, "dead");
            acknowledgment.reject();
        }
    }

    /** Waits for the acknowledgement: the job counts as handled only then. */
    private void report(int job, String result) {
        kafka.send(results, job + " " + result).join();
    }
}
