package barnabas.transaction;

import barnabas.model.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What is stored about a transactional id: the fields of Kafka's {@code TransactionLogValue}, version 1. The methods
 * are the transitions.
 *
 * @param producerId the producer id of the transaction and its markers
 * @param previousProducerId the producer id of the identity that the same producer had before. {@link #NONE} if the
 *     current identity was given to another producer than the last one, or if there was none. So a retry is recognized
 *     after a failover, too (rule X12)
 * @param nextProducerId the producer id with which the client continues, if its identity differs from that of the
 *     transaction: the epochs are used up, or the transaction was kept (rule X46). Otherwise {@link #NONE}
 * @param nextProducerEpoch the epoch that belongs to {@code nextProducerId}
 * @param timeoutMs {@link #NO_TIMEOUT} for two-phase commit
 * @param startMs the number of the transaction (rule X8), {@link #NONE} before the first one
 * @param clientVersion the transaction protocol with which the transaction began (rule X3)
 */
public record TransactionState(
        long producerId,
        long previousProducerId,
        long nextProducerId,
        short producerEpoch,
        short nextProducerEpoch,
        int timeoutMs,
        Status status,
        Set<TopicPartition> partitions,
        long lastUpdateMs,
        long startMs,
        short clientVersion) {
    public static final int NONE = -1;

    /** The timeout of transactions that only their client or an operator ends, as in Kafka (rule X46). */
    public static final int NO_TIMEOUT = Integer.MAX_VALUE;

    /** The protocol before KIP-890, part 2. */
    static final short V1 = 0;

    /** Each transaction has an epoch of its own (KIP-890, part 2). */
    static final short V2 = 2;

    /** The transaction's status, with the number that is stored and the name that Kafka's tools show. */
    public enum Status {
        EMPTY(0, "Empty"),
        ONGOING(1, "Ongoing"),
        PREPARE_COMMIT(2, "PrepareCommit"),
        PREPARE_ABORT(3, "PrepareAbort"),
        COMPLETE_COMMIT(4, "CompleteCommit"),
        COMPLETE_ABORT(5, "CompleteAbort");

        private static final Status[] ALL = values();

        private final byte id;
        private final String text;

        Status(int id, String text) {
            this.id = (byte) id;
            this.text = text;
        }

        /** The number in Kafka's record. */
        public byte id() {
            return id;
        }

        public static Status of(byte id) {
            for (Status status : ALL) {
                if (status.id == id) {
                    return status;
                }
            }
            throw new IllegalArgumentException("unknown transaction status=" + id);
        }

        /** Whether the result is decided, but markers may be missing. */
        boolean isPrepare() {
            return this == PREPARE_COMMIT || this == PREPARE_ABORT;
        }

        boolean isCommit() {
            return this == PREPARE_COMMIT || this == COMPLETE_COMMIT;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    public TransactionState {
        // The order stays, so that a test can repeat what happened.
        partitions = partitions.isEmpty() ? Set.of() : Collections.unmodifiableSet(new LinkedHashSet<>(partitions));
    }

    /** The state before the first transaction of a new transactional id. */
    static TransactionState first(long producerId, int timeoutMs, long nowMs) {
        return new TransactionState(
                producerId, NONE, NONE, (short) 0, (short) NONE, timeoutMs, Status.EMPTY, Set.of(), nowMs, NONE, V1);
    }

    /** Whether the transaction has not ended in all of its partitions. */
    public boolean isOpen() {
        return status == Status.ONGOING || status.isPrepare();
    }

    /** Whether only the client or an operator ends the transactions (rule X46). */
    public boolean isTwoPhaseCommit() {
        return timeoutMs == NO_TIMEOUT;
    }

    boolean isV2() {
        return clientVersion >= V2;
    }

    /** Whether the open transaction was kept for a client with another identity (rule X46). */
    boolean isKeptPrepared() {
        return status == Status.ONGOING && nextProducerId != NONE;
    }

    /** Whether the client needs a new producer id before its epoch can be raised. */
    boolean isExhausted() {
        return Identity.current(this).isExhausted();
    }

    /**
     * A producer was initialized.
     *
     * @param spareProducerId the new producer id if the current one {@link #isExhausted}
     * @param continues whether this is the same producer as before (KIP-360)
     */
    TransactionState initialized(long spareProducerId, boolean continues, int newTimeoutMs, long nowMs) {
        return withBumpedEpoch(
                spareProducerId, continues, newTimeoutMs, Status.EMPTY, NONE, V1, Math.max(nowMs, lastUpdateMs));
    }

    /** A transaction without partitions has ended. It needs no markers. */
    TransactionState endedEmpty(boolean commit, long spareProducerId, long nowMs) {
        Status ended = commit ? Status.COMPLETE_COMMIT : Status.COMPLETE_ABORT;
        long number = nextNumber(nowMs);
        return withBumpedEpoch(spareProducerId, true, timeoutMs, ended, number, V2, number);
    }

    private TransactionState withBumpedEpoch(
            long spareProducerId,
            boolean continues,
            int newTimeoutMs,
            Status newStatus,
            long newStartMs,
            short version,
            long updateMs) {
        Identity next = Identity.current(this).next(spareProducerId);
        return new TransactionState(
                next.producerId(),
                continues ? producerId : NONE,
                NONE,
                next.epoch(),
                (short) NONE,
                newTimeoutMs,
                newStatus,
                Set.of(),
                updateMs,
                newStartMs,
                version);
    }

    /** The number of a transaction that begins now: higher than all before, whatever the clock does (rule X8). */
    private long nextNumber(long nowMs) {
        return Math.max(nowMs, lastUpdateMs + 1);
    }

    /** Partitions were added. If no transaction is open, this begins one. */
    TransactionState withPartitions(Collection<TopicPartition> added, short version, long nowMs) {
        boolean begins = status != Status.ONGOING;
        Set<TopicPartition> all = new LinkedHashSet<>(partitions);
        all.addAll(added);
        return new TransactionState(
                producerId,
                previousProducerId,
                NONE,
                producerEpoch,
                (short) NONE,
                timeoutMs,
                Status.ONGOING,
                all,
                begins ? nextNumber(nowMs) : Math.max(nowMs, lastUpdateMs),
                begins ? nextNumber(nowMs) : startMs,
                begins ? version : (short) Math.max(version, clientVersion));
    }

    /**
     * The open transaction stays, and a client gets the next identity to end it (rule X46). The timeout becomes the longer
     * one of both, because neither client expects an earlier abort.
     *
     * @param spareProducerId the next producer id if the current one {@link #isExhausted}. Otherwise {@link #NONE}
     * @param continues whether this is the same client as before
     */
    TransactionState keepPrepared(long spareProducerId, boolean continues, int newTimeoutMs, long nowMs) {
        Identity before = Identity.current(this);
        Identity next = before.next(spareProducerId);
        return new TransactionState(
                producerId,
                continues ? before.producerId() : NONE,
                next.producerId(),
                producerEpoch,
                next.epoch(),
                Math.max(timeoutMs, newTimeoutMs),
                status,
                partitions,
                Math.max(nowMs, lastUpdateMs),
                startMs,
                clientVersion);
    }

    /** The open transaction was committed or aborted by its client, which keeps its identity. */
    TransactionState ending(boolean commit, long nowMs) {
        return ending(commit, Identity.current(this), NONE, timeoutMs, clientVersion, nowMs);
    }

    /**
     * The open transaction was committed or aborted, and the identity of its client is used up.
     *
     * @param spareProducerId the next producer id if the current one {@link #isExhausted}. Otherwise {@link #NONE}
     * @param continues whether the next identity belongs to the same client
     */
    TransactionState endingWithBump(
            boolean commit, long spareProducerId, boolean continues, int newTimeoutMs, short version, long nowMs) {
        Identity before = Identity.current(this);
        return ending(
                commit,
                before.next(spareProducerId),
                continues ? before.producerId() : NONE,
                newTimeoutMs,
                version,
                nowMs);
    }

    private TransactionState ending(
            boolean commit, Identity next, long previous, int newTimeoutMs, short version, long nowMs) {
        Identity ofData = new Identity(producerId, producerEpoch);
        // The markers already have the next epoch, unless the producer continues with this one (rule X11).
        short markerEpoch = (short) (next.equals(ofData) ? producerEpoch : producerEpoch + 1);
        boolean isOfMarkers = next.equals(new Identity(producerId, markerEpoch));
        return new TransactionState(
                producerId,
                previous,
                isOfMarkers ? NONE : next.producerId(),
                markerEpoch,
                isOfMarkers ? (short) NONE : next.epoch(),
                newTimeoutMs,
                commit ? Status.PREPARE_COMMIT : Status.PREPARE_ABORT,
                partitions,
                Math.max(nowMs, lastUpdateMs),
                startMs,
                version);
    }

    /** All markers are committed. */
    TransactionState completed(long nowMs) {
        Identity next = Identity.current(this);
        return new TransactionState(
                next.producerId(),
                previousProducerId,
                NONE,
                next.epoch(),
                (short) NONE,
                timeoutMs,
                status.isCommit() ? Status.COMPLETE_COMMIT : Status.COMPLETE_ABORT,
                Set.of(),
                Math.max(nowMs, lastUpdateMs),
                startMs,
                clientVersion);
    }
}
