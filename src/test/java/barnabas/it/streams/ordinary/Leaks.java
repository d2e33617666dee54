package barnabas.it.streams.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.stream.javadsl.Source;
import barnabas.client.Producer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serializer;

/** These cases count the sockets of the whole process, so nothing else may run meanwhile. */
final class Leaks extends Programs {
    Leaks(Setup setup) {
        super(setup);
    }

    @Case
    void noSocketStaysAfterASerializerHasThrownAtTheFirstRecord() throws Exception {
        Serializer<String> failing = (topic, value) -> {
            throw new SerializationException("no bytes");
        };
        assertThatNoSocketStays(() -> assertThat(failureOf(
                        Source.single(output.record(0)).runWith(Producer.plainSink(producer(failing)), system())))
                .hasStackTraceContaining("no bytes"));
    }

    @Case(notOnAlpakka = "it does not close a KafkaProducer that is created after its stream has ended")
    void noSocketStaysAfterAnEmptyStream() throws Exception {
        assertThatNoSocketStays(() -> assertThat(Source.<ProducerRecord<String, String>>empty()
                        .runWith(Producer.plainSink(producer()), system()))
                .succeedsWithin(Duration.ofMinutes(1)));
    }

    private void assertThatNoSocketStays(Runnable stream) throws Exception {
        output.create(1);

        Set<String> before = sockets();
        for (int run = 0; run < 10; run++) {
            stream.run();
        }
        // A connection that was being opened when its stream ended shows up a moment later.
        await().during(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(sockets()).isSubsetOf(before));
    }

    /** Includes sockets that were never connected, which the system's table of connections lacks. */
    private static Set<String> sockets() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
            return files.map(Leaks::target)
                    .filter(target -> target.startsWith("socket:"))
                    .collect(Collectors.toSet());
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }
}
