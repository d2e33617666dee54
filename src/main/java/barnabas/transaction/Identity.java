package barnabas.transaction;

import barnabas.transaction.TransactionState.Status;
import org.jspecify.annotations.Nullable;

/** A producer id and a producer epoch. No two producers ever get the same identity. */
record Identity(long producerId, short epoch) {
    /** Clients get epochs up to this one. Markers may have the next one, so the last producer can be fenced, too. */
    static final short EPOCH_MAX = Short.MAX_VALUE - 1;

    /** What the coordinator knows of the producer that uses an identity. */
    enum Validity {
        /** The producer of the transactional id. */
        CURRENT,
        /** The same producer, if it has not received its current identity yet. */
        LAST,
        FENCED,
        /** The producer id does not belong to the transactional id. */
        UNKNOWN
    }

    Validity validityIn(TransactionState state) {
        if (equals(current(state))) {
            return Validity.CURRENT;
        } else if ((state.status() != Status.ONGOING || state.isKeptPrepared()) && equals(previous(state))) {
            return Validity.LAST;
        }
        boolean belongs = producerId == state.producerId()
                || producerId == state.nextProducerId()
                || producerId == state.previousProducerId();
        return belongs ? Validity.FENCED : Validity.UNKNOWN;
    }

    /** The identity with which the client continues. */
    static Identity current(TransactionState state) {
        return state.nextProducerId() == TransactionState.NONE
                ? new Identity(state.producerId(), state.producerEpoch())
                // Kafka leaves the epoch out if it is the first one.
                : new Identity(state.nextProducerId(), (short) Math.max(0, state.nextProducerEpoch()));
    }

    /** Whether clients get no later epoch of this producer id. */
    boolean isExhausted() {
        return epoch >= EPOCH_MAX;
    }

    /** @param spareProducerId the producer id that comes next if this identity {@link #isExhausted} */
    Identity next(long spareProducerId) {
        return isExhausted() ? new Identity(spareProducerId, (short) 0) : new Identity(producerId, (short) (epoch + 1));
    }

    private static @Nullable Identity previous(TransactionState state) {
        long previous = state.previousProducerId();
        if (previous == TransactionState.NONE) {
            return null;
        }
        Identity current = current(state);
        return previous == current.producerId()
                ? new Identity(previous, (short) (current.epoch() - 1))
                : new Identity(previous, EPOCH_MAX);
    }
}
