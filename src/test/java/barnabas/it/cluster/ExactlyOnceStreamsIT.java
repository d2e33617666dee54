package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.WordCount;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kafka Streams with {@code exactly_once_v2} counts each word once, while brokers and the application itself are killed. */
@Tag("system")
@Timeout(900)
class ExactlyOnceStreamsIT {
    private static final int KILLS = 10;

    private static Process start(Cluster cluster, Path state) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WordCount.class.getName(),
                        cluster.bootstrap(),
                        state.toString(),
                        StreamsConfig.EXACTLY_ONCE_V2)
                .redirectErrorStream(true)
                .redirectOutput(new File(state.toFile(), "application.log"))
                .start();
    }

    @Test
    void theCountsAreCorrectAfterTenKills(@TempDir Path state) throws Exception {
        try (Cluster cluster = Cluster.barnabas("groups.offsets-partitions = 4", "transactions.partitions = 4")
                .start()) {
            cluster.createTopic(WordCount.LINES, WordCount.PARTITIONS, Map.of());
            cluster.createTopic(WordCount.COUNTS, WordCount.PARTITIONS, Map.of());
            WordCount words = new WordCount(cluster.clients());
            Process application = start(cluster, state);
            try {
                for (int kill = 0; kill < KILLS; kill++) {
                    words.write(500);
                    Thread.sleep(1500); // in the middle of its transactions
                    if (kill % 2 == 0) {
                        Node node = cluster.node(1 + kill / 2 % 3);
                        node.kill();
                        words.write(200);
                        node.start();
                    } else {
                        application.destroyForcibly().waitFor();
                        application = start(cluster, state);
                    }
                }
                words.write(500);
                await("all words are counted, each once")
                        .atMost(Duration.ofMinutes(3))
                        .pollInterval(Duration.ofSeconds(1))
                        .untilAsserted(() -> assertThat(words.counted()).isEqualTo(words.written()));
            } finally {
                application.destroyForcibly();
            }
        }
    }
}
