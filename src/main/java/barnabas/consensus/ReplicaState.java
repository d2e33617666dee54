package barnabas.consensus;

import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state that a replica keeps when its role changes: its log, epoch and vote, and the leader that it knows. It also
 * collects the output of the current input. Decisions are made in the roles.
 */
final class ReplicaState {
    final ReplicaId self;
    final Settings settings;
    final Rules rules;
    final ReplicaLog log;
    final Ballot ballot;
    final KnownEras eras = new KnownEras();

    private final DiskWatch disk;
    private LogIntegrity integrity;
    private Input.Target target = new Input.Target(List.of(), Set.of());
    private int minInsync = 1;
    private long tombstonesRemovedBelow;
    /** Where the log ended before a reset for tombstones, until it reaches that far again (rule M7). */
    private @Nullable Position discardedEnd;

    private @Nullable ReplicaId leader;
    private int leaderEpoch = Links.NO_EPOCH;
    /** Whether the replica had taken part in an epoch before it was opened. */
    private final boolean restarted;
    /**
     * How many election attempts in a row were not answered in time. That happens when many partitions elect at once,
     * and more requests would make it worse.
     */
    private int timedOutElections;

    /** How many epochs this replica has entered since it last knew a leader. Epochs that it has missed do not count. */
    private int epochsWithoutLeader;

    /** Outlasts a leadership, because a hand-over that fails can end in an election that this replica wins. */
    long nextOwnHandOverMs = Long.MIN_VALUE;

    /** Whether the replica has neither received a message nor reported to a leader since it was opened (rule A7). */
    boolean isUnnoticed = true;

    private long firstStepMs = Links.NEVER;
    private Starts recordedStarts;
    private long ackThrough;
    private long majorityStart;

    private StepContext context = new StepContext(0, 0, NoLinks.LINKS, 0);
    private final List<Message> unsent = new ArrayList<>();
    private final List<Output.Persist> persists = new ArrayList<>();
    private final List<Output.SendBatches> batchSends = new ArrayList<>();
    private final List<Output.Notice> notices = new ArrayList<>();
    private Output.@Nullable Leadership leadership;
    private Output.@Nullable Cut cut;
    private Output.@Nullable NewLog reset;
    private long wakeAtMs = Output.NO_WAKE;

    ReplicaState(RestoredState restored, Settings settings, Rules rules) {
        this.self = restored.self();
        this.settings = settings;
        this.rules = rules;
        this.log = new ReplicaLog(restored);
        int openingTerm =
                rules.openingTerm(restored.stored().term(), log.position().epoch());
        this.ballot = new Ballot(restored.stored(), openingTerm);
        this.restarted = ballot.term() > 0;
        this.integrity = restored.integrity();
        this.disk = new DiskWatch(settings.hungDiskMs());
        this.recordedStarts = restored.stored().starts();
        this.ackThrough = log.highWatermark();
    }

    /** Sets the circumstances of the next input. */
    void beginStep(StepContext now) {
        context = now;
        firstStepMs = firstStepMs == Links.NEVER ? now.nowMs() : firstStepMs;
        wakeAtMs = Output.NO_WAKE;
    }

    long nowMs() {
        return context.nowMs();
    }

    /** Until then, the first election of a new partition is left to its first voter (rule T5). */
    long firstTurnEndMs() {
        return firstStepMs + settings.firstTurnMs();
    }

    long random() {
        return context.random();
    }

    Links links() {
        return context.links();
    }

    int term() {
        return ballot.term();
    }

    Membership membership() {
        Membership newest = log.newestMembership();
        return newest.size() == 0
                ? eras.voters()
                : rules.effectiveMembership(newest, log.membershipBefore(log.highWatermark()));
    }

    /** False for a mirrored partition until its promotion batch (rule Y2). */
    boolean logNamesVoters() {
        return log.newestMembership().size() > 0;
    }

    /** An ordinary partition that has used up its epochs stays ordinary (rule Y1). */
    boolean isInMirroredEpoch() {
        return Eras.isMirrored(term()) && !logNamesVoters();
    }

    /** The epoch in which this replica would stand for election (rule Y3). */
    int nextTerm() {
        return Math.max(term() + 1, eras.firstEpoch());
    }

    /** Whether this replica is a voter, and knows the voters of its next epoch (rules M7, Y3). */
    boolean mayStand() {
        return membership().contains(self)
                && !isCopyingAgain()
                && (logNamesVoters() || rules.mayStandIn(nextTerm(), eras.firstEpoch()));
    }

    boolean isOnlyVoter() {
        Membership membership = membership();
        return membership.size() == 1 && membership.contains(self);
    }

