package shop;

import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import barnabas.client.ClientException;
import barnabas.client.Consumer;
import barnabas.client.ConsumerSettings;
import barnabas.client.Producer;
import barnabas.client.ProducerMessage;
import barnabas.client.ProducerSettings;
import barnabas.client.Subscriptions;
import barnabas.client.Transactional;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes a record with each codec, copies the records in transactions, and prints the copies. The arguments are
 * properties, as {@code name=value}. The group's id is also the name of the topic.
 */
public final class Copies {
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    private Copies() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, String> properties = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            properties.put(parts[0], parts[1]);
        }
        ActorSystem system = ActorSystem.create("shop");
        try {
            System.out.println(String.join(" ", copy(properties, system)));
        } catch (ClientException refused) {
            System.out.println(refused.getMessage());
        } finally {
            system.terminate();
        }
    }

    private static List<String> copy(Map<String, String> properties, ActorSystem system) throws Exception {
        String topic = properties.remove("group.id");
        var producer = ProducerSettings.create(system, new StringSerializer(), new StringSerializer())
                .withProperties(properties);
        var consumer = ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withProperties(properties)
                .withGroupId(topic)
                .withProperty("auto.offset.reset", "earliest")
                .withProperty("isolation.level", "read_committed");
        for (String codec : CODECS) {
            await(Source.single(new ProducerRecord<>(topic, "key", codec))
                    .runWith(Producer.plainSink(producer.withProperty("compression.type", codec)), system));
        }
        await(Transactional.source(consumer, Subscriptions.topics(topic))
                .take(CODECS.size())
                .map(message -> ProducerMessage.single(
                        new ProducerRecord<>(topic + "-copies", "key", message.record().value()),
                        message.partitionOffset()))
                .runWith(Transactional.sink(producer, topic), system));
        return await(Consumer.plainSource(consumer, Subscriptions.topics(topic + "-copies"))
                .map(ConsumerRecord::value)
                .take(CODECS.size())
                .runWith(Sink.seq(), system));
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
