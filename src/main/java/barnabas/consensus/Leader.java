package barnabas.consensus;

import barnabas.model.Eras;
import barnabas.model.Starts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Leads a partition in one epoch. It assigns offsets, sends batches to the followers, commits what a majority has
 * flushed (rules L2, A3, A4), and answers clients while it has a lease (rule T2). Once it has stepped down, it never
 * leads in this epoch again.
 */
final class Leader extends Role {
    private static final long UNKNOWN = -1;

    private final Map<ReplicaId, Progress> followers = new LinkedHashMap<>();
    private final Replication replication;
    private final MembershipChange membershipChange;
    private final long electedMs;

    /**
     * The end of the log at the election. Until everything below it is committed, clients do not get the latest offset
     * (rule C2).
     */
    private final long electedEnd;

    /**
     * Records below this offset were deleted before this epoch (rule M6). This replica may not have flushed its log
     * that far yet.
     */
    private final Starts inheritedStarts;

    /** The first offset of this epoch, or {@code UNKNOWN} while nothing has been written in it. */
    private long ownStart = UNKNOWN;

    private @Nullable Membership followedMembership;
    private Input.@Nullable Target followedTarget;
    private boolean wroteLeaderChange;
    private boolean wasAnnounced;
    private boolean hadLease;

    /** When this leader was last known to have a majority. It decides when to step down, and never about the lease. */
    private long majorityMs;

    private @Nullable HandOver handOver;

    /** Readers get the same object while nothing has changed, so the garbage collector need not move a new one. */
    private @Nullable LeaseCondition lastCondition;

    /** Until then, this leader waits for its log to be committed before it leaves its era (rule Y3). */
    private long leavesEraAtMs = Output.NO_WAKE;

    /** The voters that the next era of a mirrored partition should have, as of the last input (rule Y5). */
    private @Nullable Membership nextVoters;

    private Leader(ReplicaState state, Starts highestOfVotes) {
        super(state);
        this.electedMs = state.nowMs();
        this.majorityMs = electedMs;
        this.electedEnd = state.log.end();
        this.inheritedStarts =
                state.rules.inheritedStarts(state.log.starts(), highestOfVotes).atMost(electedEnd);
        this.replication = new Replication(state, electedEnd);
        this.membershipChange = new MembershipChange(state, electedEnd);
    }

    static Leader elected(ReplicaState state, Starts highestOfVotes) {
        Leader leader = new Leader(state, highestOfVotes);
        state.log.cancelCut();
        state.follow(state.self);
        state.announce(true);
        leader.inheritStart();
        state.markSound();
        leader.syncFollowers();
        boolean allCommitted = state.log.highWatermark() == leader.electedEnd;
        if (leader.writesOwnEntries()
                && state.rules.writesLeaderChange(
                        allCommitted, state.membership().size())) {
            leader.append(List.of(leader.controlBatch(Control.LEADER_CHANGE)));
        }
        return leader;
    }

    /**
     * Takes over the log start of the former leader. What lies below a recorded log start is committed, so the high
     * watermark is at least there (rule M6).
     */
    private void inheritStart() {
        if (!state.log.starts().covers(inheritedStarts) && inheritedStarts.localStart() <= state.log.flushed()) {
            state.log.commitTo(inheritedStarts.localStart());
            state.advanceStarts(inheritedStarts);
        }
    }

    @Override
    RaftNode.Kind kind() {
        return RaftNode.Kind.LEADER;
    }

    @Override
    Role onAppend(Message.Append append) {
        throw new IllegalStateException(
                "epoch=" + state.term() + " is led by " + state.self + " and by " + append.from());
    }

    @Override
    Role onReset(Message.Reset reset) {
        throw new IllegalStateException(
                "epoch=" + state.term() + " is led by " + state.self + " and by " + reset.from());
    }

    @Override
    Role onAppendReply(Message.AppendReply reply) {
        Progress follower = followers.get(reply.from());
        if (follower != null) {
            replication.onAppendReply(follower, reply);
        }
        return this;
    }

    @Override
    Role onBatchesSent(Input.BatchesSent fed) {
        Progress follower = followers.get(fed.to());
        if (follower != null) {
            follower.sentBatches(fed.fromOffset(), fed.nextOffset(), fed.bytes());
        }
        return this;
    }

