package barnabas.consensus;

import barnabas.model.BrokerId;
import barnabas.model.Eras;
import java.util.List;
import java.util.Set;

/** An input of a {@link RaftNode}: an event, the result of an earlier output, or a command. */
public sealed interface Input {
    /** Time has passed, or a link has changed. The replica checks everything again. */
    record Tick() implements Input {}

    /**
     * A message of another replica of the partition has arrived.
     *
     * @param session the link session in which it came, as numbered by {@link Links#session}. If the next session has
     *     begun before the replica gets the message, the replica drops it, because it says nothing about the new
     *     session
     */
    record Received(Message message, long session) implements Input {}

    /**
     * A broker has announced on its link that it leads the partition (rule T1). The replica reads everything else about
     * the links from {@link Links}.
     */
    record LeaderAnnounced(ReplicaId leader, int epoch) implements Input {}

    /**
     * Asks the leader to append clients' batches. The list has the number of records of each batch. If
     * {@link RaftNode#admission} is no longer {@code OPEN}, the replica ignores this.
     */
    record Propose(List<Integer> recordCounts) implements Input {}

    /**
     * The journal has written everything below this offset, so it can be read. For the generation, see
     * {@link Output.Persist}.
     */
    record Written(long generation, long endOffset) implements Input {}

    /**
     * The log is written and flushed up to this offset. With {@code flush = os}, the driver reports this instead of
     * {@link Written}.
     */
    record Flushed(long generation, long endOffset) implements Input {}

    /** The truncation is done, and the log ends at the requested offset. */
    record CutDone(long generation) implements Input {}

    /** The reset is done: the folder of the new log has replaced the old one. */
    record ResetDone(long generation) implements Input {}

    /** {@code state.log} has flushed the state with this sequence number, and all states before it. */
    record StateStored(long sequence) implements Input {}

    /**
     * The driver has sent the append that an {@link Output.SendBatches} asked for.
     *
     * @param nextOffset the offset after the last batch that was read
     */
    record BatchesSent(ReplicaId to, long fromOffset, long nextOffset, int bytes) implements Input {}

    /**
     * The replicas that the partition is to have (rule M4). The leader changes the membership towards them in single
     * steps.
     *
     * @param voters in assignment order
     * @param learners replicas that copy the log and never vote
     * @param draining brokers whose replicas leave even if that leaves only a majority (rule W4), and are the last
     *     candidates (rule T5)
     */
    record Target(List<ReplicaId> voters, Set<ReplicaId> learners, Set<BrokerId> draining) implements Input {
        public Target {
            voters = List.copyOf(voters);
            learners = Set.copyOf(learners);
            draining = Set.copyOf(draining);
        }

        public Target(List<ReplicaId> voters, Set<ReplicaId> learners) {
            this(voters, learners, Set.of());
        }
    }

    /**
     * The partition's {@code min.insync.replicas}: so many replicas must have a batch before a producer with
     * {@code acks=all} gets its answer (rule A4).
     */
    record MinInsync(int replicas) implements Input {}

    /** Asks the leader to hand over to another voter (rule C6). */
    record Transfer(ReplicaId to) implements Input {}

    /**
     * Asks the leader to delete everything below the offset (rule M6), but nothing above the high watermark.
     *
     * @param explicitly whether this log may get two starts, in its cluster's feature level (rule U6)
     */
    record DeleteRecords(long logStart, boolean explicitly) implements Input {}

    /** Asks the leader to raise only the local start, because the store has all that lies below it (rule U6). */
    record DropLocal(long localStart) implements Input {}

    /**
     * The newest era of a mirrored partition in this broker's metadata, which can be out of date (rule Y2). An ordinary
     * partition never gets this.
     */
    record Era(int firstEpoch, Membership voters) implements Input {
        public Era {
            if (firstEpoch < Eras.FIRST_MIRRORED || Eras.firstEpochOf(firstEpoch) != firstEpoch) {
                throw new IllegalArgumentException("epoch=" + firstEpoch + " begins no era");
            }
        }
    }

    /**
     * Asks the leader of a mirrored partition to append batches of the source (rule Y6). The leader ignores this unless it
     * {@link RaftNode#mayCopy}, in this epoch, and its log ends at this offset.
     *
     * @param offsetCounts how many offsets each batch covers
     */
    record Copy(int epoch, long expectedEnd, List<Integer> offsetCounts) implements Input {}

    /**
     * Asks a leader that {@link RaftNode#awaitsPromotionBatch} to append so many abort markers, and then that batch (rule
     * Y17).
     */
    record Promote(int openTransactions) implements Input {}

    /** Compaction has removed tombstones below this offset (rule M7). */
    record TombstonesRemoved(long belowOffset) implements Input {}
}
