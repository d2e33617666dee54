package barnabas.bench.flush;

import static barnabas.bench.flush.LoadedBroker.RECORD_BYTES;
import static barnabas.bench.flush.LoadedBroker.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** B6, B7: the longest replay is that of two full files. */
@Tag("bench")
class ReplayTimeIT {
    private static final int PARTITIONS = 1000;
    private static final int HEADER_BYTES = 4096;

    /** More than a record for each partition can take, with a frame of its own for each. */
    private static final long ROUND_BYTES_MAX = 5 << 20;

    @Test
    void twoFullFilesOfAThousandPartitionsAreReplayedInThreeSeconds() throws Exception {
        try (LoadedBroker broker = LoadedBroker.withPartitions(PARTITIONS)) {
            broker.start();
            BrokerProcess process = broker.process();
            Path first = process.dataDir().resolve("flush-0.log");
            Path second = process.dataDir().resolve("flush-1.log");
            byte[] header;
            try (Producer<byte[], byte[]> producer = Clients.of(process).producer(Map.of())) {
                await("the first file has frames").until(() -> sendRound(producer, first) > HEADER_BYTES);
                header = header(first);
                long secondBytes = 0;
                while (secondBytes <= HEADER_BYTES || secondBytes + ROUND_BYTES_MAX < Files.size(first)) {
                    secondBytes = sendRound(producer, second);
                }
            }
            process.kill();
            // Emptying changes only the header. So this is a crash before the late flush of the first file has ended.
            Files.write(first, header, StandardOpenOption.WRITE);
            long filesBytes = Files.size(first) + Files.size(second);

            process.start();

            JsonNode event = await("the event of the replay")
                    .ignoreExceptions()
                    .until(
                            () -> new ObjectMapper().readTree(process.get("/api/events?kind=flush-log-replayed")),
                            events -> events.findValue("tookMs") != null);
            System.out.println("replay of files with " + filesBytes + " bytes: " + event);
            assertThat(event.findValue("bytes").asLong())
                    .as("both files were replayed")
                    .isGreaterThan(filesBytes * 3 / 4);
            assertThat(event.findValue("restoredBytes").asLong())
                    .as("bytes that the write cache had")
                    .isPositive();
            assertThat(event.findValue("tookMs").asLong()).isLessThanOrEqualTo(3000);
        }
    }

    /** Sends a record to each partition, and returns the size of the file after that. */
    private static long sendRound(Producer<byte[], byte[]> producer, Path file) throws IOException {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>(TOPIC, partition, null, new byte[RECORD_BYTES]));
        }
        producer.flush();
        return Files.size(file);
    }

    private static byte[] header(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            return bytes.readNBytes(HEADER_BYTES);
        }
    }
}