    @Override
    Role onPropose(Input.Propose propose) {
        if (admission() != RaftNode.Admission.OPEN) {
            return this; // the lease has ended since the driver checked it
        }
        append(dataBatches(propose.recordCounts()));
        return this;
    }

    @Override
    Role onCopy(Input.Copy copy) {
        if (mayCopy()
                && copy.epoch() == state.term()
                && state.rules.continuesCopy(copy.expectedEnd(), state.log.end())) {
            append(dataBatches(copy.offsetCounts()));
        }
        return this;
    }

    @Override
    Role onPromote(Input.Promote promote) {
        if (awaitsPromotionBatch()) {
            if (promote.openTransactions() > 0) {
                append(dataBatches(Collections.nCopies(promote.openTransactions(), 1)));
            }
            append(List.of(controlBatch(new Control.Voters(state.membership()))));
        }
        return this;
    }

    @Override
    Role onNewEra() {
        if (!state.rules.leaderKeepsItsEra()) {
            state.eras.enterNewest();
        }
        leavesEraAtMs = Math.min(leavesEraAtMs, state.nowMs() + state.settings.transferMs());
        return this;
    }

    private List<Batch> dataBatches(List<Integer> offsetCounts) {
        List<Batch> batches = new ArrayList<>();
        long base = state.log.end();
        for (int offsets : offsetCounts) {
            batches.add(new Batch(state.term(), base, base + offsets, Control.DATA));
            base += offsets;
        }
        return batches;
    }

    private Batch controlBatch(Control control) {
        long base = state.log.end();
        return new Batch(state.term(), base, base + 1, control);
    }

    private void append(List<Batch> batches) {
        if (ownStart == UNKNOWN) {
            ownStart = state.log.end();
        }
        state.persist(batches, 0);
    }

    @Override
    Role onTransfer(Input.Transfer transfer) {
        if (handOver == null
                && !transfer.to().equals(state.self)
                && state.membership().contains(transfer.to())) {
            handOver = new HandOver(transfer.to(), state.nowMs() + state.settings.transferMs());
        }
        return this;
    }

    @Override
    Role onDeleteRecords(Input.DeleteRecords delete) {
        state.advanceStarts(state.log
                .starts()
                .deletedBelow(Math.min(delete.logStart(), state.log.highWatermark()), delete.explicitly()));
        return this;
    }

    @Override
    Role onDropLocal(Input.DropLocal drop) {
        if (leadsWithLease() && state.log.starts().covers(inheritedStarts)) {
            state.advanceStarts(state.rules.afterDrop(state.log.starts(), drop.localStart()));
        }
        return this;
    }

    RaftNode.Admission admission() {
        // Clients give up after this refusal, so a leader whose partition may be promoted already lets them wait.
        if (state.isInMirroredEpoch() && hasLease() && !state.eras.knowsEraAfter(state.term())) {
            return RaftNode.Admission.READ_ONLY;
        }
        return mayAppend() && state.rules.acceptsProducers(state.logNamesVoters())
                ? RaftNode.Admission.OPEN
                : RaftNode.Admission.PARKED;
    }

    boolean mayCopy() {
        return state.rules.copiesIn(state.term())
                && !state.logNamesVoters()
                && !state.eras.knowsEraAfter(state.term())
                && mayAppend();
    }

    boolean awaitsPromotionBatch() {
        return Eras.isPromoted(state.term()) && !state.logNamesVoters() && mayAppend();
    }

    private boolean mayAppend() {
        return handOver == null && hasLease() && !state.log.isChanging();
    }

    private boolean writesOwnEntries() {
        return state.rules.writesOwnEntries(state.logNamesVoters());
    }

    boolean hasLease() {
        return hasLease(majorityEchoMs());
    }

    private boolean hasLease(long echoMs) {
        boolean handedOver = handOver != null && handOver.sent();
        boolean withdrawn = state.links().ownAnnouncedEpoch() != state.term();
        return state.rules.hasLease(leaseEndMs(echoMs), state.nowMs(), handedOver, withdrawn);
    }

    long leaseEndMs() {
        return leaseEndMs(majorityEchoMs());
    }

    private long leaseEndMs(long echoMs) {
        return state.rules.leaseEnd(echoMs, state.nowMs(), state.settings.leaseMs());
    }

