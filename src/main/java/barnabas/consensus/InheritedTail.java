package barnabas.consensus;

import java.util.Collection;

/**
 * Finds how much of the batches of earlier epochs a leader may commit in a mirrored epoch (rule Y4). It cannot commit them
 * with a batch of its own, because each offset is the source's.
 */
record InheritedTail(ReplicaState state, Collection<Progress> followers) {
    /** @param matches how far each voter has confirmed the leader's log in this epoch */
    void commit(long[] matches) {
        Rules rules = state.rules;
        for (Progress follower : followers) {
            commitTo(rules.committedByReport(follower.highWatermark(), follower.match()));
        }
        long onMajority = Quorum.reachedByMajority(matches);
        if (rules.majorityCommitsTail(state.log.epochs().epochBefore(onMajority), state.term())) {
            commitTo(onMajority);
        }
        long onAll = Quorum.reachedBy(matches, matches.length);
        if (rules.allVotersCommitTail(state.log.epochs().epochBefore(onAll), state.term())) {
            commitTo(onAll);
        }
    }

    /** A new leader may still be writing its tail, and readers must find all that is committed. */
    private void commitTo(long offset) {
        state.log.commitTo(Math.min(offset, state.log.written()));
    }
}
