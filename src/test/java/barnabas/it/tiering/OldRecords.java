package barnabas.it.tiering;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.cluster.Cluster;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A topic whose records are only in the store. Their keys count from 0 in each partition. */
public record OldRecords(Cluster cluster, String topic, int partitions) {
    public static final int VALUE_BYTES = 5000;

    /** Values that cannot be compressed, in batches of a default producer. */
    public OldRecords fill(int bytesPerPartition) throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        return fill(bytesPerPartition / VALUE_BYTES, Map.of(), number -> {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            return value;
        });
    }

    /** Values like the lines of a log, of which a thirtieth is left after compression. */
    public OldRecords fillCompressed(int recordsPerPartition, String codec) throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        Map<String, Object> settings = Map.of("compression.type", codec, "batch.size", 500_000, "linger.ms", 100);
        return fill(recordsPerPartition, settings, number -> {
            byte[] id = new byte[18];
            random.nextBytes(id);
            return ("request=" + Base64.getEncoder().encodeToString(id) + " status=200 path=/orders".repeat(40))
                    .getBytes(UTF_8);
        });
    }

    private OldRecords fill(int recordsPerPartition, Map<String, Object> settings, IntFunction<byte[]> values)
            throws Exception {
        cluster.createTopic(topic, partitions, Map.of());
        try (Producer<byte[], byte[]> producer = cluster.clients().producer(settings)) {
            Future<?> last = null;
            for (int number = 0; number < recordsPerPartition; number++) {
                for (int partition = 0; partition < partitions; partition++) {
                    last = producer.send(new ProducerRecord<>(
                            topic, partition, Integer.toString(number).getBytes(UTF_8), values.apply(number)));
                }
            }
            last.get();
        }
        cluster.tier(topic, Duration.ofMillis(100));
        cluster.awaitOnlyInStore(topic);
        return this;
    }

    /** A consumer with its defaults, at the beginning of all partitions. */
    public Consumer<byte[], byte[]> consumer() {
        List<TopicPartition> all = IntStream.range(0, partitions)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        Consumer<byte[], byte[]> consumer = cluster.clients().consumer(Map.of());
        consumer.assign(all);
        consumer.seekToBeginning(all);
        return consumer;
    }

    /** The bytes of a topic on the disk of the first broker. */
    public long localBytesOf(String name) {
        return IntStream.range(0, partitions)
                .mapToLong(partition -> cluster.broker(1).segments(name, partition).values().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .sum();
    }

    /** The bytes of this topic in the store. */
    public long remoteBytes() throws Exception {
        return new ObjectMapper()
                .readTree(cluster.broker(1).get("/api/topics/" + topic + "/tiering")).findValues("remoteBytes").stream()
                        .mapToLong(JsonNode::asLong)
                        .sum();
    }

    /** The keys of each partition of a copy must count up to so many, so none is missing or there twice. */
    public void assertThatCopyIsComplete(String copy, int recordsPerPartition) {
        List<String> expected = IntStream.range(0, recordsPerPartition)
                .mapToObj(Integer::toString)
                .toList();
        assertThat(cluster.clients().readAll(copy).values())
                .hasSize(partitions)
                .allSatisfy(records -> assertThat(records.stream()
                                .map(record -> new String(record.key(), UTF_8))
                                .toList())
                        .isEqualTo(expected));
    }
}