    private long majorityEchoMs() {
        return Lease.majorityEchoMs(state.membership(), state.self, followers, state.links(), state.nowMs());
    }

    @Override
    boolean leadsWithLease() {
        return hasLease();
    }

    /** The condition of the lease, for checks on other threads. */
    LeaseCondition leaseCondition() {
        boolean handedOver = handOver != null && handOver.sent();
        List<ReplicaId> voters = state.membership().voters();
        LeaseCondition known = lastCondition;
        if (known == null || !known.hasSame(handedOver, voters.size(), index -> leaseVoter(voters.get(index)))) {
            known = new LeaseCondition(
                    state.term(),
                    state.settings.leaseMs(),
                    handedOver,
                    voters.stream().map(this::leaseVoter).toList());
            lastCondition = known;
        }
        return known;
    }

    private LeaseCondition.Voter leaseVoter(ReplicaId voter) {
        boolean self = voter.equals(state.self);
        Progress follower = self ? null : followers.get(voter);
        return new LeaseCondition.Voter(
                voter.broker(), self, follower == null ? Progress.NO_SESSION : follower.followsSession());
    }

    /** The progress of each follower. */
    List<RaftNode.FollowerStatus> followerStatus() {
        List<RaftNode.FollowerStatus> all = new ArrayList<>(followers.size());
        for (Progress follower : followers.values()) {
            all.add(new RaftNode.FollowerStatus(follower.replica(), follower.match(), isConnectedVoter(follower)));
        }
        return all;
    }

    /**
     * Whether everything that the log held at the election is committed (rule C2), and whatever was deleted before the
     * election is deleted here, too (rule M6).
     */
    boolean hasCommittedInheritedLog() {
        return state.log.highWatermark() >= electedEnd && state.log.starts().covers(inheritedStarts);
    }

    /**
     * Whether no later leader can inherit a higher local start. A former leader may have raised its own, and died
     * before another replica learned of that (rule U34).
     */
    boolean knowsHighestLocalStart() {
        long own = state.log.starts().localStart();
        return connectedVoters() == state.membership().size()
                && followers.values().stream()
                        .allMatch(follower -> follower.recordedStarts().localStart() <= own);
    }

    /** The number of voters that follow on a live link, plus this replica (rule A4). */
    int connectedVoters() {
        int count = 1;
        for (Progress follower : followers.values()) {
            count += isConnectedVoter(follower) ? 1 : 0;
        }
        return count;
    }

    private boolean isConnectedVoter(Progress follower) {
        Links links = state.links();
        var broker = follower.replica().broker();
        return state.membership().contains(follower.replica())
                && links.isAlive(broker)
                && follower.hasRepliedInSession(links.session(broker));
    }

    @Override
    Role onStorageProgress() {
        state.cutIfNotWriting();
        return this;
    }

    @Override
    Role advance() {
        syncFollowers();
        long now = state.nowMs();
        boolean announced = state.links().ownAnnouncedEpoch() == state.term();
        // The driver needs a moment to announce the leadership. If it is still not announced after an election timeout,
        // the driver has withdrawn it before this replica noticed.
        boolean late = now - electedMs >= state.settings.electionTimeoutMs();
        boolean withdrawn = !announced && (wasAnnounced || late);
        wasAnnounced |= announced;
        long echoMs = majorityEchoMs();
        majorityMs = Math.max(majorityMs, echoMs);
        if (withdrawn || state.rules.stepsDown(majorityMs, now, state.links().silenceTimeoutMs())) {
            return stepDown();
        }
        int connectedVoters = connectedVoters();
        if (state.rules.stepsDownForHungDisk(
                state.diskHangs(), connectedVoters - 1, state.membership().size())) {
            // A leader that has just accepted batches steps down a moment later. So the driver can first note who waits
            // for them.
            if (!state.hasPendingPersists()) {
                return stepDown();
            }
            state.wakeAt(now + 1);
        }
        boolean hasLease = hasLease(echoMs);
        hadLease = hasLease;
        inheritStart();
        commit();
        acknowledge(hasLease);
        nextVoters = null;
        if (hasLease) {
            changeMembership();
        }
        // A killed broker counts as dead before the lease ends, and nothing else would wake an idle leader later.
        if (!hasLease || connectedVoters < Quorum.majority(state.membership().size())) {
            state.wakeAt(Math.min(majorityMs + 2 * state.links().silenceTimeoutMs(), now + state.settings.staggerMs()));
        }
        replication.replicateTo(followers.values());
        if (handOver != null) {
            return continueHandOver(handOver);
        }
        return state.eras.knowsEraAfter(state.term()) ? leaveEra() : this;
    }

