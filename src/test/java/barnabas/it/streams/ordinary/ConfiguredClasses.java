package barnabas.it.streams.ordinary;

import static barnabas.it.streams.ordinary.Topic.numbers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.stream.javadsl.Source;
import barnabas.client.Committer;
import barnabas.client.Consumer;
import barnabas.client.ConsumerSettings;
import barnabas.client.Producer;
import barnabas.client.ProducerSettings;
import barnabas.client.Subscriptions;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Classes that the settings name. The client creates them, uses them and closes them. */
final class ConfiguredClasses extends Programs {
    /** By client id, because only the configuration reaches the instances. */
    private static final Map<String, Queue<String>> EVENTS = new ConcurrentHashMap<>();

    private final Queue<String> events = new ConcurrentLinkedQueue<>();

    ConfiguredClasses(Setup setup) {
        super(setup);
        EVENTS.put(setup.name(), events);
    }

    @Case
    void aProducerUsesAndClosesItsPartitioner() throws Exception {
        output.create(3);
        writeTen(producer().withProperty("partitioner.class", ByValue.class.getName()));
        assertThat(output.values()).containsExactly("0", "3", "6", "9", "1", "4", "7", "2", "5", "8");
        awaitEvents("closed");
    }

    @Case
    void aProducerUsesAndClosesItsInterceptors() throws Exception {
        output.create(1);
        writeTen(producer().withProperty("interceptor.classes", AddingAHundred.class.getName()));
        assertThat(output.values()).isEqualTo(numbers(100, 110));
        awaitEvents("acknowledged 9", "closed");
    }

    @Case
    void aProducerCreatesAndClosesItsSerializers() throws Exception {
        output.create(1);
        Config config =
                withClasses(ProducerSettings.configPath(), "serializer", StringSerializer.class, PrefixingOne.class);
        writeTen(ProducerSettings.<String, String>create(config, Optional.empty(), Optional.empty())
                .withBootstrapServers(bootstrap()));
        assertThat(output.values()).isEqualTo(numbers(10, 20));
        awaitEvents("closed");
    }

    @Case
    void aConsumerUsesAndClosesItsInterceptors() throws Exception {
        readTen(consumer().withProperty("interceptor.classes", Watching.class.getName()));
        awaitEvents("consumed 9", "committed 10", "closed");
    }

    @Case
    void aConsumerCreatesAndClosesItsDeserializers() throws Exception {
        Config config = withClasses(
                ConsumerSettings.configPath(), "deserializer", StringDeserializer.class, PrefixingTwo.class);
        readTen(ConsumerSettings.<String, String>create(config, Optional.empty(), Optional.empty())
                .withBootstrapServers(bootstrap())
                .withGroupId(setup.name())
                .withProperty("auto.offset.reset", "earliest"));
        assertThat(processed).containsExactlyElementsOf(numbers(20, 30));
        awaitEvents("closed");
    }

    private Config withClasses(String section, String role, Class<?> forKeys, Class<?> forValues) {
        return ConfigFactory.parseMap(Map.of("key." + role, forKeys.getName(), "value." + role, forValues.getName()))
                .atKey("kafka-clients")
                .withFallback(system().settings().config().getConfig(section));
    }

    private void writeTen(ProducerSettings<String, String> settings) throws Exception {
        got(Source.range(0, 9)
                .map(output::record)
                .runWith(Producer.plainSink(settings.withProperty("client.id", setup.name())), system()));
    }

    private void readTen(ConsumerSettings<String, String> settings) throws Exception {
        input.create(1).write(0, 0, 10);
        got(Consumer.committableSource(settings.withClientId(setup.name()), Subscriptions.topics(input.name()))
                .take(10)
                .map(this::process)
                .runWith(Committer.sink(committer()), system()));
    }

    private void awaitEvents(String... expected) {
        await().untilAsserted(
                        () -> assertThat(events).containsSubsequence(expected).containsOnlyOnce("closed"));
    }

    /** Reports to the case whose client has configured it. */
    public abstract static class Reporting {
        Queue<String> events;

        public void configure(Map<String, ?> configs) {
            events = EVENTS.get(String.valueOf(configs.get("client.id")));
        }

        public void configure(Map<String, ?> configs, boolean isKey) {
            configure(configs);
        }

        public void close() {
            events.add("closed");
        }
    }

    public static final class ByValue extends Reporting implements Partitioner {
        @Override
        public int partition(
                String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster) {
            return Integer.parseInt((String) value) % cluster.partitionCountForTopic(topic);
        }
    }

    public static final class AddingAHundred extends Reporting implements ProducerInterceptor<String, String> {
        @Override
        public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
            return new ProducerRecord<>(record.topic(), "10" + record.value());
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception failure) {
            events.add("acknowledged " + metadata.offset());
        }
    }

    public static final class Watching extends Reporting implements ConsumerInterceptor<String, String> {
        @Override
        public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) {
            records.forEach(record -> events.add("consumed " + record.value()));
            return records;
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            offsets.values().forEach(offset -> events.add("committed " + offset.offset()));
        }
    }

    public static final class PrefixingOne extends Reporting implements Serializer<String> {
        @Override
        public byte[] serialize(String topic, String value) {
            return ("1" + value).getBytes(UTF_8);
        }
    }

    public static final class PrefixingTwo extends Reporting implements Deserializer<String> {
        @Override
        public String deserialize(String topic, byte[] bytes) {
            return "2" + new String(bytes, UTF_8);
        }
    }
}
