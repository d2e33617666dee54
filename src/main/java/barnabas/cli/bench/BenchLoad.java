package barnabas.cli.bench;

import akka.NotUsed;
import akka.stream.javadsl.Source;
import barnabas.cli.common.Lines;
import barnabas.cli.common.Streams;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;

/**
 * The records that a benchmark sends. They all have the same size, and are sent at a fixed rate or as fast as possible.
 */
final class BenchLoad {
    private static final long RATE_MAX = 10_000_000;
    private static final int SENT_AHEAD_MAX = 16;
    private static final int DISTINCT_VALUES_MAX = 64;

    @Option(
            names = "--size",
            paramLabel = "BYTES",
            defaultValue = "1024",
            description = "Size of each record's value, which is random. Default: 1024")
    private int size;

    /** @throws CommandFailure (usage) if an option is out of range */
    void check(int sizeMin, long rate) {
        BenchOptions.requireWithin("--size", size, sizeMin, Lines.LONGEST_BYTES);
        BenchOptions.requireWithin("--rate", rate, 0, RATE_MAX);
    }

    int size() {
        return size;
    }

    /** A few random values, to be used in turn. No codec can compress them. */
    byte[][] values() {
        int count = (int) Math.max(1, Math.min(DISTINCT_VALUES_MAX, (1L << 20) / Math.max(1, size)));
        byte[][] values = new byte[count][size];
        var random = new Random(1);
        for (byte[] value : values) {
            random.nextBytes(value);
        }
        return values;
    }

    /** A copy of {@code value} that begins with two numbers. */
    static byte[] marked(byte[] value, long first, long second) {
        byte[] marked = Arrays.copyOf(value, value.length);
        ByteBuffer.wrap(marked).putLong(first).putLong(second);
        return marked;
    }

    /**
     * Emits the records to send, each as soon as it is due.
     *
     * @param most the number of records
     * @param endNanos records due at or after this time are not sent
     */
    static Source<Planned, NotUsed> source(Pace pace, long most, long endNanos) {
        Source<Planned, NotUsed> all = Source.fromIterator(() -> new Plan(pace, most, endNanos));
        return pace.isUnlimited() ? all : all.async(Streams.BLOCKING_DISPATCHER, SENT_AHEAD_MAX);
    }

    /**
     * A record to send.
     *
     * @param intendedNanos when the record is due; its latency counts from then, so that delays are included
     */
    record Planned(long number, long intendedNanos) {
        /** The first record, which is not measured. */
        static final Planned FIRST = new Planned(0, Long.MIN_VALUE);
    }

    /** Waits until each record is due. */
    private static final class Plan implements Iterator<Planned> {
        private final Pace pace;
        private final long most;
        private final long endNanos;
        private long number;

        Plan(Pace pace, long most, long endNanos) {
            this.pace = pace;
            this.most = most;
            this.endNanos = endNanos;
        }

        @Override
        public boolean hasNext() {
            return number < most && pace.intendedNanos(number, System.nanoTime()) - endNanos < 0;
        }

        @Override
        public Planned next() {
            if (number >= most) {
                throw new NoSuchElementException();
            }
            long intended = pace.intendedNanos(number, System.nanoTime());
            for (long left = intended - System.nanoTime(); left > 0; left = intended - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            return new Planned(number++, intended);
        }
    }
}
