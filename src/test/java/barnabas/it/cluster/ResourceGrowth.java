package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.bench.machine.ProcessUse;
import barnabas.it.ProcessMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds leaks in samples of what processes hold. Pools grow and shrink with the faults, but a leak raises all samples. */
final class ResourceGrowth {
    private static final double RATIO_MAX = 1.05;
    private static final int SAMPLES_MIN = 4;

    private final Map<String, List<Long>> samples = new TreeMap<>();

    /** Adds the sums over these brokers, because replicas move between them. Stops each for a garbage collection. */
    void sample(List<? extends Node> brokers) throws IOException, InterruptedException {
        long heap = 0;
        long threads = 0;
        long files = 0;
        for (Node broker : brokers) {
            heap += ProcessMemory.of(broker.pid()).heap();
            threads += ProcessUse.of(broker.pid()).threads();
            try (Stream<Path> open = Files.list(Path.of("/proc/" + broker.pid() + "/fd"))) {
                files += open.count();
            }
        }
        add("heap in KiB", heap >> 10);
        add("threads", threads);
        add("open files", files);
    }

    void add(String resource, long amount) {
        samples.computeIfAbsent(resource, none -> new ArrayList<>()).add(amount);
    }

    /** What stays in the last quarter above its peak of the second. In the first, classes load and caches fill. */
    List<String> growing() {
        List<String> growing = new ArrayList<>();
        samples.forEach((resource, amounts) -> {
            assertThat(amounts).as("samples of " + resource).hasSizeGreaterThanOrEqualTo(SAMPLES_MIN);
            long early = Collections.max(quarter(amounts, 1));
            long late = Collections.min(quarter(amounts, 3));
            if (late > early * RATIO_MAX) {
                growing.add(resource + " from " + early + " to " + late);
            }
        });
        return growing;
    }

    private static List<Long> quarter(List<Long> amounts, int index) {
        return amounts.subList(amounts.size() * index / 4, amounts.size() * (index + 1) / 4);
    }

    @Override
    public String toString() {
        return samples.toString();
    }
}
