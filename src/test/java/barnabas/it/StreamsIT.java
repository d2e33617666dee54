package barnabas.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Kafka Streams counts words with at-least-once processing. */
@Tag("cluster")
@Tag("side-by-side")
class StreamsIT {
    @RegisterExtension
    private static final BrokerProcess broker = BrokerProcess.create();

    private final Clients clients = Clients.of(broker);
    private final WordCount words = new WordCount(clients);

    private static KafkaStreams count(Path state) {
        return WordCount.start(broker.bootstrap(), state, StreamsConfig.AT_LEAST_ONCE);
    }

    private void awaitAllCounted() {
        await("all words are counted")
                .atMost(Duration.ofSeconds(40))
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(words.counted()).isEqualTo(words.written()));
    }

    @Test
    void theCountsAreCorrectAfterRestartsOfTheApplicationAndTheBroker(@TempDir Path kept, @TempDir Path fresh)
            throws Exception {
        clients.createTopic(WordCount.LINES, WordCount.PARTITIONS, Map.of());
        clients.createTopic(WordCount.COUNTS, WordCount.PARTITIONS, Map.of());
        words.write(2000);
        try (KafkaStreams first = count(kept)) {
            awaitAllCounted();
            assertThat(first.state()).isEqualTo(KafkaStreams.State.RUNNING);
            words.write(2000);
        }
        try (KafkaStreams second = count(kept)) {
            awaitAllCounted();
            broker.kill();
            broker.start();
            words.write(1000);
            awaitAllCounted();
            assertThat(second.state()).isEqualTo(KafkaStreams.State.RUNNING);
        }
        words.write(1000);
        try (KafkaStreams third = count(fresh)) {
            awaitAllCounted();
            assertThat(third.state())
                    .as("its state store was restored from the changelog")
                    .isEqualTo(KafkaStreams.State.RUNNING);
        }
    }
}
