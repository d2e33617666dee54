package barnabas.consensus;

import barnabas.model.Eras;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.List;

/**
 * The decisions that safety depends on, one method each. They are apart from the code that uses them, so that readers
 * find them on one page. A test breaks each of them in turn and checks that the simulation notices it.
 */
public class Rules {
    /** The parts of an {@link Output}, in the order in which {@link ReplicaLoop} has them carried out. */
    enum Part {
        STORE,
        ANNOUNCE,
        PUBLISH,
        CHANGE_LOG,
        SEND,
        ACKNOWLEDGE
    }

    private static final List<Part> ORDER = List.of(Part.values());

    /**
     * T1, C6: the links announce a new leader BEFORE they carry its messages, and readers see the end of a lease BEFORE
     * another replica learns that it may lead.
     */
    List<Part> order() {
        return ORDER;
    }

    /** L1, section 5.4.1: a voter votes only for a candidate whose log is not behind its own. */
    boolean isUpToDate(Position candidate, Position own) {
        return candidate.compareTo(own) >= 0;
    }

    /** T6, L4: a replica sends nothing in an epoch, and does not count its own vote, before both are flushed. */
    boolean maySend(boolean termAndVoteStored) {
        return termAndVoteStored;
    }

    /** L5: a replica opens as a follower, in the stored epoch or that of its log's last batch, whichever is later. */
    int openingTerm(int stored, int lastEpochInLog) {
        return Math.max(stored, lastEpochInLog);
    }

    /** M1: only the data directory that a message names may answer it. A wiped disk has lost its votes. */
    boolean isAddressedTo(ReplicaId to, ReplicaId self) {
        return to.equals(self);
    }

    /** T1: a message of an earlier session says nothing about the current one. */
    boolean isCurrentSession(long session, long newest) {
        return session == newest;
    }

    /**
     * T3: a replica in touch with a leader refuses to vote, unless this leader hands over or is the candidate itself.
     */
    boolean refusesWithLiveLeader(boolean hasLiveLeader, boolean handedOver, boolean leaderItself) {
        return hasLiveLeader && !handedOver && !leaderItself;
    }

    /**
     * T3: after a restart, a broker no longer knows which leaders it was in touch with. So its voters refuse to vote
     * for one election timeout.
     */
    long refusesUntilMs(long observedSinceMs, long electionTimeoutMs) {
        return observedSinceMs + electionTimeoutMs;
    }

    /** L8: a replica with a damaged log neither votes nor becomes a candidate. */
    boolean mayVote(LogIntegrity integrity) {
        return integrity != LogIntegrity.DAMAGED;
    }

    /** M5: whether a voter's vote counts in a majority. */
    boolean isSound(LogIntegrity integrity) {
        return integrity == LogIntegrity.SOUND;
    }

    /** T6, dissertation section 4.1: the newest membership in the log counts, committed or not. */
    Membership effectiveMembership(Membership newest, Membership committed) {
        return newest;
    }

    /**
     * L2: a new leader writes a batch of its own epoch if its log may end with uncommitted batches, unless it is the
     * only voter.
     */
    boolean writesLeaderChange(boolean endsAtCommitPoint, int voters) {
        return !endsAtCommitPoint && voters > 1;
    }

    /**
     * A3, section 5.4.2: a majority commits only batches of the leader's own epoch, and all before them. A single voter
     * commits what it has flushed.
     */
    boolean mayCommit(int batchEpoch, int term, int voters) {
        return batchEpoch == term || voters == 1;
    }

    /** A2, A3: how much of its own log a leader counts. */
    long leaderMatch(long written, long flushed) {
        return flushed;
    }

    /** A2: how much a follower acknowledges. */
    long acked(long written, long flushed, long verified) {
        return Math.min(flushed, verified);
    }

    /** A2: how much of the leader's high watermark a follower takes over. */
    long followerCommit(long leaderCommit, long verified, long flushed) {
        return Math.min(leaderCommit, Math.min(verified, flushed));
    }

    /**
     * A1: a follower truncates its log only where a batch differs. Otherwise, a late append could remove newer batches.
     */
    boolean conflicts(boolean held) {
        return !held;
    }

    /** L6: a truncation waits until no write is under way. */
    boolean mayCut(boolean writing) {
        return !writing;
    }

    /**
     * M3: one change at a time, and only after a batch of the leader's own epoch is committed (Ongaro's correction of
     * 2015).
     */
    boolean mayChangeMembership(boolean lastChangeCommitted, boolean ownEpochCommitted) {
        return lastChangeCommitted && ownEpochCommitted;
    }

    /** M3: a learner becomes a voter only when it holds everything that is committed. */
    boolean isCaughtUp(long match, long highWatermark) {
        return match >= highWatermark;
    }

