package barnabas.consensus;

import barnabas.model.Starts;
import org.jspecify.annotations.Nullable;

/**
 * The epoch and the vote of a replica (Raft's {@code currentTerm} and {@code votedFor}) and its log start, and which
 * changes of them are flushed. A replica sends nothing in an epoch before the epoch and its vote are flushed (rule T6).
 * Otherwise, it could vote twice or follow an older leader after a restart.
 */
final class Ballot {
    private int term;
    private @Nullable ReplicaId vote;
    private Starts starts;
    private long lastSequence;
    private long lastVoteSequence;
    private long storedSequence;
    private boolean dirty;

    Ballot(HardState from, int lastEpochInLog) {
        // L5: the log can be in a later epoch than state.log, because the two files are flushed separately.
        boolean behind = lastEpochInLog > from.term();
        term = behind ? lastEpochInLog : from.term();
        vote = behind ? null : from.vote();
        starts = from.starts();
    }

    int term() {
        return term;
    }

    @Nullable ReplicaId vote() {
        return vote;
    }

    /** Adopts a newer epoch, in which this replica has not voted yet. */
    void adopt(int newTerm) {
        if (newTerm <= term) {
            throw new IllegalArgumentException("term=" + newTerm + " is not above term=" + term);
        }
        term = newTerm;
        vote = null;
        markDirty(true);
    }

    void voteFor(ReplicaId candidate) {
        if (vote != null && !vote.equals(candidate)) {
            throw new IllegalStateException("term=" + term + " vote=" + vote + " cannot become " + candidate);
        }
        if (vote == null) {
            vote = candidate;
            markDirty(true);
        }
    }

    void setStarts(Starts moved) {
        starts = moved;
        markDirty(false);
    }

    private void markDirty(boolean changesTermOrVote) {
        if (!dirty) {
            lastSequence++;
            dirty = true;
        }
        if (changesTermOrVote) {
            lastVoteSequence = lastSequence;
        }
    }

    /** Returns the state to be stored, or null if it has not changed since the last call. */
    Output.@Nullable Store takeUnstored() {
        if (!dirty) {
            return null;
        }
        dirty = false;
        return new Output.Store(lastSequence, new HardState(term, vote, starts));
    }

    void onStored(long sequence) {
        storedSequence = Math.max(storedSequence, sequence);
    }

    /** The sequence number of the newest state that is flushed. */
    long storedSequence() {
        return storedSequence;
    }

    /** Whether all epochs and votes so far are flushed. */
    boolean isTermAndVoteStored() {
        return storedSequence >= lastVoteSequence;
    }

    /** Whether everything is flushed, including the log start. Until then, only the previous log start counts. */
    boolean isAllStored() {
        return storedSequence >= lastSequence;
    }
}
