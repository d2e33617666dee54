package barnabas.it.clients;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The program of a {@link ContractClient} with Apache Kafka's own library. */
public final class JavaClientProgram {
    private static final long PAUSE_MS = 20;

    private record Sender(String name, Producer<String, String> producer, ExecutorService thread) {}

    private final String topic;
    private final long recordAgeMs;
    private final Map<String, Object> settings = new HashMap<>();

    private JavaClientProgram(String[] arguments) {
        settings.put("bootstrap.servers", arguments[0]);
        topic = arguments[1];
        recordAgeMs = Long.parseLong(arguments[2]);
        if (!arguments[3].equals("0")) {
            settings.put("metadata.max.age.ms", arguments[3]);
        }
    }

    public static void main(String[] arguments) throws Exception {
        new JavaClientProgram(arguments).run();
        System.exit(0);
    }

    private void run() throws Exception {
        new Thread(this::consume, "consumer").start();
        List<Sender> senders = new ArrayList<>();
        for (String name : ContractClient.PRODUCERS) {
            var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
            senders.add(new Sender(name, producer, Executors.newSingleThreadExecutor()));
        }
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] range = line.split(" ", -1);
            for (Sender sender : senders) {
                sender.thread().execute(() -> send(sender, Integer.parseInt(range[0]), Integer.parseInt(range[1])));
            }
        }
    }

    private void send(Sender sender, int from, int to) {
        try {
            for (int pair = from; pair < to; pair += 2) {
                send(sender, pair);
                send(sender, pair + 1);
                if (sender.name().endsWith("awaited")) {
                    sender.producer().flush();
                }
                Thread.sleep(PAUSE_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(Sender sender, int number) {
        String key = sender.name().startsWith("keys") ? topic + " " + number : null;
        String value = sender.name() + ":" + number;
        sender.producer()
                .send(
                        new ProducerRecord<>(topic, null, System.currentTimeMillis() - recordAgeMs, key, value),
                        (written, error) ->
                                System.out.println(error == null ? "acked " + value : "failed " + value + " " + error));
    }

    private void consume() {
        Map<String, Object> ofGroup = new HashMap<>(settings);
        ofGroup.put("group.id", topic);
        ofGroup.put("auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(ofGroup, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (true) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> System.out.println("read " + record.value()));
            }
        }
    }
}