    /**
     * Whether this replica may become a candidate. It must be a voter by its own log, and this log must be neither
     * damaged nor changing. Unless it is the only voter, it must also have waited after a restart, and its disk must
     * not hang.
     */
    boolean mayBeCandidate() {
        return mayStand()
                && rules.mayVote(integrity)
                && !log.isChanging()
                && (isOnlyVoter() || !(refusesVotesAfterRestart() || diskHangs()));
    }

    /** Checks whether the disk hangs or answers again. A truncation or a reset may take any time. */
    void watchDisk() {
        boolean due = !ballot.isAllStored() || (!log.isRebuilding() && log.flushed() < log.end());
        long completions = ballot.storedSequence() + log.written() + log.flushed();
        if (disk.check(due, completions, context.diskAnswers(), nowMs())) {
            notice(disk.hangs() ? Output.Notice.DISK_HANGS : Output.Notice.DISK_ANSWERS);
        }
        wakeAt(disk.wakeAtMs());
    }

    /** Whether this replica, or another one on its broker, waits for a disk that hangs (rule T1). */
    boolean diskHangs() {
        return disk.hangs() || links().diskHangs();
    }

    /** The order in which voters become candidates (rule T5). A draining broker would soon hand over again. */
    List<ReplicaId> candidateOrder() {
        Set<BrokerId> draining = target().draining();
        return draining.isEmpty()
                ? membership().voters()
                : membership().voters().stream()
                        .sorted(Comparator.comparing(voter -> draining.contains(voter.broker())))
                        .toList();
    }

    /** Whether a live broker announces that it leads the partition, in this epoch or a later one (rule T1). */
    boolean hasLiveLeader() {
        ReplicaId known = leader;
        if (known != null && isLiveLeader(known)) {
            return true;
        }
        for (ReplicaId voter : membership().voters()) {
            if (isLiveLeader(voter)) {
                return true;
            }
        }
        return false;
    }

    boolean isLiveLeader(ReplicaId other) {
        return !other.equals(self)
                && links().isAlive(other.broker())
                && links().announcedEpoch(other.broker()) >= term();
    }

    /**
     * Adopts a newer epoch, and informs the leader of the old one (rule T1). If this replica was that leader, the
     * caller withdraws its announcement.
     */
    void adopt(int term, @Nullable ReplicaId newLeader) {
        ReplicaId old = leader;
        ballot.adopt(term);
        if (old != null && !old.equals(self) && !old.equals(newLeader)) {
            send(new Message.NewerEpoch(self, old, term));
        }
        leader = null;
        epochsWithoutLeader++;
        if (newLeader != null) {
            follow(newLeader);
        }
    }

    /**
     * Records that an attempt to be elected has ended.
     *
     * @return how many attempts in a row were not answered in time
     */
    int countFailedElection(boolean timedOut) {
        timedOutElections = timedOut ? timedOutElections + 1 : 0;
        return timedOutElections;
    }

    /** By this factor the times of an election are stretched (rule T5). */
    long electionStretch() {
        return Settings.stretchAfter(epochsWithoutLeader);
    }

    /** The pause before a candidate asks again, after so many requests or attempts without an answer (rule T5). */
    long electionPauseMs(int unanswered) {
        return Math.max(settings.retryAfter(random(), unanswered), electionStretch() * settings.retryAfter(random()));
    }

    void follow(ReplicaId newLeader) {
        leader = newLeader;
        timedOutElections = 0;
        epochsWithoutLeader = 0;
        leaderEpoch = term();
    }

    /** If no leader is known yet, follows the voter whose broker announces that it leads in this epoch. */
    void followAnnounced() {
        for (ReplicaId voter : membership().voters()) {
            if (leader == null && isLiveLeader(voter) && links().announcedEpoch(voter.broker()) == term()) {
                follow(voter);
            }
        }
    }

    void forgetLeader() {
        leader = null;
    }

    @Nullable ReplicaId leader() {
        return leader;
    }

    /** The latest epoch in which this replica has known a leader (rule C1). */
    int leaderEpoch() {
        return leaderEpoch;
    }

    boolean refusesVotesAfterRestart() {
        return restarted && nowMs() < rules.refusesUntilMs(links().observedSinceMs(), settings.electionTimeoutMs());
    }

    void send(Message message) {
        unsent.add(message);
    }

    /**
     * Hands batches to the journal, after those that were handed out before.
     *
     * @param gapsBelow offsets may be missing before batches that begin at this offset or below (rule M7)
     */
    void persist(List<Batch> batches, long gapsBelow) {
        long expectedEnd = log.end();
        log.append(batches);
        persists.add(new Output.Persist(log.generation(), expectedEnd, List.copyOf(batches), gapsBelow));
    }

    /** Whether the output of this input has batches for the journal. */
    boolean hasPendingPersists() {
        return !persists.isEmpty();
    }