    /** T2: a lease begins when the leader sent the newest ping that a majority has echoed. */
    long leaseEnd(long sentMs, long nowMs, long leaseMs) {
        return sentMs == Links.NEVER ? Links.NEVER : sentMs + leaseMs;
    }

    /**
     * T2, C6: a leader answers no clients if it has no lease, has handed over, or is no longer announced by its broker.
     */
    boolean hasLease(long leaseEndMs, long nowMs, boolean handedOver, boolean withdrawn) {
        return nowMs < leaseEndMs && !handedOver && !withdrawn;
    }

    /** T2: a leader steps down if it has had no majority for twice the time that a broker may be silent. */
    boolean stepsDown(long sinceMs, long nowMs, long silenceTimeoutMs) {
        return nowMs - sinceMs >= 2 * silenceTimeoutMs;
    }

    /**
     * T1: a leader whose disk hangs steps down if the other voters can elect one of them without it. Its own vote could
     * not be flushed.
     */
    boolean stepsDownForHungDisk(boolean diskHangs, int connectedFollowers, int voters) {
        return diskHangs && connectedFollowers >= Quorum.majority(voters);
    }

    /** A4: producers with {@code acks=all} get their answer when the batch is committed and enough replicas have it. */
    long ackThrough(long highWatermark, long onMinInsync) {
        return Math.min(highWatermark, onMinInsync);
    }

    /** A6: if no append carries a new high watermark, it is sent alone. */
    boolean sendsCommitAlone() {
        return true;
    }

    /** C6: a leader hands over only to a replica that has its whole log, and only when all of it is committed. */
    boolean mayHandOver(boolean reachedEnd, boolean allCommitted) {
        return reachedEnd && allCommitted;
    }

    /** T5: a partition without a leader never stops trying to elect one. */
    boolean retriesElection() {
        return true;
    }

    /** M7: a reset for tombstones does not make a replica vote for a candidate that it would have refused before. */
    boolean remembersDiscardedLog() {
        return true;
    }

    /** M6: DeleteRecords is answered when a majority has recorded the new log start. */
    long recordedStart(long own, long onMajority) {
        return Math.min(own, onMajority);
    }

    /** M6: a new leader takes over the highest starts that voters have reported in its election. */
    Starts inheritedStarts(Starts own, Starts highestOfVotes) {
        return own.max(highestOfVotes);
    }

    /** U5: a follower that is reset takes the leader's log start together with its local start. */
    long logStartAfterReset(long ofLeader) {
        return ofLeader;
    }

    /** U6: records that are dropped from the disks stay in the log. */
    Starts afterDrop(Starts before, long localStart) {
        return before.droppedBelow(localStart);
    }

    /** Y2: a leader writes no entries of its own before the promotion batch, which is the first to name the voters. */
    boolean writesOwnEntries(boolean logNamesVoters) {
        return logNamesVoters;
    }

    /** Y2: the voters of an era must not reach a follower's {@code log-start}, where they would outlive the era. */
    Membership membershipOfReset(Membership ofLog, Membership current) {
        return ofLog;
    }

    /** Y3: each epoch has one set of voters. */
    boolean leaderKeepsItsEra() {
        return true;
    }

    /** Y3: a replica stands only in the era whose voters it counts. */
    boolean mayStandIn(int epoch, int firstEpochOfEra) {
        return Eras.areInOneEra(epoch, firstEpochOfEra);
    }

    /** Y4, case 1: what a follower reports as committed is so, as far as its log is known to be the leader's. */
    long committedByReport(long reportedHighWatermark, long match) {
        return Math.min(reportedHighWatermark, match);
    }

    /** Y4, case 2: no log can end in an epoch between these two, and win an election without the tail. */
    boolean majorityCommitsTail(int tailEpoch, int term) {
        return tailEpoch == term - 1;
    }

    /** Y4, case 3: only the voters of this era can have such a log, and all of them have the tail. */
    boolean allVotersCommitTail(int tailEpoch, int term) {
        return Eras.areInOneEra(tailEpoch, term);
    }

    /** Y4: case 3 relies on logs in which only voters have a tail. */
    long sendableToLearner(long committed, long written) {
        return Math.min(committed, written);
    }

    /** Y5: the majorities of eras that are no neighbours need not overlap, so each era passes the log on to the next. */
    boolean mayLeaveEra(long confirmedByMajority, long inheritedEnd) {
        return confirmedByMajority >= inheritedEnd;
    }

    /** Y6, Y17: only a leader in a mirrored epoch copies. */
    boolean copiesIn(int term) {
        return Eras.isMirrored(term);
    }

    /** Y6: a late response of the source would put records at other offsets than they have there. */
    boolean continuesCopy(long expectedEnd, long logEnd) {
        return expectedEnd == logEnd;
    }

    /** Y17: producers wait for the promotion batch, at which the source's producers are forgotten. */
    boolean acceptsProducers(boolean logNamesVoters) {
        return logNamesVoters;
    }
}
