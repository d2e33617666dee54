package barnabas.bench.flush;

import static barnabas.bench.flush.LoadedBroker.RECORD_BYTES;
import static barnabas.bench.flush.LoadedBroker.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.bench.load.Child;
import barnabas.it.Clients;
import barnabas.it.disk.LoopDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** B3: large appends do not pass through the flush log. The disk's bytes include the file system's own. */
@Tag("bench")
class LargeBatchesIT {
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 500_000;
    private static final int DISK_MIB = 4 * 1024;

    /** The producer waits so long that it sends only full batches. */
    private static final Map<String, Object> FULL_BATCHES = Map.of("batch.size", 512 * 1024, "linger.ms", 10_000);

    @Test
    void batchesOf512KibAreWrittenOnce(@TempDir Path folder) throws Exception {
        try (LoopDisk disk = LoopDisk.mount(folder, DISK_MIB);
                LoadedBroker broker = LoadedBroker.withPartitions(PARTITIONS)) {
            broker.process().with("data-dir = \"" + folder.resolve("data") + "\"");
            broker.start();
            LoopDisk.Writes before = allWrites(disk);
            AtomicInteger acked = new AtomicInteger();
            try (Producer<byte[], byte[]> producer =
                    Clients.of(broker.process()).producer(FULL_BATCHES)) {
                byte[] value = new byte[RECORD_BYTES];
                for (int i = 0; i < RECORDS; i++) {
                    producer.send(
                            new ProducerRecord<>(TOPIC, i % PARTITIONS, null, value),
                            (metadata, failure) -> acked.addAndGet(failure == null ? 1 : 0));
                }
            }
            assertThat(acked).hasValue(RECORDS);
            double perByte = (double) allWrites(disk).since(before).bytes() / RECORDS / RECORD_BYTES;
            System.out.printf(Locale.ROOT, "batches of 512 KiB: the disk wrote %.3f bytes for each byte%n", perByte);
            assertThat(perByte).isBetween(1.0, 1.1);
        }
    }

    /** Includes what is still in the page cache. */
    private static LoopDisk.Writes allWrites(LoopDisk disk) throws Exception {
        Child.run(
                Duration.ofMinutes(1),
                List.of("sync", "--file-system", disk.folder().toString()));
        return disk.writes();
    }
}
