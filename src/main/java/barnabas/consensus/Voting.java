package barnabas.consensus;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Answers vote requests in every role (sections 5.2 and 5.4.1; dissertation, section 9.6; rules T3, T5, T6, M1, M5).
 */
final class Voting {
    /** A pre-vote that was refused only because of rule T3. Its candidate gives up at {@code untilMs}. */
    private record RefusedPreVote(Message.VoteRequest request, long untilMs) {}

    private final ReplicaState state;
    private final Map<ReplicaId, RefusedPreVote> refusedPreVotes = new HashMap<>();

    Voting(ReplicaState state) {
        this.state = state;
    }

    /** Answers a request, and returns this replica's role after it. */
    Role onVoteRequest(Role role, Message.VoteRequest request) {
        Rules rules = state.rules;
        if (role instanceof Resigned || !rules.mayVote(state.integrity())) {
            return role;
        }
        boolean refusesForNow = refusesForNow(role, request);
        if (refusesForNow && request.preVote()) {
            long untilMs = state.nowMs() + state.settings.electionTimeoutMs();
            refusedPreVotes.put(request.from(), new RefusedPreVote(request, untilMs));
        }
        if (refusesForNow || isStale(request)) {
            reply(request, false);
            return role;
        }
        Role next = role;
        if (!request.preVote() && request.term() > state.term()) {
            state.adopt(request.term(), null);
            next = role.toFollower();
        }
        boolean upToDate = rules.isUpToDate(request.position(), state.positionInVotes());
        boolean granted = upToDate && canVoteFor(request);
        if (granted && !request.preVote()) {
            state.ballot.voteFor(request.from());
        }
        if (granted && (!request.preVote() || next.yieldsTo(request.from()))) {
            // A candidate in an election has voted for itself. So this one is still in its pre-vote, and gives it up.
            next = next.kind() == RaftNode.Kind.CANDIDATE ? next.toFollower() : next;
            next.deferElectionFor(request.from());
        }
        reply(request, granted);
        if (!upToDate) {
            next.skipTurnOf(request.from()); // T5: a candidate that cannot win must not hold up the election
        }
        return next;
    }

    /**
     * T6: answers the refused pre-votes again if this voter has lost its leader meanwhile. Voters notice a death some
     * milliseconds apart, and a candidate does not repeat a request that was answered.
     */
    Role reconsiderPreVotes(Role role) {
        if (refusedPreVotes.isEmpty()) {
            return role;
        }
        refusedPreVotes.values().removeIf(refused -> state.nowMs() >= refused.untilMs());
        Role next = role;
        for (RefusedPreVote refused : List.copyOf(refusedPreVotes.values())) {
            if (!refusesForNow(next, refused.request())) {
                refusedPreVotes.remove(refused.request().from());
                next = onVoteRequest(next, refused.request());
            }
        }
        return next;
    }

    private boolean refusesForNow(Role role, Message.VoteRequest request) {
        boolean hasLiveLeader = role.leadsWithLease() || state.hasLiveLeader() || state.refusesVotesAfterRestart();
        // Only the leader that this replica is in touch with can hand over. The requests of an older one are void
        // (rule T3).
        boolean handedOver =
                request.handedOverBy() != Message.NOT_HANDED_OVER && request.handedOverBy() == state.leaderEpoch();
        @Nullable ReplicaId leader = state.leader();
        return state.rules.refusesWithLiveLeader(
                hasLiveLeader, handedOver, request.from().equals(leader));
    }

    private boolean isStale(Message.VoteRequest request) {
        return request.term() < state.term();
    }

    private boolean canVoteFor(Message.VoteRequest request) {
        ReplicaId vote = state.ballot.vote();
        return request.term() > state.term() || vote == null || vote.equals(request.from());
    }

    private void reply(Message.VoteRequest request, boolean granted) {
        state.send(new Message.VoteReply(
                state.self,
                request.from(),
                state.term(),
                request.term(),
                request.preVote(),
                granted,
                state.rules.isSound(state.integrity()),
                state.log.starts()));
    }
}
