package barnabas.partition;

import barnabas.config.TopicSettings;
import barnabas.log.LogScrub;
import barnabas.log.producer.ProducerStates;
import barnabas.metrics.ByteMeter;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import barnabas.records.BatchHeader;
import barnabas.transaction.EndRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * A replica, as other packages of its broker see it. Reads run on the caller's thread, and each uses one immutable
 * {@link Snapshot} throughout. Writes go to the replica's actor. Thread-safe.
 */
public interface Replica {
    /**
     * The state of the replica at one moment (rule C5).
     *
     * @param leaderEpoch the epoch of the newest leader that this replica has known, itself included; -1 if it has
     *     known none (rule C1)
     * @param leading whether this replica may answer as the leader at this moment (rule T2)
     * @param coversElection whether this replica leads, and has committed all that its log held at the election. Only
     *     then does it know the latest offset (rule C2)
     * @param highWatermark everything below this offset is committed, and readers see nothing from there on
     * @param earliestOffset where clients see the log begin
     * @param latestOffset the high watermark that clients see. Between it and the real one, there are only control
     *     batches of elections and membership changes
     * @param lastStableOffset the last stable offset that clients see: below it, all transactions are decided (rule
     *     X25)
     */
    record Snapshot(
            int leaderEpoch,
            boolean leading,
            boolean coversElection,
            long highWatermark,
            long logStartOffset,
            long logEndOffset,
            long earliestOffset,
            long latestOffset,
            long lastStableOffset) {}

    TopicPartition topicPartition();

    Uuid topicId();

    Snapshot snapshot();

    TopicSettings settings();

    /**
     * Passes the headers of the committed batches from an offset on to {@code wantsMore}, until that returns false.
     * Reads no records. Blocks.
     */
    void forEachHeader(long fromOffset, Predicate<BatchHeader> wantsMore) throws IOException;

    /** When a producer last sent a batch, in milliseconds of the broker's clock; 0 if none has. */
    long producedMs();

    /**
     * Appends a client's batch.
     *
     * @param records the batch exactly as it was in the request. The replica stamps offset and epoch into these bytes
     * @param acks 0, 1 or -1, as in the request. With 0, the stage completes when the batch is written. The client does
     *     not learn of that, but it is slowed down if it is faster than the disk, and loses its connection after an
     *     error. Transactional batches are always acknowledged as with -1 (rule X22)
     * @return never fails. REQUEST_TIMED_OUT means that the batch was not safe within {@code timeoutMs}; it may still
     *     be committed later. If a transactional batch is refused, the error is that for a producer with the newest
     *     protocol
     */
    CompletionStage<ProduceResult> produce(ByteBuffer records, short acks, int timeoutMs, Sender by);

    /** Appends a batch that does not belong to a transaction. */
    default CompletionStage<ProduceResult> produce(ByteBuffer records, short acks, int timeoutMs) {
        return produce(records, acks, timeoutMs, Sender.WithoutTransactions.OTHER);
    }

    /**
     * Appends a batch that a coordinator on this broker has built, and acknowledges it as with acks=all. The batch may
     * belong to a transaction. The coordinator has made sure that it does, so nobody is asked for permission. Such a
     * batch has the producer's id and epoch, and always the sequence 0, as in Kafka. So its sequence is not checked,
     * and it is no duplicate of an earlier batch. If the coordinator then ends the transaction, the marker follows the
     * batch.
     */
    CompletionStage<ProduceResult> append(ByteBuffer batch, int timeoutMs);

    /**
     * Ends a producer's transaction in this partition (rule X14). The stage never fails, and completes with one of
     * these:
     *
     * <ul>
     *   <li>NONE: the marker is committed, or none was necessary.
     *   <li>NOT_LEADER_OR_FOLLOWER: the request is for another leader, or this one may not answer at the moment.
     *   <li>TRANSACTION_COORDINATOR_FENCED: a newer coordinator has ended a transaction of this producer.
     *   <li>INVALID_PRODUCER_EPOCH: a later epoch of the producer has written the open transaction.
     * </ul>
     */
    CompletionStage<Errors> endTransaction(EndRequest request);

    /**
     * Reads whole batches below the high watermark, {@code maxBytes} at most. With {@code minOneBatch}, the first batch
     * is returned even if it is larger. OFFSET_NOT_AVAILABLE means that the store has not delivered them yet, and
     * CORRUPT_MESSAGE that it lacks them. Unlike damage of this replica, only an operator can repair that.
     *
     * @param currentLeaderEpoch the leader epoch that the client knows, or -1 if it names none
     */
    FetchResult fetch(long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch);

    /** Whether a fetch from this offset cannot get more by waiting, because it ends with a segment that is closed. */
    default boolean isBeforeActiveSegment(long offset) {
        return false;
    }

    /** The part of the log that tiered storage holds. */
    default RecordsInStore store() {
        return RecordsInStore.NONE;
    }

    /** Where a mirror appends the batches of its source. */
    default CopyTarget copyTarget() {
        return CopyTarget.NONE;
    }

