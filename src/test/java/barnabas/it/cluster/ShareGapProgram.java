package barnabas.it.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * {@code BOOTSTRAP TOPIC RECORDS}: a share consumer with default settings, in a group with the topic's name. After this
 * many records it prints the longest time between two of them, in milliseconds. It uses nothing but Kafka's clients.
 */
public final class ShareGapProgram {
    private ShareGapProgram() {}

    public static void main(String[] arguments) {
        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0], "group.id", arguments[1]);
        try (var consumer =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(arguments[1]));
            long longest = 0;
            long last = 0;
            for (int records = 0; records < Integer.parseInt(arguments[2]); ) {
                int polled = consumer.poll(Duration.ofMillis(100)).count();
                if (polled > 0) {
                    long now = System.nanoTime();
                    longest = records == 0 ? 0 : Math.max(longest, now - last);
                    last = now;
                    records += polled;
                }
            }
            System.out.println(TimeUnit.NANOSECONDS.toMillis(longest));
        }
    }
}
