package barnabas.consensus;

import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Appends what the leader of its epoch sends, and becomes a candidate when it is no longer in touch with a leader
 * (rules A1, A2, T5). Learners are followers too, and so are replicas that do not know a leader yet.
 */
final class Follower extends Role {
    private static final long NOT_SET = Long.MAX_VALUE;
    private static final long UNKNOWN = -1;

    private record Difference(int term, long logGeneration, long endOffset) {}

    /**
     * Up to this offset, the log is the same as the leader's. Only appends of the current epoch can confirm that
     * (rule A2).
     */
    private long verified;

    private long leaderCommit;
    private long reportedAck = UNKNOWN;
    private Starts reportedStarts = Starts.ZERO;
    private long soundAtOffset = UNKNOWN;
    /** The newest position of a leader that lies within this log, and that this log does not have (rule M7). */
    private @Nullable Difference difference;

    private long electionAtMs = NOT_SET;
    private long reportAtMs = Long.MIN_VALUE;
    /** The candidate that got this replica's vote or pre-vote. The wait for it ends if its broker dies. */
    private @Nullable ReplicaId votedFor;

    /** The candidates that this replica has refused for their logs since it lost its leader. */
    private final Set<ReplicaId> refusedCandidates = new HashSet<>();

    private boolean wasChanging;

    /** Whether the leader's {@code TakeOver} has come before the metadata with the leader's era (rule Y5). */
    private boolean takesOverInNextEra;

    Follower(ReplicaState state) {
        super(state);
        state.eras.enterNewest();
    }

    @Override
    RaftNode.Kind kind() {
        return RaftNode.Kind.FOLLOWER;
    }

    @Override
    Role onAppend(Message.Append append) {
        ReplicaLog log = state.log;
        if (log.isChanging()) {
            return this; // the leader continues when this replica reports that its log is ready
        }
        if (!log.matches(append.previous())) {
            if (append.previous().endOffset() <= log.highWatermark()
                    && append.previous().endOffset() >= log.start()) {
                return resignOnContradiction();
            }
            if (append.previous().endOffset() >= log.start()
                    && append.previous().endOffset() <= log.end()) {
                difference = new Difference(
                        append.term(), log.generation(), append.previous().endOffset());
            }
            reply(append.previous().endOffset(), false, log.hintFor(append.previous()));
            return this;
        }
        if ((state.integrity() != LogIntegrity.SOUND || state.isCopyingAgain()) && soundAtOffset == UNKNOWN) {
            soundAtOffset = append.leaderEnd(); // M5: the replica is sound again when it reaches this end
        }
        return appendMissing(append);
    }

    private Role appendMissing(Message.Append append) {
        ReplicaLog log = state.log;
        List<Batch> missing = log.missing(append.batches(), state.rules);
        long divergence = log.divergenceInGap(append.previous(), append.batches());
        if (divergence != ReplicaLog.NO_CUT
                && (missing.isEmpty() || divergence < missing.get(0).baseOffset())) {
            return truncateAt(divergence);
        }
        if (!missing.isEmpty() && missing.get(0).baseOffset() < log.end() && !log.spansLocalStart(missing.get(0))) {
            return truncateAt(missing.get(0).baseOffset());
        }
        if (!missing.isEmpty()) {
            if (hasUncommittedGap(append, missing)) {
                return resignOnContradiction();
            }
            state.persist(missing, append.commit());
        }
        long end = append.batches().isEmpty()
                ? append.previous().endOffset()
                : append.batches().getLast().nextOffset();
        verified = Math.max(verified, end);
        leaderCommit = Math.max(leaderCommit, append.commit());
        commit();
        state.advanceStarts(append.starts());
        checkSoundAgain();
        if (missing.isEmpty()) {
            reply(append.previous().endOffset(), true, Position.START);
        } // else the reply follows when these batches are flushed
        return this;
    }

    /** A1: truncates the log where it differs from the leader's, but never removes anything that is committed. */
    private Role truncateAt(long offset) {
        if (offset < state.log.highWatermark()) {
            return resignOnContradiction();
        }
        state.log.requestCut(offset);
        return this;
    }

