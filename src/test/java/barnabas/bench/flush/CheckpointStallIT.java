package barnabas.bench.flush;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A checkpoint flushes up to 128 MiB of a partition. Appends must not wait for that. */
@Tag("bench")
class CheckpointStallIT {
    private static final int PARTITIONS = 6;
    private static final int STEP_SECONDS = 2;

    /** Enough for three checkpoints of each partition. */
    private static final long BYTES = PARTITIONS * (400L << 20);

    @ParameterizedTest(name = "flush={0}")
    @ValueSource(strings = {"os", "acked"})
    void noAppendWaits50MsUnderFullLoad(String flush) throws Exception {
        try (LoadedBroker broker = LoadedBroker.withPartitions(PARTITIONS)) {
            broker.process().with("log.flush = " + flush);
            broker.start();
            long bytes = 0;
            while (bytes < BYTES) {
                bytes += broker.load(0, STEP_SECONDS).acked() * LoadedBroker.RECORD_BYTES;
                System.out.printf(
                        Locale.ROOT,
                        "flush=%s, after %d MiB: the longest append took %.1f ms%n",
                        flush,
                        bytes >> 20,
                        longestMs(broker));
            }
            assertThat(broker.process().partitionFolder(LoadedBroker.TOPIC, 0).resolve("checkpoint"))
                    .exists();
            assertThat(longestMs(broker)).isPositive().isLessThan(50);
        }
    }

    private static double longestMs(LoadedBroker broker) throws Exception {
        return broker.metric("barnabas_append_seconds_max") * 1000;
    }
}
