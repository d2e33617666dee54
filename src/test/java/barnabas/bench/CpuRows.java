package barnabas.bench;

import static barnabas.bench.figures.Goal.medianRatio;

import barnabas.bench.figures.Figure;
import barnabas.bench.load.FixedRequests.Shape;
import java.util.List;

/** The brokers' processor time for a record, with their default settings. The shapes are those of Java's clients at full load. */
final class CpuRows {
    private CpuRows() {}

    /** The first row warms the brokers up for the next ones. */
    static List<Row> all() {
        return List.of(
                row("cpu-1000", 1, 1000, new Shape(500, 1, 2, 1), 12_000, 0.7, 0.5),
                row("cpu-100", 1, 100, new Shape(100, 5, 2, 1), 32_000, 0.85, 0.6),
                row("cpu-6", 1, 6, new Shape(6, 15, 5, 3), 32_000, 0.9, 0.75),
                row("cpu-replicated", 3, 100, new Shape(100, 5, 2, 1), 12_000, 0.85, 0.5));
    }

    private static Row row(
            String name, int brokers, int partitions, Shape shape, int records, double must, double aim) {
        String title = "default settings, every ack flushed against none, fixed requests of a producer and a consumer, "
                + (brokers == 1 ? "one broker, " : "three brokers, 3 replicas, ") + partitions
                + " partitions, batches of "
                + shape.records() + " KiB";
        return Row.of(
                        name,
                        title,
                        Systems.onlyOursFlushed(brokers),
                        new FixedLoad(partitions, shape, records),
                        medianRatio(Figure.CPU_PER_RECORD, must, aim))
                .untuned();
    }
}