    void sendBatches(Output.SendBatches feed) {
        batchSends.add(feed);
    }

    void announce(boolean leads) {
        leadership = new Output.Leadership(term(), leads);
    }

    void withdrawLeadership(int epoch) {
        leadership = new Output.Leadership(epoch, false);
    }

    void notice(Output.Notice notice) {
        notices.add(notice);
    }

    /** L6: truncates the log if that is due and no write is under way. */
    void cutIfNotWriting() {
        if (log.requestedCut() != ReplicaLog.NO_CUT && !log.isRebuilding() && rules.mayCut(log.isWriting())) {
            cut = log.cut();
        }
    }

    /** @param discardsCommitted whether the log may have committed batches above the new start */
    void resetLog(Message.Reset to, boolean discardsCommitted) {
        boolean remembers = discardsCommitted && rules.remembersDiscardedLog();
        discardedEnd = remembers ? positionInVotes() : discardedEnd;
        reset = log.reset(to.start(), to.membership(), rules.logStartAfterReset(to.explicitLogStart()), remembers);
    }

    /** M7: the replica votes as if it still had the log that a reset has discarded. */
    Position positionInVotes() {
        return discardedEnd != null && discardedEnd.compareTo(log.position()) > 0 ? discardedEnd : log.position();
    }

    /** Whether the log is still shorter than before a reset. Its membership may be one of long ago then. */
    boolean isCopyingAgain() {
        return discardedEnd != null;
    }

    void checkCopiedAgain() {
        if (discardedEnd != null
                && !log.isRebuilding()
                && log.epochs().positionAt(log.flushed()).compareTo(discardedEnd) >= 0) {
            discardedEnd = null;
            if (integrity == LogIntegrity.SOUND) {
                notice(Output.Notice.SOUND_AGAIN);
            }
        }
    }

    /**
     * Ends a reset. The log start is stored AFTER the folders have been swapped, because the old log does not reach it.
     */
    void onResetDone(long generation) {
        if (log.isRebuilding() && generation == log.generation()) {
            log.onRebuilt(generation);
            ballot.setStarts(log.starts());
        }
    }

    void wakeAt(long timeMs) {
        wakeAtMs = Math.min(wakeAtMs, timeMs);
    }

    LogIntegrity integrity() {
        return integrity;
    }

    void markSound() {
        if (integrity != LogIntegrity.SOUND || isCopyingAgain()) {
            integrity = LogIntegrity.SOUND;
            discardedEnd = null;
            notice(Output.Notice.SOUND_AGAIN);
        }
    }

    /** Moves the starts, at most to the high watermark, and stores them. */
    void advanceStarts(Starts wanted) {
        if (log.advanceStarts(wanted)) {
            ballot.setStarts(log.starts());
        }
    }

    void onStored(long sequence) {
        ballot.onStored(sequence);
        if (ballot.isAllStored()) {
            recordedStarts = log.starts();
        }
    }

    Starts recordedStarts() {
        return recordedStarts;
    }

    void advanceAckThrough(long offset) {
        ackThrough = Math.max(ackThrough, offset);
    }

    long ackThrough() {
        return ackThrough;
    }

    void advanceMajorityStart(long offset) {
        majorityStart = Math.max(majorityStart, offset);
    }

    Input.Target target() {
        return target;
    }

    void target(Input.Target newTarget) {
        target = newTarget;
    }

    int minInsync() {
        return minInsync;
    }

    void minInsync(int replicas) {
        minInsync = replicas;
    }

    /** Compaction of this replica's log has removed tombstones below this offset (rule M7). */
    long tombstonesRemovedBelow() {
        return tombstonesRemovedBelow;
    }

    void tombstonesRemoved(long belowOffset) {
        tombstonesRemovedBelow = Math.max(tombstonesRemovedBelow, belowOffset);
    }

    /** Discards everything that has not been sent or written. */
    void discardOutput() {
        unsent.clear();
        persists.clear();
        batchSends.clear();
    }

    Output output() {
        boolean maySend = rules.maySend(ballot.isTermAndVoteStored());
        Output.Store store = ballot.takeUnstored();
        maySend = maySend && rules.maySend(ballot.isTermAndVoteStored());
        Output output = new Output(
                store,
                leadership,
                cut,
                reset,
                List.copyOf(persists),
                List.copyOf(batchSends),
                maySend ? List.copyOf(unsent) : List.of(),
                log.highWatermark(),
                ackThrough,
                log.starts(),
                majorityStart,
                List.copyOf(notices),
                wakeAtMs);
        leadership = null;
        cut = null;
        reset = null;
        persists.clear();
        batchSends.clear();
        notices.clear();
        if (maySend) {
            unsent.clear();
        }
        return output;
    }
}
