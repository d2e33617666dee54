package barnabas.log.producer;

import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches.EndMarker;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of one idempotent producer in one partition: its epoch, its last five batches, and its open transaction.
 * Immutable. The batches are packed into one array, because there may be many thousands of producers.
 */
final class ProducerEntry {
    /** A producer has at most five requests in flight to one leader (KIP-98). */
    static final int BATCHES_MAX = 5;

    private static final int LEADER_EPOCHS_MAX = 3;

    /** Sequences wrap. Within this many offsets, none can have been used twice. */
    private static final long DUPLICATE_DISTANCE_MAX = 1 << 30;

    static final int NO_SEQUENCE = -1;
    static final long NO_OFFSET = -1;
    static final long NO_TRANSACTION = -1;
    static final int NO_COORDINATOR = -1;

    private static final int WORDS = 3;
    private static final int HEAP_BYTES = 152;
    private static final long[] NONE = {};

    private final short epoch;
    private final long lastTimestamp;
    /**
     * Three words for each batch, oldest first: last offset; timestamp; last sequence in the high half, last offset
     * delta in the low half.
     */
    private final long[] batches;
    /** The first offset of the producer's open transaction, or {@link #NO_TRANSACTION}. */
    private final long transactionStart;
    /** The coordinator epoch of the producer's last marker, or {@link #NO_COORDINATOR}. */
    private final int coordinatorEpoch;

    /** The leader epoch of the last batch, if it is known. Not in checkpoints or {@link #equals}. */
    private final int leaderEpoch;
    /** What {@link #batches} contained at the last changes of that epoch (rule A5). Not in them either. */
    private final long[] formerLeadersBatches;

    private ProducerEntry(
            short epoch, long lastTimestamp, long[] batches, long transactionStart, int coordinatorEpoch) {
        this(epoch, lastTimestamp, batches, transactionStart, coordinatorEpoch, BatchHeader.NO_EPOCH, NONE);
    }

    private ProducerEntry(
            short epoch,
            long lastTimestamp,
            long[] batches,
            long transactionStart,
            int coordinatorEpoch,
            int leaderEpoch,
            long[] formerLeadersBatches) {
        this.epoch = epoch;
        this.lastTimestamp = lastTimestamp;
        this.batches = batches;
        this.transactionStart = transactionStart;
        this.coordinatorEpoch = coordinatorEpoch;
        this.leaderEpoch = leaderEpoch;
        this.formerLeadersBatches = formerLeadersBatches;
    }

    /** A producer of which nothing is known but the epoch of its first batch. */
    static ProducerEntry before(BatchHeader header) {
        return new ProducerEntry(header.producerEpoch(), header.maxTimestamp(), NONE, NO_TRANSACTION, NO_COORDINATOR);
    }

    /** Adds the end of a transaction. A marker has an epoch, but no sequence. */
    ProducerEntry with(BatchHeader header, EndMarker marker) {
        return new ProducerEntry(
                header.producerEpoch(),
                header.maxTimestamp(),
                header.producerEpoch() == epoch ? batches : NONE,
                NO_TRANSACTION,
                marker.coordinatorEpoch(),
                leaderEpoch,
                NONE);
    }

    /** Adds a batch to the known ones. A batch of another epoch replaces them. */
    ProducerEntry with(BatchHeader header) {
        long[] known = header.producerEpoch() == epoch ? batches : NONE;
        int kept = Math.min(known.length, (BATCHES_MAX - 1) * WORDS);
        long[] next = new long[kept + WORDS];
        System.arraycopy(known, known.length - kept, next, 0, kept);
        next[kept] = header.lastOffset();
        next[kept + 1] = header.maxTimestamp();
        next[kept + 2] = ((long) header.lastSequence() << 32) | (header.lastOffset() - header.baseOffset());
        boolean begins = header.isTransactional() && transactionStart == NO_TRANSACTION;
        return new ProducerEntry(
                header.producerEpoch(),
                header.maxTimestamp(),
                next,
                begins ? header.baseOffset() : transactionStart,
                coordinatorEpoch,
                header.leaderEpoch(),
                formerLeadersBatchesAt(header));
    }

    private long[] formerLeadersBatchesAt(BatchHeader header) {
        if (header.producerEpoch() != epoch || batches.length == 0) {
            return NONE;
        }
        if (header.leaderEpoch() == leaderEpoch) {
            return formerLeadersBatches;
        }
        int kept = Math.min(formerLeadersBatches.length, (LEADER_EPOCHS_MAX - 1) * BATCHES_MAX * WORDS);
        long[] next = new long[kept + batches.length];
        System.arraycopy(formerLeadersBatches, formerLeadersBatches.length - kept, next, 0, kept);
        System.arraycopy(batches, 0, next, kept, batches.length);
        return next;
    }

