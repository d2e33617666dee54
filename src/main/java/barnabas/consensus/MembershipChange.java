package barnabas.consensus;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next change of a partition's voters, until they are those of the target (rules M1, M3, M4; dissertation,
 * section 4.1). Each change adds or removes one replica. Additions come first, with one exception: if a broker's disk
 * was wiped, the broker's old replica is removed first, because it is certainly dead.
 */
final class MembershipChange {
    /**
     * The next step: a new membership, or the replica to hand over to because the leader itself has to leave. Both are
     * null if there is nothing to do yet.
     */
    record Step(@Nullable Membership membership, @Nullable ReplicaId transferTo) {
        static final Step NONE = new Step(null, null);
    }

    private static final long CATCH_UP_MS = 1000;

    private final ReplicaState state;
    private final long electedEnd;

    /** The voter that this leader has added last, until it has been offered the leadership. */
    private @Nullable ReplicaId newVoter;

    /** What a new voter of a mirrored partition must hold, and until when that is enough. */
    private long catchUpEnd;

    private long catchUpUntilMs = Long.MIN_VALUE;

    /** @param electedEnd the end of the leader's log at its election */
    MembershipChange(ReplicaState state, long electedEnd) {
        this.state = state;
        this.electedEnd = electedEnd;
    }

    /** Whether the voters differ from the target's. */
    boolean isNeeded() {
        var target = state.target().voters();
        Membership membership = state.membership();
        return !target.isEmpty()
                && !target.equals(membership.voters())
                && !(target.size() == membership.size() && membership.voters().containsAll(target));
    }

    Step next(Collection<Progress> followers, Predicate<Progress> isConnected) {
        Membership membership = state.logNamesVoters() ? state.log.newestMembership() : state.membership();
        for (ReplicaId wanted : state.target().voters()) {
            if (!membership.contains(wanted) && isCaughtUp(wanted, followers)) {
                Optional<ReplicaId> wiped = membership.otherVoterOn(wanted.broker(), wanted);
                boolean goesFirst = wiped.isPresent() && !wiped.get().equals(state.self);
                Membership next = goesFirst ? membership.without(wiped.get()) : membership.with(wanted);
                newVoter = wanted;
                return stepIfQuorumAvailable(next, wanted, followers, isConnected);
            }
        }
        if (!membership.voters().containsAll(state.target().voters())) {
            return Step.NONE;
        }
        return nextRemoval(membership, followers, isConnected);
    }

    private Step nextRemoval(Membership membership, Collection<Progress> followers, Predicate<Progress> isConnected) {
        for (ReplicaId voter : membership.voters()) {
            if (!state.target().voters().contains(voter)
                    && !voter.equals(state.self)
                    && !isNeededAsCopy(voter, membership, followers, isConnected)) {
                Step step = stepIfQuorumAvailable(membership.without(voter), state.self, followers, isConnected);
                // A voter that the partition still needs stays until a dead one has been removed.
                if (!step.equals(Step.NONE)) {
                    return step;
                }
            }
        }
        return state.target().voters().contains(state.self) ? Step.NONE : handOver(followers, isConnected);
    }

    /** W4: a live replica stays while fewer live ones than the target has would be left. A learner keeps its copy. */
    private boolean isNeededAsCopy(
            ReplicaId leaving, Membership membership, Collection<Progress> followers, Predicate<Progress> isConnected) {
        Input.Target target = state.target();
        boolean isWiped =
                target.voters().stream().anyMatch(voter -> voter.broker().equals(leaving.broker()));
        // The link counts, because a new leader has not heard from the replica itself yet.
        boolean isLive = !isWiped && state.links().isAlive(leaving.broker());
        return isLive
                && !target.learners().contains(leaving)
                && !target.draining().contains(leaving.broker())
                && countAvailable(membership.without(leaving), state.self, followers, isConnected)
                        < target.voters().size();
    }

    /**
     * The first voter of the target that has caught up takes over. A voter that was just added has caught up a moment
     * ago, but may still lack the batch that has added it. So it gets one chance in any case (rule W13).
     */
    private Step handOver(Collection<Progress> followers, Predicate<Progress> isConnected) {
        if (state.nowMs() < state.nextOwnHandOverMs) {
            state.wakeAt(state.nextOwnHandOverMs);
            return Step.NONE;
        }
        for (ReplicaId successor : state.target().voters()) {
            boolean isNew = successor.equals(newVoter)
                    && followers.stream()
                            .anyMatch(follower -> follower.replica().equals(successor) && isConnected.test(follower));
            if (isNew || isCaughtUp(successor, followers)) {
                newVoter = null;
                return new Step(null, successor);
            }
        }
        return Step.NONE;
    }

    /** M3: whether a new voter holds everything that is committed. Otherwise the change could stop the partition. */
    private boolean isCaughtUp(ReplicaId wanted, Collection<Progress> followers) {
        for (Progress follower : followers) {
            if (follower.replica().equals(wanted)) {
                return follower.sound()
                        && follower.mode() == Progress.Mode.STREAMING
                        && state.links().isAlive(wanted.broker())
                        && follower.hasRepliedInSession(state.links().session(wanted.broker()))
                        && state.rules.isCaughtUp(follower.match(), endToReach());
            }
        }
        return false;
    }

    /** Y5: a replica that gets only committed batches is always behind the high watermark of a busy partition. */
    private long endToReach() {
        if (state.logNamesVoters()) {
            return state.log.highWatermark();
        }
        if (state.nowMs() >= catchUpUntilMs) {
            catchUpEnd = Math.max(state.log.highWatermark(), electedEnd);
            catchUpUntilMs = state.nowMs() + CATCH_UP_MS;
        }
        return catchUpEnd;
    }

    /** Begins a change only if a majority of the new voters is in touch and sound. */
    private Step stepIfQuorumAvailable(
            Membership next, ReplicaId joining, Collection<Progress> followers, Predicate<Progress> isConnected) {
        return countAvailable(next, joining, followers, isConnected) >= next.majority()
                ? new Step(next, null)
                : Step.NONE;
    }

    private int countAvailable(
            Membership next, ReplicaId joining, Collection<Progress> followers, Predicate<Progress> isConnected) {
        int available = 0;
        for (ReplicaId voter : next.voters()) {
            boolean counts = voter.equals(state.self) || voter.equals(joining);
            for (Progress follower : followers) {
                counts |= follower.replica().equals(voter) && follower.sound() && isConnected.test(follower);
            }
            available += counts ? 1 : 0;
        }
        return available;
    }
}
