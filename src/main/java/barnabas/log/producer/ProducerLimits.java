package barnabas.log.producer;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * How many idempotent producers the broker remembers, and for how long.
 *
 * @param perLogMax limit for the producers of one log; beyond it, the log forgets the one that has been silent longest
 * @param age Kafka's {@code producer.id.expiration.ms}, counted from the timestamp of a producer's last batch; it can
 *     change while the broker runs
 * @param memory the memory that all logs of the broker share
 */
public record ProducerLimits(int perLogMax, Supplier<Duration> age, ProducerMemory memory) {
    /** With a fixed age. */
    public ProducerLimits(int perLogMax, Duration age, ProducerMemory memory) {
        this(perLogMax, () -> age, memory);
    }

    /** Creates the producer states of a log. They are empty, and replace the former ones of the same log. */
    public ProducerStates createStates(Object log) {
        return new ProducerStates(perLogMax, age, memory.newAccount(log));
    }

    /** Creates producer states for reading through a log. They do not count in the broker's memory. */
    public ProducerStates createUncounted() {
        return new ProducerStates(perLogMax, age, new ProducerMemory(memory.bytesMax()).newAccount(this));
    }
}
