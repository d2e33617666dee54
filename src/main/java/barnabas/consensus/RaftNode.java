package barnabas.consensus;

import barnabas.model.LeaderEpochs;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs Raft for one replica of a partition. All decisions of the protocol are made here and in the {@link Role}s. The
 * driver passes in each event, and carries out the outputs in order.
 *
 * <pre>
 * follower  --not in touch with a leader (T5)--> candidate
 * candidate --elected--> leader
 * candidate --refused, timed out, or another leader found--> follower, which tries again
 * leader    --newer epoch, or leadership withdrawn by the driver--> follower
 * leader    --no majority for two election timeouts, or a disk that hangs--> follower
 * leader    --handed over, but the other replica does not lead (C6)--> candidate in the next epoch
 * leader    --a newer era of a mirrored partition (Y3)--> candidate in that era
 * any       --log contradicted (A1)--> resigned, until the driver opens the replica again
 * </pre>
 *
 * <p>A replica opens as a follower (L5). A single voter elects itself on its first tick.
 *
 * <p>Only one thread at a time may call it. It holds no records, so a broker can have thousands of replicas.
 */
public final class RaftNode {
    /** The roles of a replica. */
    public enum Kind {
        FOLLOWER,
        CANDIDATE,
        LEADER,
        RESIGNED
    }

    /** Whether the replica accepts proposals at this moment. */
    public enum Admission {
        /** The replica accepts proposals. */
        OPEN,
        /**
         * The replica leads, but it is handing over or has no lease. Let produce requests wait, up to their timeout.
         */
        PARKED,
        /** The replica leads a mirrored partition with a lease. Each offset there is the source's (rule Y9). */
        READ_ONLY,
        /** The replica does not lead. Answer with NOT_LEADER_OR_FOLLOWER. */
        CLOSED
    }

    /**
     * What readers and clients may know at one moment (rules C1, C2, C5).
     *
     * @param term the replica's epoch, which can be that of an election under way; not for clients
     * @param leader the leader, if one is known that may answer clients
     * @param leaderEpoch the epoch of the newest leader that this replica has known, or -1
     * @param leaseEndMs when the leader's lease ends unless more pings are echoed; {@link Links#NEVER} on other
     *     replicas
     * @param serves whether it leads and has a lease. Only then may it acknowledge batches, return the latest offset,
     *     and answer requests for consumer groups
     * @param knowsLatest whether it serves, and has committed everything that its log held at the election (rule C2)
     * @param connectedVoters how many voters are in touch, this one included. {@code min.insync.replicas} is compared
     *     with it before a write (rule A4)
     */
    public record Status(
            Kind kind,
            int term,
            Optional<ReplicaId> leader,
            int leaderEpoch,
            long leaseEndMs,
            boolean serves,
            boolean knowsLatest,
            int connectedVoters,
            Membership membership,
            LogIntegrity integrity,
            Starts starts,
            long highWatermark,
            long logEnd) {}

    /**
     * A follower, as its leader sees it.
     *
     * @param match the follower has flushed the leader's log up to here; -1 if it has not reported that in this session
     * @param connected whether it is a voter that follows on a live link
     */
    public record FollowerStatus(ReplicaId replica, long match, boolean connected) {}

    private final ReplicaState state;
    private final Voting voting;
    private Role role;

    public RaftNode(RestoredState restored, Settings settings) {
        this(restored, settings, new Rules());
    }

    RaftNode(RestoredState restored, Settings settings, Rules rules) {
        this.state = new ReplicaState(restored, settings, rules);
        this.voting = new Voting(state);
        this.role = new Follower(state);
    }

    /** Processes an input, and returns what the driver has to do. */
    public Output on(Input input, StepContext context) {
        state.beginStep(context);
        Role before = role;
        role = dispatch(input);
        role = voting.reconsiderPreVotes(role);
        state.watchDisk();
        Role settled = role.advance();
        while (settled != role) { // a single voter becomes candidate and leader at once
            role = settled;
            settled = role.advance();
        }
        if (before.kind() == Kind.LEADER && role.kind() == Kind.RESIGNED) {
            state.withdrawLeadership(state.term());
        }
        state.watchDisk(); // again, because the disk now owes answers to new writes
        return state.output();
    }

    /**
     * The short step of a proposal that is accepted. Nothing is committed, sent or shown to readers before its batches are
     * written, and that is a whole step.
     *
     * @return null, and nothing has changed, if the input needs a whole step
     */
    @Nullable Output onlyAppend(Input input, StepContext context) {
        if (!(input instanceof Input.Propose propose) || !(role instanceof Leader leader)) {
            return null;
        }
        state.beginStep(context);
        if (state.diskHangs()) {
            return null;
        }
        leader.onPropose(propose);
        if (!state.hasPendingPersists()) {
            return null;
        }
        state.watchDisk();
        return state.output();
    }

    /** The order in which the parts of an output have to be carried out. */
    List<Rules.Part> order() {
        return state.rules.order();
    }

