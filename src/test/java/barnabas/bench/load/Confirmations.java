package barnabas.bench.load;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.function.IntConsumer;

/**
 * What a share group has done with the records of {@link Jobs}. It checks that none is skipped, and that none is
 * confirmed twice. Thread-safe.
 */
public final class Confirmations {
    private final int partitions;
    private final IntConsumer onConfirmed;

    /** By partition and offset. Elections take offsets, so a number cannot be computed from them. */
    private final int[][] numbers;

    private final int[] highestDelivered;
    private final BitSet confirmed = new BitSet();

    /** An acknowledgement that has failed may still have been applied, so its record need not come again. */
    private final BitSet answered = new BitSet();

    private long count;
    private long failed;
    private long lastNanos;
    private long longestGapNanos;
    private String fault = "";

    /**
     * Before the first delivery.
     *
     * @param onConfirmed gets the number of each confirmed record, on one thread at a time
     */
    public Confirmations(int partitions, IntConsumer onConfirmed) {
        this.partitions = partitions;
        this.onConfirmed = onConfirmed;
        this.numbers = new int[partitions][0];
        this.highestDelivered = new int[partitions];
        Arrays.fill(highestDelivered, -1);
    }

    public Confirmations(int partitions) {
        this(partitions, number -> {});
    }

    synchronized void delivered(int partition, long offset, int number) {
        int index = Math.toIntExact(offset);
        if (index >= numbers[partition].length) {
            numbers[partition] = Arrays.copyOf(numbers[partition], 2 * index + 1);
        }
        numbers[partition][index] = number;
        highestDelivered[partition] = Math.max(highestDelivered[partition], number);
    }

    synchronized void confirmed(int partition, Collection<Long> offsets, long nowNanos) {
        for (long offset : offsets) {
            int number = numbers[partition][(int) offset];
            if (confirmed.get(number)) {
                found("partition=" + partition + " offset=" + offset + " was confirmed twice");
            }
            confirmed.set(number);
            answered.set(number);
            onConfirmed.accept(number);
        }
        if (count > 0) {
            longestGapNanos = Math.max(longestGapNanos, nowNanos - lastNanos);
        }
        lastNanos = nowNanos;
        count += offsets.size();
    }

    synchronized void failed(int partition, Collection<Long> offsets) {
        offsets.forEach(offset -> answered.set(numbers[partition][offset.intValue()]));
        failed += offsets.size();
    }

    /** Makes the turn void. The first reason is kept. */
    public synchronized void found(String what) {
        if (fault.isEmpty()) {
            fault = what;
        }
    }

    public synchronized String fault() {
        return fault;
    }

    /** The number of confirmed records. */
    public synchronized long count() {
        return count;
    }

    /** The longest time between two confirmations since the last call. */
    public synchronized long lapGapNanos() {
        long gap = longestGapNanos;
        longestGapNanos = 0;
        return gap;
    }

    /** Whether the last record of a partition has been delivered, so that some consumers are out of work. */
    public synchronized boolean hasReachedAnEnd(int records) {
        return Arrays.stream(highestDelivered).anyMatch(number -> number >= records - partitions);
    }

    /** The records that were delivered so far, and all before them in their partitions. */
    public synchronized BitSet passed() {
        BitSet passed = new BitSet();
        for (int partition = 0; partition < partitions; partition++) {
            for (int number = partition; number <= highestDelivered[partition]; number += partitions) {
                passed.set(number);
            }
        }
        return passed;
    }

    /** How many of these records have no answered acknowledgement. */
    synchronized int missing(BitSet expected) {
        BitSet missing = (BitSet) expected.clone();
        missing.andNot(answered);
        return missing.cardinality();
    }

    @Override
    public synchronized String toString() {
        return "confirmed=" + count + " failed=" + failed;
    }
}
