package barnabas.bench.flush;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.bench.figures.Spread;
import barnabas.bench.load.SendersOutput;
import barnabas.it.disk.LoopDisk;
import barnabas.it.upgrade.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The flush log writes small appends twice (B2, B3). This costs most on a disk that is limited in MB/s, as in a cloud.
 * Release 0.1.0 has no flush log. Each broker keeps its topic for all turns, because a deletion would spare it the late
 * flush (B7).
 */
@Tag("bench")
class LimitedDiskIT {
    private static final long BYTES_PER_SECOND = 125_000_000;
    private static final int WRITES_PER_SECOND = 3000;
    private static final int DISK_MIB = 16 * 1024;
    private static final int PAIRS = Integer.getInteger("limited.pairs", 5);
    private static final int SECONDS = Integer.getInteger("limited.seconds", 4);

    @ParameterizedTest(name = "partitions={0}")
    @ValueSource(ints = {1, 6})
    void aLimitedDiskKeepsNineTenthsOfTheThroughputWithoutAFlushLog(int partitions, @TempDir Path folder)
            throws Exception {
        Path release = Version.release("0.1.0").distribution();
        try (LoopDisk disk = LoopDisk.mount(folder, DISK_MIB);
                DiskLimit limit = DiskLimit.of(disk, BYTES_PER_SECOND, WRITES_PER_SECOND);
                LoadedBroker current = LoadedBroker.withPartitions(partitions);
                LoadedBroker released = LoadedBroker.withPartitions(partitions)) {
            current.process().with("data-dir = \"" + folder.resolve("current") + "\"");
            released.process()
                    .with("data-dir = \"" + folder.resolve("released") + "\"")
                    .from(release);
            for (LoadedBroker broker : List.of(current, released)) {
                broker.start();
                limit.add(broker.process().pid());
                broker.load(SECONDS, SECONDS);
            }
            List<Double> ratios = new ArrayList<>();
            for (int pair = 0; pair < PAIRS; pair++) {
                if (pair % 2 == 0) {
                    ratios.add(turn("this build", current, disk) / turn("0.1.0", released, disk));
                } else {
                    ratios.add(1 / turn("0.1.0", released, disk) * turn("this build", current, disk));
                }
            }
            System.out.printf(
                    Locale.ROOT,
                    "limited disk, partitions=%d: median ratio %.2f of %s%n",
                    partitions,
                    Spread.median(ratios),
                    ratios);
            assertThat(Spread.median(ratios)).as("the median of %s", ratios).isGreaterThanOrEqualTo(0.9);
        }
    }

    /** Returns records per second. */
    private static double turn(String name, LoadedBroker broker, LoopDisk disk) throws Exception {
        LoopDisk.Writes before = disk.writes();
        long begun = System.nanoTime();
        SendersOutput output = broker.load(1, SECONDS);
        double seconds = (System.nanoTime() - begun) / 1e9;
        LoopDisk.Writes writes = disk.writes().since(before);
        System.out.printf(
                Locale.ROOT,
                "%s: %.1f MB/s; the disk wrote %.1f MB/s in %.0f writes/s%n",
                name,
                output.perSecond() * LoadedBroker.RECORD_BYTES / 1e6,
                writes.bytes() / 1e6 / seconds,
                writes.requests() / seconds);
        return output.perSecond();
    }
}
