package barnabas.consensus;

import barnabas.model.Position;
import barnabas.model.Starts;
import java.util.List;

/**
 * A message between replicas of a partition. It is addressed to a broker and its data directory, and a replica in
 * another directory drops it (rule M1). The links drop messages of sessions that have ended.
 */
public sealed interface Message {
    /** Marks a vote request that is not part of a hand-over. */
    int NOT_HANDED_OVER = -1;

    ReplicaId from();

    ReplicaId to();

    /** The sender's epoch. A pre-vote names the next one, which has not begun yet. */
    int term();

    /**
     * Asks for a vote (section 5.2), or whether the voter would give it (pre-vote; dissertation, section 9.6).
     *
     * @param position the end of the candidate's log
     * @param handedOverBy the epoch of the leader that asked the candidate to take over (rule T3), or
     *     {@link #NOT_HANDED_OVER}
     */
    record VoteRequest(ReplicaId from, ReplicaId to, int term, boolean preVote, Position position, int handedOverBy)
            implements Message {}

    /**
     * Answers a vote request.
     *
     * @param term the voter's epoch
     * @param requestedTerm the epoch for which the candidate asked
     * @param sound whether the vote counts in a majority (rule M5)
     * @param starts the voter's starts (rule M6)
     */
    record VoteReply(
            ReplicaId from,
            ReplicaId to,
            int term,
            int requestedTerm,
            boolean preVote,
            boolean granted,
            boolean sound,
            Starts starts)
            implements Message {}

    /**
     * Carries the batches after a position. Without batches, it verifies the position and announces the high watermark
     * (section 5.3; rules A1, A6).
     *
     * @param previous the position before the first batch, in the leader's log
     * @param commit the leader's high watermark
     * @param leaderEnd the end of the leader's log when it sent this (rule M5)
     * @param starts the leader's starts (rule M6)
     */
    record Append(
            ReplicaId from,
            ReplicaId to,
            int term,
            Position previous,
            List<Batch> batches,
            long commit,
            long leaderEnd,
            Starts starts)
            implements Message {
        public Append {
            batches = List.copyOf(batches);
        }

        /** This append with the batches that the driver has read from the log. */
        public Append with(List<Batch> read) {
            return new Append(from, to, term, previous, read, commit, leaderEnd, starts);
        }
    }

    /**
     * Answers an append, and reports what has been flushed since.
     *
     * @param requestedOffset the end offset of the position that the append named
     * @param matched whether the follower's log contains that position
     * @param acked min(flushed end, last position verified in this epoch) (rule A2)
     * @param hint if the position did not match: where the follower's log may agree
     * @param sound whether the follower is sound (rules L8, M5)
     * @param highWatermark the follower's high watermark
     * @param starts the starts that the follower has recorded (rule M6)
     */
    record AppendReply(
            ReplicaId from,
            ReplicaId to,
            int term,
            long requestedOffset,
            boolean matched,
            long acked,
            Position hint,
            boolean sound,
            long highWatermark,
            Starts starts)
            implements Message {}

    /**
     * Tells a follower to discard its log and to begin at the leader's local start, because the leader no longer has
     * all that the follower would need (rules M6, M7).
     *
     * @param start the position at which the leader's log begins
     * @param membership the voters at that position
     * @param tombstonesBelow the leader has removed tombstones below this offset, so a log that ends before it cannot
     *     continue (rule M7)
     * @param explicitLogStart see {@link Starts}
     */
    record Reset(
            ReplicaId from,
            ReplicaId to,
            int term,
            Position start,
            Membership membership,
            long tombstonesBelow,
            long explicitLogStart)
            implements Message {}

    /** Asks a follower that has the leader's whole log to become the leader (dissertation, section 3.10; rule C6). */
    record TakeOver(ReplicaId from, ReplicaId to, int term, long commit) implements Message {}

    /** Tells the leader of an older epoch that a newer one has begun (rule T1). */
    record NewerEpoch(ReplicaId from, ReplicaId to, int term) implements Message {}
}