    /** M7: whether offsets are missing above the leader's high watermark. Compaction can leave gaps only below it. */
    private boolean hasUncommittedGap(Message.Append append, List<Batch> missing) {
        long end = state.log.end();
        for (Batch batch : missing) {
            if (batch.baseOffset() > end && batch.baseOffset() > append.commit()) {
                return true;
            }
            end = batch.nextOffset();
        }
        return false;
    }

    private Role resignOnContradiction() {
        state.notice(Output.Notice.CONTRADICTION);
        return new Resigned(state);
    }

    @Override
    Role onReset(Message.Reset reset) {
        ReplicaLog log = state.log;
        if (log.isRebuilding() || log.isWriting()) {
            return this; // L6: the leader repeats the reset
        }
        // M6: a log that contains the start stays. The leader may yet count its acknowledgement of what follows.
        boolean behindStart = reset.start().endOffset() > log.highWatermark() && !log.matches(reset.start());
        boolean hasRecords = log.end() > Math.max(log.start(), reset.start().endOffset());
        if (behindStart || (hasRecords && lacksOffsetsBelow(reset.tombstonesBelow()))) {
            state.resetLog(reset, !behindStart);
            verified = 0;
            soundAtOffset = UNKNOWN;
        } else {
            reply(log.end(), false, log.position()); // the reset arrived late or twice
        }
        return this;
    }

    /** M7: whether it is certain that this log does not have all that the leader's has had below an offset. */
    private boolean lacksOffsetsBelow(long offset) {
        return state.log.end() < offset
                || (difference != null
                        && difference.term() == state.term()
                        && difference.logGeneration() == state.log.generation()
                        && difference.endOffset() <= offset);
    }

    @Override
    Role onTakeOver(Message.TakeOver takeOver) {
        leaderCommit = Math.max(leaderCommit, takeOver.commit());
        commit();
        takesOverInNextEra = !state.logNamesVoters() && !state.mayStand();
        return takeOver();
    }

    private Role takeOver() {
        if (!state.mayStand()
                || !state.rules.mayVote(state.integrity())
                || state.log.isChanging()
                || state.diskHangs()) {
            return this;
        }
        return Candidate.startTakeOver(state);
    }

    @Override
    Role onNewEra() {
        state.eras.enterNewest();
        return takesOverInNextEra ? takeOver() : this;
    }

    @Override
    Role onStorageProgress() {
        state.cutIfNotWriting();
        commit();
        checkSoundAgain(); // BEFORE the reply, which reports it: an idle leader does not ask again
        boolean changed = wasChanging && !state.log.isChanging();
        wasChanging = state.log.isChanging();
        if (changed && state.leader() != null) {
            // The log is ready again. This reply lets the leader continue from the log's end at once.
            reply(state.log.end(), false, state.log.position());
        } else if (acked() > reportedAck || !reportedStarts.covers(state.recordedStarts())) {
            reply(verified, true, Position.START);
        }
        return this;
    }

    /**
     * Rules L8, M5: the replica is sound again when it has flushed all that the leader had at some time after the
     * restart.
     */
    private void checkSoundAgain() {
        state.checkCopiedAgain();
        if (soundAtOffset != UNKNOWN && acked() >= soundAtOffset) {
            state.markSound();
        }
    }

    private void commit() {
        long to = state.rules.followerCommit(leaderCommit, verified, state.log.flushed());
        state.log.commitTo(Math.min(to, state.log.end()));
    }

    private long acked() {
        return state.rules.acked(state.log.written(), state.log.flushed(), verified);
    }

    private void reply(long requestedOffset, boolean matched, Position hint) {
        ReplicaId leader = state.leader();
        if (leader == null) {
            return;
        }
        state.isUnnoticed = false;
        reportedAck = acked();
        reportedStarts = state.recordedStarts();
        state.send(new Message.AppendReply(
                state.self,
                leader,
                state.term(),
                requestedOffset,
                matched,
                matched ? reportedAck : 0,
                hint,
                state.rules.isSound(state.integrity()),
                state.log.highWatermark(),
                reportedStarts));
    }