    /** Y3: the next leader could not commit this one's tail without a further batch (rule Y4). */
    private Role leaveEra() {
        if (state.log.highWatermark() < state.log.end() && state.nowMs() < leavesEraAtMs) {
            state.wakeAt(leavesEraAtMs);
            return this;
        }
        return standAgain();
    }

    private Role stepDown() {
        state.withdrawLeadership(state.term());
        state.forgetLeader();
        return new Follower(state).electAfter(state.settings.retryAfter(state.random()));
    }

    /**
     * Updates the followers: the voters of the newest membership, the target's voters that are to be added, and the
     * learners.
     */
    private void syncFollowers() {
        if (!state.membership().equals(followedMembership) || !state.target().equals(followedTarget)) {
            followedMembership = state.membership();
            followedTarget = state.target();
            Map<ReplicaId, Progress> before = new LinkedHashMap<>(followers);
            followers.clear();
            trackFollowers(followedMembership.voters(), before);
            trackFollowers(followedTarget.voters(), before);
            trackFollowers(followedTarget.learners(), before);
        }
        for (Progress follower : followers.values()) {
            boolean isNew = follower.updateSession(
                    state.links().session(follower.replica().broker()));
            if (isNew && hadLease) {
                // T2: the echoes of the former session are gone, and an idle leader has not seen the last ones.
                majorityMs = state.nowMs();
            }
        }
    }

    private void trackFollowers(Collection<ReplicaId> replicas, Map<ReplicaId, Progress> before) {
        for (ReplicaId replica : replicas) {
            if (!replica.equals(state.self) && !followers.containsKey(replica)) {
                Progress known = before.get(replica);
                followers.put(replica, known == null ? new Progress(replica, state.log.written()) : known);
            }
        }
    }

    /**
     * Commits what a majority has flushed (sections 5.3 and 5.4.2; rules A2, A3, L2), and finds the log start that a
     * majority has recorded (rule M6).
     */
    private void commit() {
        Membership membership = state.membership();
        if (membership.size() == 0) {
            return;
        }
        long flushedByMajority = Quorum.reachedByMajority(matchOffsets(membership));
        int epoch = state.log.epochs().epochBefore(flushedByMajority);
        if (flushedByMajority > state.log.highWatermark()
                && state.rules.mayCommit(epoch, state.term(), membership.size())) {
            state.log.commitTo(flushedByMajority);
        }
        if (state.isInMirroredEpoch() && state.log.highWatermark() < electedEnd) {
            new InheritedTail(state, followers.values()).commit(matchOffsets(membership));
        }
        long[] starts = logStarts(membership);
        state.advanceMajorityStart(
                state.rules.recordedStart(logStart(state.recordedStarts()), Quorum.reachedByMajority(starts)));
    }

    private long[] matchOffsets(Membership membership) {
        long[] matches = new long[membership.size()];
        int at = 0;
        for (ReplicaId voter : membership.voters()) {
            matches[at++] = voter.equals(state.self)
                    ? state.rules.leaderMatch(state.log.written(), state.log.flushed())
                    : progress(voter).match();
        }
        return matches;
    }

    private long[] logStarts(Membership membership) {
        long[] starts = new long[membership.size()];
        int at = 0;
        for (ReplicaId voter : membership.voters()) {
            starts[at++] = logStart(
                    voter.equals(state.self)
                            ? state.recordedStarts()
                            : progress(voter).recordedStarts());
        }
        return starts;
    }

    /**
     * Rule U5: once the log start is explicit, a voter without it has recorded nothing that would survive an election.
     */
    private long logStart(Starts recorded) {
        return state.log.starts().isExplicit() ? recorded.explicitLogStart() : recorded.localStart();
    }

    private Progress progress(ReplicaId voter) {
        Progress follower = followers.get(voter);
        if (follower == null) {
            throw new IllegalStateException("voter=" + voter + " is not a follower of this leader");
        }
        return follower;
    }