    private Role dispatch(Input input) {
        return switch (input) {
            case Input.Received received -> receive(received.message(), received.session());
            case Input.Written written ->
                state.log.onWritten(written.generation(), written.endOffset()) ? role.onStorageProgress() : role;
            case Input.Flushed flushed ->
                state.log.onFlushed(flushed.generation(), flushed.endOffset()) ? role.onStorageProgress() : role;
            case Input.Propose propose -> role.onPropose(propose);
            case Input.BatchesSent fed -> role.onBatchesSent(fed);
            case Input.StateStored stored -> {
                state.onStored(stored.sequence());
                yield role.onStorageProgress();
            }
            case Input.CutDone done -> {
                state.log.onRebuilt(done.generation());
                yield role.onStorageProgress();
            }
            case Input.ResetDone done -> {
                state.onResetDone(done.generation());
                yield role.onStorageProgress();
            }
            case Input.LeaderAnnounced announced -> onLeaderAnnounced(announced);
            default -> onCommand(input);
        };
    }

    private Role onCommand(Input input) {
        return switch (input) {
            case Input.Target target -> {
                state.target(target);
                yield role;
            }
            case Input.MinInsync minInsync -> {
                state.minInsync(minInsync.replicas());
                yield role;
            }
            case Input.Transfer transfer -> role.onTransfer(transfer);
            case Input.DeleteRecords delete -> role.onDeleteRecords(delete);
            case Input.DropLocal drop -> role.onDropLocal(drop);
            case Input.TombstonesRemoved removed -> {
                state.tombstonesRemoved(removed.belowOffset());
                yield role;
            }
            case Input.Era era -> state.eras.learn(era) ? role.onNewEra() : role;
            case Input.Copy copy -> role.onCopy(copy);
            case Input.Promote promote -> role.onPromote(promote);
            // The rest happens when the role settles.
            default -> role;
        };
    }

    private Role onLeaderAnnounced(Input.LeaderAnnounced announced) {
        if (role.kind() == Kind.RESIGNED || announced.leader().equals(state.self)) {
            return role;
        }
        if (announced.epoch() < state.term()) {
            // T1: a leader of an older epoch has to know at once.
            state.send(new Message.NewerEpoch(state.self, announced.leader(), state.term()));
            return role;
        }
        return follow(announced.epoch(), announced.leader());
    }

    /** Makes this replica a follower of this leader in this epoch. */
    private Role follow(int epoch, ReplicaId leader) {
        if (epoch > state.term()) {
            boolean wasLeader = role.kind() == Kind.LEADER;
            int before = state.term();
            state.adopt(epoch, leader);
            if (wasLeader) {
                state.withdrawLeadership(before);
            }
            return role.toFollower();
        }
        if (role.kind() == Kind.LEADER) {
            throw new IllegalStateException("epoch=" + epoch + " is led by " + state.self + " and by " + leader);
        }
        state.follow(leader);
        return role.kind() == Kind.CANDIDATE ? role.toFollower() : role;
    }

    private Role receive(Message message, long session) {
        long newest = state.links().session(message.from().broker());
        if (role.kind() == Kind.RESIGNED
                || !state.rules.isAddressedTo(message.to(), state.self)
                || !state.rules.isCurrentSession(session, newest)) {
            return role;
        }
        state.isUnnoticed = false;
        if (message instanceof Message.VoteRequest request) {
            int before = state.term();
            boolean wasLeader = role.kind() == Kind.LEADER;
            Role next = voting.onVoteRequest(role, request);
            if (wasLeader && state.term() > before) {
                state.withdrawLeadership(before);
            }
            return next;
        }
        if (message instanceof Message.Append
                || message instanceof Message.Reset
                || message instanceof Message.TakeOver) {
            return onLeaderMessage(message);
        }
        if (message.term() > state.term()) {
            boolean wasLeader = role.kind() == Kind.LEADER;
            if (!wasLeader && state.hasLiveLeader()) {
                return role; // T3: in a later epoch it would be free to vote, while its leader's lease relies on it
            }
            int before = state.term();
            state.adopt(message.term(), null);
            Role follower = role.toFollower();
            if (wasLeader) {
                state.withdrawLeadership(before);
                // The sender may be about to win. The leader that it replaces must not overtake it.
                follower.deferElectionFor(message.from());
            }
            return follower;
        }
        if (message instanceof Message.VoteReply reply) {
            return role.onVoteReply(reply);
        }
        // A2: only acknowledgements of the leader's own epoch count.
        return message instanceof Message.AppendReply reply && reply.term() == state.term()
                ? role.onAppendReply(reply)
                : role;
    }

    private Role onLeaderMessage(Message message) {
        if (message.term() < state.term()) {
            state.send(new Message.NewerEpoch(state.self, message.from(), state.term()));
            return role;
        }
        role = follow(message.term(), message.from());
        if (message instanceof Message.Append append) {
            return role.onAppend(append);
        } else if (message instanceof Message.Reset reset) {
            return role.onReset(reset);
        }
        return role.onTakeOver((Message.TakeOver) message);
    }