    ProducerEntry withoutTransaction() {
        return new ProducerEntry(epoch, lastTimestamp, batches, NO_TRANSACTION, coordinatorEpoch);
    }

    /** The known batch with exactly this range of sequences. */
    Optional<ProducerStates.Duplicate> duplicate(int baseSequence, int lastSequence) {
        return find(batches, baseSequence, lastSequence);
    }

    /** The same among the last batches that former leaders have written. */
    Optional<ProducerStates.Duplicate> duplicateOfFormerLeader(int baseSequence, int lastSequence) {
        return find(formerLeadersBatches, baseSequence, lastSequence)
                .filter(original -> lastOffset() - original.baseOffset() < DUPLICATE_DISTANCE_MAX);
    }

    private static Optional<ProducerStates.Duplicate> find(long[] batches, int baseSequence, int lastSequence) {
        for (int at = 0; at < batches.length; at += WORDS) {
            long lastOffset = batches[at];
            int delta = (int) batches[at + 2];
            int last = (int) (batches[at + 2] >>> 32);
            if (last == lastSequence && ProducerStates.sequenceBefore(last, delta) == baseSequence) {
                return Optional.of(new ProducerStates.Duplicate(lastOffset - delta, lastOffset, batches[at + 1]));
            }
        }
        return Optional.empty();
    }

    /**
     * This producer's state after its batches that end below an offset. Null if none of those is known. A transaction
     * counts as open only if it still is.
     */
    @Nullable ProducerEntry below(long offset) {
        int kept = batches.length;
        while (kept > 0 && batches[kept - WORDS] >= offset) {
            kept -= WORDS;
        }
        long start = transactionStart < offset ? transactionStart : NO_TRANSACTION;
        return kept == 0
                ? null
                : new ProducerEntry(
                        epoch, batches[kept - WORDS + 1], Arrays.copyOf(batches, kept), start, coordinatorEpoch);
    }

    short epoch() {
        return epoch;
    }

    long lastTimestamp() {
        return lastTimestamp;
    }

    long transactionStart() {
        return transactionStart;
    }

    boolean hasTransaction() {
        return transactionStart != NO_TRANSACTION;
    }

    int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    /** Whether this producer has ever used transactions here, so that its state needs the newer encoding. */
    boolean isTransactional() {
        return hasTransaction() || coordinatorEpoch != NO_COORDINATOR;
    }

    int lastSequence() {
        return batches.length == 0 ? NO_SEQUENCE : (int) (batches[batches.length - 1] >>> 32);
    }

    long lastOffset() {
        return batches.length == 0 ? NO_OFFSET : batches[batches.length - WORDS];
    }

    /** Passes on the last offset of each known batch. */
    void lastOffsets(LongConsumer seen) {
        for (int at = 0; at < batches.length; at += WORDS) {
            seen.accept(batches[at]);
        }
    }

    /** The approximate size of this entry on the heap, including its place in a {@link java.util.LinkedHashMap}. */
    int heapBytes() {
        return HEAP_BYTES + (batches.length + formerLeadersBatches.length) * Long.BYTES;
    }

    int encodedSize(boolean withTransaction) {
        return Short.BYTES
                + Long.BYTES
                + (withTransaction ? Long.BYTES + Integer.BYTES : 0)
                + 1
                + batches.length * Long.BYTES;
    }

    /** {@link CheckpointFile} shows the layout. */
    void encode(ByteBuffer target, boolean withTransaction) {
        target.putShort(epoch).putLong(lastTimestamp);
        if (withTransaction) {
            target.putLong(transactionStart).putInt(coordinatorEpoch);
        }
        target.put((byte) (batches.length / WORDS));
        for (long word : batches) {
            target.putLong(word);
        }
    }

    static ProducerEntry decode(ByteBuffer source, boolean withTransaction) {
        short epoch = source.getShort();
        long lastTimestamp = source.getLong();
        long transactionStart = withTransaction ? source.getLong() : NO_TRANSACTION;
        int coordinatorEpoch = withTransaction ? source.getInt() : NO_COORDINATOR;
        int count = source.get();
        if (count < 0 || count > BATCHES_MAX) {
            throw new IllegalArgumentException("producer batches=" + count);
        }
        long[] batches = new long[count * WORDS];
        for (int i = 0; i < batches.length; i++) {
            batches[i] = source.getLong();
        }
        return new ProducerEntry(epoch, lastTimestamp, batches, transactionStart, coordinatorEpoch);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ProducerEntry that
                && epoch == that.epoch
                && lastTimestamp == that.lastTimestamp
                && transactionStart == that.transactionStart
                && coordinatorEpoch == that.coordinatorEpoch
                && Arrays.equals(batches, that.batches);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(batches) * 31 + epoch;
    }
}