    /**
     * Whether this replica follows a live leader and is in sync with it, so that it soon has what the leader commits.
     * At the high watermark of any other follower, a client could wait for records that never arrive (rule T2).
     */
    boolean isInSyncFollower();

    /** Whether this replica leads, with a lease or without. After stepping down, it leads only in a later epoch. */
    boolean leads();

    /** Whether this replica leads, but may not answer as the leader at this moment (rule T2). */
    boolean lacksLease();

    /** The epoch of the partition's first leader, if this replica has seen its election; otherwise -1. */
    int firstLeaderEpoch();

    /**
     * Whether a fetch from this offset probably needs no disk access. Other fetches belong on a thread that may block.
     */
    boolean isHot(long offset, IsolationLevel isolation);

    /**
     * Like {@link #fetch}, but for clients. Control batches of elections and membership changes at the end of the log
     * are left out, and the high watermark is the latest offset before them. Large results may stay in their file, for
     * callers that send them on unchanged. With {@code READ_COMMITTED}, only batches below the last stable offset are
     * read, and the result names the aborted transactions among them (rules X26, X28).
     */
    FetchResult fetchToSend(
            long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch, IsolationLevel isolation);

    /**
     * Calls {@code wake} once, soon after the high watermark, the last stable offset, the log start or the state of the
     * replica has changed since the beginning of this call. So register first, and then look at the replica.
     * {@code wake} runs on the replica's thread or on one of the store, and must do no more than send a message.
     */
    default Waiting awaitChange(Runnable wake) {
        return awaitChange(wake, IsolationLevel.READ_UNCOMMITTED);
    }

    /**
     * Does the same for a reader with this isolation level. With {@code READ_COMMITTED}, the last stable offset is the
     * only offset that counts (rule X27).
     */
    Waiting awaitChange(Runnable wake, IsolationLevel isolation);

    /** A registration of {@link #awaitChange}. */
    interface Waiting {
        void cancel();
    }

    /**
     * Finds an offset by time. {@code timestamp} is in milliseconds, or one of Kafka's special values: -1 latest, -2
     * earliest, -3 maximum timestamp, -4 earliest local, -5 latest tiered, -6 earliest pending upload. With {@code
     * READ_COMMITTED}, the log ends at the last stable offset (rule X29).
     */
    CompletionStage<OffsetAndTimestamp> listOffset(long timestamp, int currentLeaderEpoch, IsolationLevel isolation);

    default CompletionStage<OffsetAndTimestamp> listOffset(long timestamp, int currentLeaderEpoch) {
        return listOffset(timestamp, currentLeaderEpoch, IsolationLevel.READ_UNCOMMITTED);
    }

    /** Rule C3 (KIP-320): the latest known epoch up to {@code leaderEpoch}, and where it ends. */
    EpochEnd endOfEpoch(int currentLeaderEpoch, int leaderEpoch);

    /**
     * Deletes the records below {@code offset}; -1 stands for the latest offset. They are gone when the stage
     * completes.
     */
    CompletionStage<DeletedRecords> deleteRecords(long offset);

    /**
     * Hands the leadership over to the replica on another broker (rule C6). The stage completes with one of these:
     *
     * <ul>
     *   <li>NONE: this replica no longer leads.
     *   <li>NOT_LEADER_OR_FOLLOWER: this replica did not lead.
     *   <li>ELECTION_NOT_NEEDED: {@code to} is the broker of this replica.
     *   <li>PREFERRED_LEADER_NOT_AVAILABLE: the other replica is not in touch, or did not take over within two seconds.
     *   <li>REASSIGNMENT_IN_PROGRESS: another hand-over is under way.
     * </ul>
     */
    CompletionStage<Errors> transfer(BrokerId to);

    /**
     * Hands the leadership over to the replica in touch that has most of the log. The results are the same as those of
     * {@link #transfer}. If this replica does not lead, the stage completes at once.
     */
    CompletionStage<Errors> handOver();

    /**
     * The brokers whose replicas vote. Empty unless this replica leads and no change of the membership is under way
     * (rules M4, Y5). In a promoted epoch, it is empty until the promotion batch is committed. Never fails.
     */
    CompletionStage<Set<BrokerId>> committedVoters();

    /**
     * The idempotent producers that this replica remembers, or NOT_LEADER_OR_FOLLOWER while its log is closed. Never
     * fails.
     */
    CompletionStage<Producers> producers();

    /** Whether a reader has found damage in the log. The readable part is still served (rule L8). */
    boolean damaged();

    /**
     * Checks all committed batches: their checksums, and their places in the log. Damage is repaired as if a consumer
     * had found it (rule L8). Blocks.
     *
     * @param progress can end the check early
     */
    void scrub(LogScrub.Progress progress);

    /** The size of the log on disk. */
    long sizeBytes();

    /** What this replica has appended as the leader. */
    ByteMeter bytesIn();

    /** What consumers have got from this replica. Whoever sends them records counts these here. */
    ByteMeter bytesOut();

    record EpochEnd(Errors error, int leaderEpoch, long endOffset) {}

    record DeletedRecords(Errors error, long lowWatermark) {}

    record Producers(Errors error, List<ProducerStates.Active> active) {}
}
