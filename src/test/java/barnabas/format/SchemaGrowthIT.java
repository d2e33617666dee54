package barnabas.format;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.schema.Schema;
import barnabas.schema.SchemaRefusal;
import java.lang.management.ManagementFactory;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Measures what ten times the size of a schema costs, for {@code docs/internals/benchmarks.md}. */
@Tag("bench")
class SchemaGrowthIT {
    private static final int TURNS = 9;

    @ParameterizedTest
    @EnumSource
    void tenTimesTheSizeCostsAboutTenTimesAsMuch(LargeSchemas shape) {
        double ratio = DoubleStream.generate(() -> nanos(shape, shape.largest()) / nanos(shape, shape.largest() / 10))
                .limit(TURNS)
                .sorted()
                .toArray()[TURNS / 2];

        System.out.printf("RESULT %s=%.1f times the processor time%n", shape, ratio);
        assertThat(ratio).isLessThan(20);
    }

    /** Registers two versions, and writes and reads a record. */
    private static double nanos(LargeSchemas shape, int parts) {
        Schema first = Schemas.of(shape.type(), shape.schema(parts - 1));
        Schema second = Schemas.of(shape.type(), shape.schema(parts));
        String record = shape.record(parts - 1);
        long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Schema stored = Schemas.analyse(Schemas.alone(first)).schema();
        try {
            Schemas.analyse(Schemas.alone(second), Schemas.alone(stored));
        } catch (SchemaRefusal beyondLimit) {
            assertThat(beyondLimit).hasMessageContaining("steps");
        }
        Schemas schemas = new Schemas();
        assertThat(schemas.decode(schemas.encode(schemas.add(stored), record)).failure())
                .isNull();
        return (double) (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began);
    }
}