    @Override
    void skipTurnOf(ReplicaId refused) {
        if (state.membership().contains(refused)) {
            refusedCandidates.add(refused);
        }
        electionAtMs = Math.min(electionAtMs, state.nowMs() + rank() * state.settings.staggerMs());
    }

    @Override
    void deferElectionFor(ReplicaId candidate) {
        votedFor = candidate;
        long holdMs = state.settings.voteHoldMs()
                + rank() * state.settings.staggerMs()
                + state.settings.retryAfter(state.random());
        electionAtMs = state.nowMs() + state.electionStretch() * holdMs;
    }

    /**
     * T5: this replica's rank among the live voters that it has not refused. The replica waits
     * this many times {@code staggerMs}.
     */
    private long rank() {
        long rank = 0;
        for (ReplicaId voter : state.candidateOrder()) {
            if (voter.equals(state.self)) {
                return rank;
            }
            if (state.links().isAlive(voter.broker()) && !refusedCandidates.contains(voter)) {
                rank++;
            }
        }
        return rank;
    }

    /**
     * T5: brokers open thousands of new replicas at different speeds, so {@code staggerMs} is too short. The fastest
     * broker would try all elections in vain, then win too many, and have to hand them over.
     */
    private boolean leavesFirstElectionToOthers() {
        return state.term() == 0 && state.nowMs() < state.firstTurnEndMs() && rank() > 0;
    }

    /** Sets the pause before this replica tries to be elected again. */
    Follower electAfter(long waitMs) {
        electionAtMs = state.rules.retriesElection() ? state.nowMs() + waitMs : NOT_SET - 1;
        return this;
    }

    /**
     * Rules L8, M5: after a restart, the log may hold less than this replica has acknowledged, even in the current
     * session. A leader that has nothing to send would not notice. So the replica reports the end of its log until the
     * leader asks.
     */
    private void reportLogEnd() {
        if (state.integrity() == LogIntegrity.SOUND || soundAtOffset != UNKNOWN || state.log.isChanging()) {
            return;
        }
        if (state.nowMs() >= reportAtMs) {
            reportAtMs = state.nowMs() + state.settings.resendMs();
            state.followAnnounced();
            reply(state.log.end(), false, state.log.position());
        }
        state.wakeAt(reportAtMs);
    }

    /** A7: what the leader sent before this replica was open is lost, and the leader repeats it only slowly. */
    private void reportOpening() {
        if (state.isUnnoticed && !state.log.isChanging()) {
            reply(state.log.end(), false, state.log.position());
        }
    }

    @Override
    Role advance() {
        state.cutIfNotWriting();
        wasChanging |= state.log.isChanging();
        if (state.hasLiveLeader()) {
            votedFor = null;
            refusedCandidates.clear();
            electionAtMs = NOT_SET;
            reportLogEnd();
            reportOpening();
            return this;
        }
        if (!state.membership().contains(state.self) || !state.rules.mayVote(state.integrity())) {
            return this;
        }
        if (leavesFirstElectionToOthers()) {
            state.wakeAt(state.firstTurnEndMs());
            return this;
        }
        if (electionAtMs == NOT_SET) {
            electionAtMs = state.isOnlyVoter() ? state.nowMs() : state.nowMs() + rank() * state.settings.staggerMs();
        }
        if (votedFor != null && !state.links().isAlive(votedFor.broker())) {
            votedFor = null;
            electionAtMs = Math.min(electionAtMs, state.nowMs() + rank() * state.settings.staggerMs());
        }
        if (state.nowMs() < electionAtMs) {
            state.wakeAt(electionAtMs);
            return this;
        }
        if (!state.mayBeCandidate()) {
            electionAtMs = state.nowMs()
                    + (state.diskHangs() ? state.settings.electionTimeoutMs() : state.settings.retryMinMs());
            state.wakeAt(electionAtMs);
            return this;
        }
        return Candidate.startPreVote(state);
    }
}
