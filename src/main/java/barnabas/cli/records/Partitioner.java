package barnabas.cli.records;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * How lines without a key are distributed. The partition of a line with a key always follows from Kafka's murmur2 hash
 * of the key.
 */
enum Partitioner {
    /** One partition until a batch is full, then another. This makes the fewest and largest requests (KIP-794). */
    STICKY,
    /** A random partition for each line. */
    RANDOM,
    /** Each partition in turn, from partition 0. */
    ROUND_ROBIN;

    /**
     * The partition of a line without a key.
     *
     * @param line the number of the line, from 0
     * @return null if the producer chooses the partition
     */
    @Nullable Integer partition(long line, int partitions, RandomGenerator random) {
        return switch (this) {
            case STICKY -> null;
            case RANDOM -> random.nextInt(partitions);
            case ROUND_ROBIN -> (int) (line % partitions);
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }
}
