package barnabas.bench.load;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** One producer with its default settings, which sends records with random keys as fast as it can. */
public final class DefaultProducer extends SendersProgram {
    private final Producer<byte[], byte[]> producer;

    private DefaultProducer(SendersPlan plan, Producer<byte[], byte[]> producer) {
        super(plan);
        this.producer = producer;
    }

    public static void main(String[] args) throws Exception {
        System.out.println(new ObjectMapper().writeValueAsString(measure(SendersPlan.of(args))));
    }

    /** Sends from this process. The time counts from the moment at which the producer knows the partitions. */
    public static SendersOutput measure(SendersPlan plan) throws InterruptedException {
        try (Producer<byte[], byte[]> producer = producer(plan.bootstrap())) {
            producer.partitionsFor(plan.topic());
            return new DefaultProducer(plan, producer).measure();
        }
    }

    /** Sends one record to each partition, and waits until all are acknowledged. */
    public static void sendToEach(String bootstrap, String topic) throws InterruptedException, ExecutionException {
        try (Producer<byte[], byte[]> producer = producer(bootstrap)) {
            List<Future<RecordMetadata>> acks = producer.partitionsFor(topic).stream()
                    .map(info -> producer.send(new ProducerRecord<>(topic, info.partition(), randomKey(), new byte[1])))
                    .toList();
            for (Future<RecordMetadata> ack : acks) {
                ack.get();
            }
        }
    }

    private static Producer<byte[], byte[]> producer(String bootstrap) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new ByteArraySerializer(), new ByteArraySerializer());
    }

    static byte[] randomKey() {
        return ByteBuffer.allocate(Long.BYTES)
                .putLong(ThreadLocalRandom.current().nextLong())
                .array();
    }

    @Override
    void send(int number) {
        byte[] value = new byte[plan().recordBytes()];
        ThreadLocalRandom.current().nextBytes(value);
        Callback count = (metadata, failure) -> answered(1, failure == null ? "" : failure.toString());
        while (!isEnough()) {
            producer.send(new ProducerRecord<>(plan().topic(), randomKey(), value), count);
        }
        producer.flush();
    }
}
