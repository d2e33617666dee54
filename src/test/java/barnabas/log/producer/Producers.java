package barnabas.log.producer;

import java.time.Duration;

/** Limits of idempotent producers for tests. */
public final class Producers {
    private static final long MIB = 1 << 20;

    private Producers() {}

    public static ProducerLimits limits(int perLogMax, Duration age) {
        return new ProducerLimits(perLogMax, age, new ProducerMemory(MIB));
    }

    public static ProducerStates remembered(int max, Duration age) {
        return limits(max, age).createStates("log");
    }
}
