package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import barnabas.client.Consumer;
import barnabas.client.ConsumerSettings;
import barnabas.client.Producer;
import barnabas.client.Subscriptions;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The client with a Barnabas broker. */
class StreamsClientIT extends ClientGroupContract {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    @Override
    protected String bootstrap() {
        return broker.bootstrap();
    }

    @Test
    void aGroupWhoseOffsetWasDeletedContinuesAtTheStartUnlessItsPolicySaysOtherwise() throws Exception {
        TopicPartition partition = partition("left-behind", 0);
        clients().createTopic("left-behind", 1, Map.of());
        got(numbers("left-behind", 10).runWith(Producer.plainSink(producer()), system));
        try (Admin admin = clients().admin()) {
            admin.alterConsumerGroupOffsets("slow", Map.of(partition, new OffsetAndMetadata(2)))
                    .all()
                    .get();
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(5)))
                    .all()
                    .get();
        }
        Queue<String> jumps = new ConcurrentLinkedQueue<>();
        var byDefault = ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer())
                .withBootstrapServers(broker.bootstrap())
                .withGroupId("slow")
                .withOffsetResetListener((where, from, to) -> jumps.add(from + " to " + to));
        var toTheEnd = Subscriptions.topics("left-behind").until(Map.of(partition, 10L));

        assertThat(got(Consumer.plainSource(byDefault, toTheEnd)
                        .map(ConsumerRecord::offset)
                        .runWith(Sink.seq(), system)))
                .containsExactly(5L, 6L, 7L, 8L, 9L);
        assertThat(got(Consumer.plainSource(byDefault.withProperty("auto.offset.reset", "latest"), toTheEnd)
                        .runWith(Sink.seq(), system)))
                .isEmpty();
        assertThat(got(Consumer.plainSource(byDefault.withGroupId("new"), toTheEnd)
                        .runWith(Sink.seq(), system)))
                .isEmpty();
        assertThat(jumps).containsExactly("2 to 5", "2 to 10");
    }

    @Test
    void streamsContinueAfterAKillOfTheBrokerWithEveryRecordOnceAndInOrder() throws Exception {
        clients().createTopic("restart", 1, Map.of());
        Queue<String> read = new ConcurrentLinkedQueue<>();
        Consumer.Control reader = Consumer.plainSource(consumer(), Subscriptions.assignment(partition("restart", 0)))
                .toMat(Sink.foreach(record -> read.add(record.value())), Keep.left())
                .run(system);
        var written = numbers("restart", 4000)
                .throttle(1500, Duration.ofSeconds(1))
                .runWith(Producer.plainSink(producer()), system);
        await().until(() -> read.size() > 500);
        broker.kill();
        broker.start();
        got(written);
        await().until(() -> read.size() >= 4000);
        got(reader.shutdown());
        assertThat(read)
                .containsExactlyElementsOf(
                        IntStream.range(0, 4000).mapToObj(i -> "value " + i).toList());
    }
}
