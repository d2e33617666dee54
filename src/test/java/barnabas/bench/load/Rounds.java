package barnabas.bench.load;

import barnabas.it.Clients;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Kafka's producer with its default settings. In a <i>round</i>, it sends one record to each of its partitions, and waits
 * for all of them.
 */
public final class Rounds implements AutoCloseable {
    private static final int RECORD_BYTES = 100;

    /** The producer takes 16 KiB for each partition's batch, so its default is too small for a round. */
    private static final long BUFFER_BYTES = 128 << 20;

    private final Producer<byte[], byte[]> producer;
    private final List<TopicPartition> partitions;
    private int sent;

    public Rounds(Clients clients, List<TopicPartition> partitions) {
        Map<String, Object> settings = new HashMap<>(clients.access());
        settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, clients.bootstrap());
        settings.put(ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES);
        this.producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        this.partitions = List.copyOf(partitions);
    }

    /** Sends a round, and returns its milliseconds. Throws if a record gets an error. */
    public double send() throws Exception {
        long begun = System.nanoTime();
        List<Future<RecordMetadata>> acks = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            acks.add(producer.send(
                    new ProducerRecord<>(partition.topic(), partition.partition(), null, new byte[RECORD_BYTES])));
        }
        for (Future<RecordMetadata> ack : acks) {
            ack.get();
        }
        sent++;
        return (System.nanoTime() - begun) / 1e6;
    }

    /** Sends one round after the other while the condition holds, and returns the milliseconds of the longest. */
    public double longestWhile(BooleanSupplier goesOn) throws Exception {
        double longest = 0;
        do {
            longest = Math.max(longest, send());
        } while (goesOn.getAsBoolean());
        return longest;
    }

    /** The number of rounds that were acknowledged. */
    public int sent() {
        return sent;
    }

    @Override
    public void close() {
        producer.close();
    }
}