    /** The current role. */
    public Kind kind() {
        return role.kind();
    }

    /** Whether the replica would accept a proposal at this moment. */
    public Admission admission(StepContext context) {
        state.beginStep(context);
        return role instanceof Leader leader ? leader.admission() : Admission.CLOSED;
    }

    /** Whether the replica would append batches of a mirror's source at this moment (rule Y6). */
    public boolean mayCopy(StepContext context) {
        state.beginStep(context);
        return role instanceof Leader leader && leader.mayCopy();
    }

    /** Whether the replica leads in a promoted epoch, and would accept {@link Input.Promote} at this moment (rule Y17). */
    public boolean awaitsPromotionBatch(StepContext context) {
        state.beginStep(context);
        return role instanceof Leader leader && leader.awaitsPromotionBatch();
    }

    /** The voters for which this leader wants a new era, as of the last input. Empty if it wants none now (rule Y5). */
    public Optional<Membership> nextVoters() {
        return role instanceof Leader leader ? leader.nextVoters() : Optional.empty();
    }

    /** Whether this replica leads a mirrored partition that needs no voter of a former era any more (rule Y5). */
    public boolean hasSettledEra() {
        return role instanceof Leader leader && leader.hasSettledEra();
    }

    /** The condition of the lease; empty if this replica does not lead. */
    public Optional<LeaseCondition> leaseCondition() {
        return role instanceof Leader leader ? Optional.of(leader.leaseCondition()) : Optional.empty();
    }

    /** The followers of a leader; empty on other replicas. */
    public List<FollowerStatus> followers(StepContext context) {
        state.beginStep(context);
        return role instanceof Leader leader ? leader.followerStatus() : List.of();
    }

    /** Whether this replica leads, and has committed everything that its log held at the election (rule C2). */
    public boolean hasCommittedInheritedLog() {
        return role instanceof Leader leader && leader.hasCommittedInheritedLog();
    }

    /** Whether a disk of this broker hangs, so that this replica does not lead if others can (rule T1). */
    public boolean diskHangs() {
        return state.diskHangs();
    }

    /** The voters by this replica's own log, committed or not (rule T6). */
    public Membership membership() {
        return state.membership();
    }

    /** False for a mirrored partition until its promotion batch (rule Y2). */
    public boolean logNamesVoters() {
        return state.logNamesVoters();
    }

    /** Whether the newest change of {@link #membership} is committed (rule M4). */
    public boolean membershipCommitted() {
        return state.log.membershipCommitted();
    }

    public Starts starts() {
        return state.log.starts();
    }

    /** The local start, with the epoch of the last batch before it. */
    public Position positionAtStart() {
        return state.log.epochs().positionAt(state.log.start());
    }

    /** The voters at the local start. */
    public Membership membershipAtStart() {
        return state.log.membershipBefore(state.log.start());
    }

    /** The epoch of the batch at the log start; {@link #leaderEpoch} if the log is empty (rule C3). */
    public int epochAtStart() {
        long start = state.log.start();
        return start < state.log.end() ? state.log.epochs().epochBefore(start + 1) : leaderEpoch();
    }

    /** Whether this replica leads, and each voter has reported a local start that is not above its own (rule U34). */
    public boolean knowsHighestLocalStart() {
        return role instanceof Leader leader && leader.knowsHighestLocalStart();
    }

    /** Only for a replica that leads. */
    public LeaderEpochs leaderEpochs() {
        return state.log.epochs().ofLeader(state.term(), state.log.end());
    }

    /** The replica's epoch, which can be that of an election under way. */
    public int term() {
        return state.term();
    }

    /** The leader in {@link #term}, which can be this replica; null if it is not known. */
    public @Nullable ReplicaId leader() {
        return state.leader();
    }

    /** The epoch of the newest leader that this replica has known, or -1 (rule C1). */
    public int leaderEpoch() {
        return state.leaderEpoch();
    }

    /** The current status. Reads the links and changes nothing. */
    public Status status(StepContext context) {
        state.beginStep(context);
        Leader leader = role instanceof Leader leads ? leads : null;
        boolean serves = leader != null && leader.hasLease();
        boolean leaderMayServe = leader != null || (role.kind() == Kind.FOLLOWER && state.hasLiveLeader());
        return new Status(
                role.kind(),
                state.term(),
                leaderMayServe ? Optional.ofNullable(state.leader()) : Optional.empty(),
                state.leaderEpoch(),
                leader == null ? Links.NEVER : leader.leaseEndMs(),
                serves,
                leader != null && serves && leader.hasCommittedInheritedLog(),
                leader == null ? 0 : leader.connectedVoters(),
                state.membership(),
                state.integrity(),
                state.log.starts(),
                state.log.highWatermark(),
                state.log.end());
    }
}
