package barnabas.bench.load;

import java.util.stream.LongStream;

/** Checks that records are read once and in order. They were numbered from 0 on. */
final class Sequences {
    private final long[] next;
    private final boolean isInTurn;
    private long count;
    private String first = "";

    private Sequences(long[] next, boolean isInTurn) {
        this.next = next;
        this.isInTurn = isInTurn;
    }

    /** For records that were sent to the partitions in turn. */
    static Sequences inTurn(int partitions) {
        return new Sequences(LongStream.range(0, partitions).toArray(), true);
    }

    /** For records whose keys chose the partitions. Their numbers have gaps, so only the count reveals a loss. */
    static Sequences byKey(int partitions) {
        return new Sequences(new long[partitions], false);
    }

    void read(int partition, long sequence) {
        count++;
        boolean isWrong = isInTurn ? sequence != next[partition] : sequence < next[partition];
        if (isWrong && first.isEmpty()) {
            first = "partition=" + partition + " expected=" + next[partition] + " read=" + sequence;
        }
        next[partition] = sequence + (isInTurn ? next.length : 1);
    }

    /** The number of records that were read. */
    long count() {
        return count;
    }

    /** The first error; empty if all records were acknowledged, and read once and in order. */
    String fault(long sent, long acked) {
        if (!first.isEmpty()) {
            return first;
        }
        return acked == sent && count == sent ? "" : "sent=" + sent + " acked=" + acked + " read=" + count;
    }
}
