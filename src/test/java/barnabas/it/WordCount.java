package barnabas.it;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.KeyValueStore;

/** An application of Kafka Streams that counts words. The broker has the changelog of its state store. */
public final class WordCount {
    public static final String LINES = "lines";
    public static final String COUNTS = "counts";
    public static final int PARTITIONS = 3;

    private static final List<String> WORDS = List.of("plum", "jam", "castle", "moat", "soup", "spoon", "bell", "lamp");

    private final Clients clients;
    private final Random random = new Random(4711);
    private final Map<String, Long> written = new TreeMap<>();

    public WordCount(Clients clients) {
        this.clients = clients;
    }

    /**
     * Runs the application until its process ends.
     *
     * @param arguments addresses of brokers, folder for the state, processing guarantee
     */
    public static void main(String[] arguments) {
        start(arguments[0], Path.of(arguments[1]), arguments[2]);
    }

    public static KafkaStreams start(String bootstrap, Path state, String guarantee) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(LINES, Consumed.with(Serdes.String(), Serdes.String()))
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((line, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("words"))
                .toStream()
                .to(COUNTS, Produced.with(Serdes.String(), Serdes.Long()));
        Properties settings = new Properties();
        // A closed application does not leave its group, so the next one has to wait until the sessions of its threads
        // expire.
        settings.put("session.timeout.ms", 6000);
        settings.put("heartbeat.interval.ms", 1000);
        settings.putAll(Map.of(
                StreamsConfig.APPLICATION_ID_CONFIG,
                "word-count",
                StreamsConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrap,
                StreamsConfig.STATE_DIR_CONFIG,
                state.toString(),
                StreamsConfig.PROCESSING_GUARANTEE_CONFIG,
                guarantee,
                StreamsConfig.NUM_STREAM_THREADS_CONFIG,
                2,
                StreamsConfig.COMMIT_INTERVAL_MS_CONFIG,
                200,
                "reconnect.backoff.max.ms",
                200,
                "auto.offset.reset",
                "earliest"));
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.start();
        return streams;
    }

    /** Writes random lines of five words, and counts them. */
    public void write(int lines) {
        try (Producer<byte[], byte[]> producer = clients.producer(Map.of())) {
            for (int i = 0; i < lines; i++) {
                StringBuilder line = new StringBuilder();
                for (int word = 0; word < 5; word++) {
                    String next = WORDS.get(random.nextInt(WORDS.size()));
                    written.merge(next, 1L, Long::sum);
                    line.append(word == 0 ? "" : " ").append(next);
                }
                producer.send(new ProducerRecord<>(LINES, line.toString().getBytes(StandardCharsets.UTF_8)));
            }
            producer.flush();
        }
    }

    /** The same counts, for an application that has moved to other brokers. */
    public WordCount movedTo(Clients other) {
        WordCount moved = new WordCount(other);
        moved.written.putAll(written);
        return moved;
    }

    /** How often each word was written. */
    public Map<String, Long> written() {
        return written;
    }

    /** The latest count of each word. */
    public Map<String, Long> counted() {
        Map<String, Long> last = new HashMap<>();
        for (List<ConsumerRecord<byte[], byte[]>> partition : clients.readAll(
                        COUNTS, Map.of("isolation.level", "read_committed"))
                .values()) {
            partition.forEach(record -> last.put(
                    new String(record.key(), StandardCharsets.UTF_8),
                    ByteBuffer.wrap(record.value()).getLong()));
        }
        return last;
    }
}