    /** A4, T2: lets the driver answer producers. The lease is checked at this moment; without one, the answers wait. */
    private void acknowledge(boolean hasLease) {
        if (!hasLease || state.ackThrough() >= state.log.highWatermark()) {
            return;
        }
        long[] matches = matchOffsets(state.membership());
        long onMinInsync = matches.length < state.minInsync() ? 0 : Quorum.reachedBy(matches, state.minInsync());
        state.advanceAckThrough(state.rules.ackThrough(state.log.highWatermark(), onMinInsync));
    }

    private void changeMembership() {
        if (handOver != null || !membershipChange.isNeeded() || !prepareChangeOfVoters()) {
            return;
        }
        MembershipChange.Step step = membershipChange.next(followers.values(), this::isConnectedVoter);
        if (step.transferTo() != null) {
            onTransfer(new Input.Transfer(step.transferTo()));
        } else if (!writesOwnEntries()) {
            nextVoters = step.membership();
        } else if (step.membership() != null) {
            append(List.of(controlBatch(new Control.Voters(step.membership()))));
            syncFollowers();
        }
    }

    /** Returns whether the voters may change now. */
    private boolean prepareChangeOfVoters() {
        if (!writesOwnEntries()) {
            return hasSettledEra();
        }
        boolean ownCommitted = state.isOnlyVoter() || (ownStart != UNKNOWN && state.log.highWatermark() > ownStart);
        if (!ownCommitted && ownStart == UNKNOWN && !wroteLeaderChange) {
            wroteLeaderChange = true;
            append(List.of(controlBatch(Control.LEADER_CHANGE))); // M3: a change needs a committed batch of this epoch
            return false;
        }
        return state.rules.mayChangeMembership(state.log.membershipCommitted(), ownCommitted);
    }

    /** Y5: whether this leader is in the newest mirrored era that it knows, and no voter of a former era is needed any more. */
    boolean hasSettledEra() {
        return state.isInMirroredEpoch()
                && !state.eras.knowsEraAfter(state.term())
                && state.rules.mayLeaveEra(Quorum.reachedByMajority(matchOffsets(state.membership())), electedEnd);
    }

    Optional<Membership> nextVoters() {
        return Optional.ofNullable(nextVoters);
    }

    /**
     * C6: continues a hand-over. New produce requests wait from its beginning. The target gets {@code TakeOver} when it
     * has the whole log. If it does not get that far in time, this leader goes on. If it got {@code TakeOver} and does
     * not lead in time, this leader becomes a candidate in a new epoch.
     */
    private Role continueHandOver(HandOver transfer) {
        state.wakeAt(transfer.untilMs());
        Progress target = followers.get(transfer.to());
        boolean late = state.nowMs() >= transfer.untilMs();
        if (target == null || late) {
            handOver = null;
            state.nextOwnHandOverMs = state.nowMs() + state.settings.pauseAfterFailedTransferMs();
            state.notice(Output.Notice.TRANSFER_FAILED);
            // T3: the target may still act on the TakeOver. In this epoch, that would violate the lease. In a new
            // epoch, the TakeOver is void.
            return transfer.sent() ? standAgain() : this;
        }
        boolean atEnd = target.match() == state.log.end() && state.log.flushed() == state.log.end();
        if (!transfer.sent() && state.rules.mayHandOver(atEnd, state.log.highWatermark() == state.log.end())) {
            handOver = transfer.markSent();
            state.send(new Message.TakeOver(state.self, transfer.to(), state.term(), state.log.highWatermark()));
        }
        return this;
    }

    /** Begins an election in which the followers vote at once, because their own leader asks. */
    private Role standAgain() {
        state.eras.enterNewest();
        if (!state.logNamesVoters() && !state.mayStand()) {
            return stepDown();
        }
        state.withdrawLeadership(state.term());
        int epoch = state.term();
        return Candidate.startElection(state, epoch);
    }

    /** A hand-over under way: the target, the deadline, and whether {@code TakeOver} has been sent. */
    private record HandOver(ReplicaId to, long untilMs, boolean sent) {
        HandOver(ReplicaId to, long untilMs) {
            this(to, untilMs, false);
        }

        HandOver markSent() {
            return new HandOver(to, untilMs, true);
        }
    }
}
