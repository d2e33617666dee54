package barnabas.consensus;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A voter that asks the others for their votes (rules T5, T6, M5). If an attempt fails, the replica becomes a follower
 * again, and {@link Follower} begins the next attempt after a pause.
 *
 * <pre>
 * pre-vote --a majority would vote for it--> election --a majority voted for it, epoch and own vote flushed--> leader
 * </pre>
 */
final class Candidate extends Role {
    private final boolean preVote;
    private final int forTerm;
    private final int handedOverBy;
    private final long givesUpAtMs;
    private final Map<ReplicaId, Message.VoteReply> replies = new HashMap<>();
    private long resendAtMs;
    private int requestRounds;

    private Candidate(ReplicaState state, boolean preVote, int forTerm, int handedOverBy) {
        super(state);
        this.preVote = preVote;
        this.forTerm = forTerm;
        this.handedOverBy = handedOverBy;
        this.givesUpAtMs = state.nowMs() + state.electionStretch() * state.settings.electionTimeoutMs();
        requestMissingVotes();
    }

    /** Begins with a pre-vote. A single voter has no other voters to ask, and begins with the election. */
    static Candidate startPreVote(ReplicaState state) {
        if (state.isOnlyVoter()) {
            return startElection(state, Message.NOT_HANDED_OVER);
        }
        return new Candidate(state, true, state.nextTerm(), Message.NOT_HANDED_OVER);
    }

    /** Begins without a pre-vote, because the leader itself asked this replica to take over (rule C6). */
    static Candidate startTakeOver(ReplicaState state) {
        return startElection(state, state.term());
    }

    static Candidate startElection(ReplicaState state, int handedOverBy) {
        state.adopt(state.nextTerm(), null);
        state.ballot.voteFor(state.self);
        return new Candidate(state, false, state.term(), handedOverBy);
    }

    @Override
    RaftNode.Kind kind() {
        return RaftNode.Kind.CANDIDATE;
    }

    @Override
    Role onAppend(Message.Append append) {
        return toFollower().onAppend(append);
    }

    @Override
    Role onReset(Message.Reset reset) {
        return toFollower().onReset(reset);
    }

    @Override
    Role onVoteReply(Message.VoteReply reply) {
        if (reply.requestedTerm() == forTerm && reply.preVote() == preVote) {
            replies.put(reply.from(), reply);
        }
        return this;
    }

    /** Y3: the voters that this candidate counts may not be those of the new era. */
    @Override
    Role onNewEra() {
        return toFollower();
    }

    /** If two candidates granted each other's pre-votes and both went on, each would vote for itself. */
    @Override
    boolean yieldsTo(ReplicaId candidate) {
        // Not the order of the candidates, because brokers can disagree on who is draining, and would both yield.
        List<ReplicaId> voters = state.membership().voters();
        return preVote && voters.contains(candidate) && voters.indexOf(candidate) < voters.indexOf(state.self);
    }

    /**
     * Asks the voters that have not answered yet. The pause before the next request grows each time, because a voter
     * that does not answer is busy or still starting. More requests would not help either.
     */
    private void requestMissingVotes() {
        resendAtMs = state.nowMs() + state.electionPauseMs(requestRounds++);
        for (ReplicaId voter : state.membership().voters()) {
            if (!voter.equals(state.self) && isStillToAsk(voter)) {
                state.send(new Message.VoteRequest(
                        state.self, voter, forTerm, preVote, state.log.position(), handedOverBy));
            }
        }
    }

    /** A voter reconsiders a refused pre-vote only for a second (rule T6), and a stretched attempt takes longer. */
    private boolean isStillToAsk(ReplicaId voter) {
        Message.VoteReply reply = replies.get(voter);
        return reply == null || (preVote && !reply.granted() && state.electionStretch() > 1);
    }

    @Override
    Role advance() {
        state.cutIfNotWriting();
        if (state.hasLiveLeader()) {
            return toFollower();
        }
        Tally tally = tally();
        if (tally.won()) {
            return preVote ? startElection(state, Message.NOT_HANDED_OVER) : becomeLeader(tally);
        }
        boolean timedOut = state.nowMs() >= givesUpAtMs;
        if (cannotWin(tally) || timedOut) {
            return new Follower(state).electAfter(state.electionPauseMs(state.countFailedElection(timedOut)));
        }
        if (state.nowMs() >= resendAtMs) {
            requestMissingVotes();
        }
        state.wakeAt(Math.min(resendAtMs, givesUpAtMs));
        return this;
    }

    /**
     * T5: after a refusal in an election, the candidate does not wait for dead brokers. The votes are split, and only
     * another epoch helps. A refused pre-vote may still be granted (rule T6).
     */
    private boolean cannotWin(Tally tally) {
        return tally.cannotWinWithout(preVote || tally.refused() == 0 ? 0 : deadVotersWithoutReply());
    }

    private long deadVotersWithoutReply() {
        return state.membership().voters().stream()
                .filter(voter -> !voter.equals(state.self) && !replies.containsKey(voter))
                .filter(voter -> !state.links().isAlive(voter.broker()))
                .count();
    }

    private Role becomeLeader(Tally tally) {
        if (tally.wonWithoutSoundMajority()) {
            state.notice(Output.Notice.DATA_MAY_BE_LOST);
        }
        return Leader.elected(state, tally.highestStarts());
    }

    /** The candidate's own vote counts only after it is flushed (rule T6). */
    private Tally tally() {
        boolean ownVoteCounts = preVote || state.rules.maySend(state.ballot.isTermAndVoteStored());
        return Tally.of(state.membership(), state.self, ownVoteCounts, state.rules.isSound(state.integrity()), replies);
    }
}
