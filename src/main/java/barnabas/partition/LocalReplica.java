package barnabas.partition;

import static barnabas.partition.Sender.WithoutTransactions.OTHER;

import akka.actor.typed.ActorRef;
import barnabas.config.TopicSettings;
import barnabas.consensus.LeaseCondition;
import barnabas.log.DamagedLogException;
import barnabas.log.LogScrub;
import barnabas.metrics.ByteMeter;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicPartition;
import barnabas.records.BatchHeader;
import barnabas.records.BatchValidator;
import barnabas.records.ProduceLimits;
import barnabas.records.Recompression;
import barnabas.records.Verdict;
import barnabas.replication.RaftLink;
import barnabas.transaction.EndRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A replica of this broker, as other packages see it. The replica's actor publishes the current state with one volatile
 * write ({@link #publish}). Readers take one such value and use nothing else (rule C5).
 */
final class LocalReplica implements Replica {
    private static final short ACKS_ALL = -1;

    private final PartitionId id;
    private final ActorRef<ReplicaCommand> actor;
    private final ReplicaContext shared;
    private final WaitingReaders readers = new WaitingReaders();
    /** Those that wait for the last stable offset. One open transaction must not wake them at each batch (rule X27). */
    private final WaitingReaders stableReaders = new WaitingReaders();

    private final ByteMeter bytesIn = new ByteMeter(System::nanoTime);
    private final ByteMeter bytesOut = new ByteMeter(System::nanoTime);

    private volatile Published published;
    private volatile @Nullable RaftLink link;
    private volatile boolean closed;
    private volatile boolean damaged;
    private volatile long producedMs;
    private volatile int firstLeaderEpoch = -1;

    LocalReplica(PartitionId id, ActorRef<ReplicaCommand> actor, ReplicaContext shared, Published first) {
        this.id = id;
        this.actor = actor;
        this.shared = shared;
        this.published = first;
    }

    /**
     * Publishes {@code newer} to readers. This wakes waiting readers if an offset that they see has moved, or if
     * another replica may be the right one to ask now. A new lease wakes them, too: it begins only when the followers
     * have answered the new leader. Called by the replica's actor only.
     */
    void publish(Published newer) {
        Published older = published;
        if (older.leaderEpoch() < 0) {
            firstLeaderEpoch = newer.leaderEpoch();
        }
        published = newer;
        if (newer.leads() != older.leads() || newer.leaderEpoch() != older.leaderEpoch()) {
            shared.registry().leadershipChanged();
        }
        boolean otherLeader = newer.leaderEpoch() != older.leaderEpoch()
                || !Objects.equals(newer.lease(), older.lease())
                || newer.remote() != older.remote();
        if (otherLeader || !newer.showsSameOffsets(older)) {
            readers.wakeAll();
        }
        if (otherLeader || newer.lastStableOffset() != older.lastStableOffset()) {
            stableReaders.wakeAll();
        }
    }

    Published published() {
        return published;
    }

    /** Sets the link that shows whether the current leader's lease is valid. Called by the replica's actor only. */
    void setLink(RaftLink newer) {
        link = newer;
    }

    /** Whether this replica may answer as the leader at this moment (rule T2). */
    boolean serves(Published now) {
        LeaseCondition lease = now.lease();
        RaftLink by = link;
        if (closed || lease == null || by == null) {
            return false;
        }
        long nowMs = shared.links().nowMs();
        return lease.holds(by.at(nowMs), nowMs);
    }

    /** From now on, all requests are answered as if this broker had no such replica. */
    void close() {
        closed = true;
        shared.registry().leadershipChanged();
        wakeReaders();
    }

    boolean isClosed() {
        return closed;
    }

    /** Runs on any thread. */
    void wakeReaders() {
        readers.wakeAll();
        stableReaders.wakeAll();
    }

    @Override
    public Waiting awaitChange(Runnable wake, IsolationLevel isolation) {
        return (isolation == IsolationLevel.READ_COMMITTED ? stableReaders : readers).add(wake);
    }

    @Override
    public TopicPartition topicPartition() {
        return id.topicPartition();
    }

    @Override
    public Uuid topicId() {
        return id.topicId();
    }

    @Override
    public Snapshot snapshot() {
        Published now = published;
        return new Snapshot(
                now.leaderEpoch(),
                serves(now),
                now.coversElection(),
                now.highWatermark(),
                now.logStart(),
                now.log().endOffset(),
                now.earliestOffset(),
                now.latestOffset(),
                now.latestStableOffset());
    }

    @Override
    public TopicSettings settings() {
        return published.settings();
    }

    @Override
    public void forEachHeader(long fromOffset, Predicate<BatchHeader> wantsMore) throws IOException {
        Published now = published;
        now.log()
                .forEachHeader(
                        fromOffset, header -> header.baseOffset() < now.highWatermark() && wantsMore.test(header));
    }

    @Override
    public long producedMs() {
        return producedMs;
    }

    @Override
    public CompletionStage<ProduceResult> produce(ByteBuffer records, short acks, int timeoutMs, Sender by) {
        TopicSettings settings = published.settings();
        if (closed) {
            return refused(Errors.NOT_LEADER_OR_FOLLOWER, "the replica is closed");
        }
        Verdict verdict = BatchValidator.validate(
                records, limits(settings), shared.clock().millis());
        if (!verdict.isOk()) {
            return CompletableFuture.completedFuture(ProduceResult.refused(verdict));
        }
        if (!BatchHeader.isTransactional(records)) {
            return send(records, settings, acks, timeoutMs, by instanceof TransactionalSender ? OTHER : by);
        }
        // Rule X22: the transaction must not be committed without a batch that only this leader has.
        return by instanceof TransactionalSender
                ? send(records, settings, ACKS_ALL, timeoutMs, by)
                : refused(Errors.INVALID_TXN_STATE, "a transactional batch without a transactional id");
    }

    @Override
    public CompletionStage<ProduceResult> append(ByteBuffer batch, int timeoutMs) {
        return closed
                ? refused(Errors.NOT_LEADER_OR_FOLLOWER, "the replica is closed")
                : send(batch, published.settings(), ACKS_ALL, timeoutMs, OTHER);
    }

    private CompletionStage<ProduceResult> send(
            ByteBuffer records, TopicSettings settings, short acks, int timeoutMs, Sender by) {
        ByteBuffer batch;
        try {
            batch = compressed(records, settings.compression());
        } catch (IOException broken) {
            return refused(Errors.INVALID_RECORD, String.valueOf(broken.getMessage()));
        }
        if (batch.remaining() > settings.maxMessageBytes()) {
            return refused(
                    Errors.MESSAGE_TOO_LARGE,
                    "batch size=" + batch.remaining() + " with compression.type="
                            + settings.compression().type() + " is above the limit=" + settings.maxMessageBytes());
        }
        producedMs = shared.clock().millis();
        CompletableFuture<ProduceResult> reply = new CompletableFuture<>();
        BatchHeader header = BatchHeader.read(batch, batch.position());
        actor.tell(new Produce(batch, header, acks, timeoutMs, by, reply));
        return reply;
    }

    private static ByteBuffer compressed(ByteBuffer batch, TopicSettings.Compression wanted) throws IOException {
        return wanted.isProducers() ? batch : Recompression.of(batch, wanted.type(), wanted.level());
    }

    private static ProduceLimits limits(TopicSettings settings) {
        return new ProduceLimits(
                settings.maxMessageBytes(),
                settings.maxDecompressedMessageBytes(),
                settings.timestampBeforeMaxMs(),
                settings.timestampAfterMaxMs(),
                settings.timestampType() == TopicSettings.TimestampType.LOG_APPEND_TIME,
                settings.cleanup().compacts());
    }

    private static CompletionStage<ProduceResult> refused(Errors error, String message) {
        return CompletableFuture.completedFuture(ProduceResult.unwritten(error, message));
    }

    @Override
    public FetchResult fetch(long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch) {
        return fetch(LogFetch.ofBroker(published, offset, maxBytes, minOneBatch), currentLeaderEpoch);
    }

    @Override
    public FetchResult fetchToSend(
            long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch, IsolationLevel isolation) {
        return fetch(LogFetch.ofClient(published, offset, maxBytes, minOneBatch, isolation), currentLeaderEpoch);
    }

    private FetchResult fetch(LogFetch fetch, int currentLeaderEpoch) {
        Errors error = checkEpoch(fetch.now(), currentLeaderEpoch);
        if (error != Errors.NONE) {
            return FetchResult.refused(error);
        }
        if (fetch.needsTheLeader() && !serves(fetch.now())) {
            return FetchResult.refused(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        try {
            return fetch.read();
        } catch (IOException broken) {
            reportUnreadable(broken);
            return FetchResult.refused(Errors.KAFKA_STORAGE_ERROR);
        }
    }

    @Override
    public boolean isHot(long offset, IsolationLevel isolation) {
        Published now = published;
        return offset >= now.end(isolation)
                || (!now.isOnlyInStore(offset) && now.log().isHot(offset));
    }

    @Override
    public boolean isBeforeActiveSegment(long offset) {
        return published.log().isBeforeActiveSegment(offset);
    }

    @Override
    public RecordsInStore store() {
        return new PublishedStore(this::published, shared.blocking());
    }

    @Override
    public CopyTarget copyTarget() {
        return new LocalCopyTarget(this, shared.blocking());
    }

    @Override
    public boolean leads() {
        return !closed && published.leads();
    }

    @Override
    public boolean lacksLease() {
        Published now = published;
        return !closed && now.leads() && !serves(now);
    }

    @Override
    public int firstLeaderEpoch() {
        return firstLeaderEpoch;
    }

    /** Uses the leader's last announcement on a link that is alive. */
    @Override
    public boolean isInSyncFollower() {
        Published now = published;
        return !closed
                && !now.leads()
                && shared.links()
                        .leader(id.topicIdPartition())
                        .filter(led ->
                                led.epoch() == now.leaderEpoch() && led.inSync().contains(shared.brokerId()))
                        .isPresent();
    }

    /**
     * Reports a part of the log that cannot be read. Another replica can repair the damage, and clients should not ask
     * a failing disk again and again (rule L8).
     */
    void reportUnreadable(IOException cause) {
        damaged |= cause instanceof DamagedLogException;
        // A file that cannot be opened, for example because too many are open, says nothing about its content.
        if (!closed && !(cause instanceof FileSystemException)) {
            actor.tell(new PhaseCommand.Unreadable(this, cause));
        }
    }

    @Override
    public void scrub(LogScrub.Progress progress) {
        new ReplicaScrub(this, progress).checkCommittedBatches();
    }

    @Override
    public boolean damaged() {
        return damaged;
    }

    /** KIP-320: a client with an older epoch is fenced. A client with a newer epoch is ahead of this broker. */
    Errors checkEpoch(Published now, int currentLeaderEpoch) {
        if (closed) {
            return Errors.NOT_LEADER_OR_FOLLOWER;
        }
        if (currentLeaderEpoch < 0 || currentLeaderEpoch == now.leaderEpoch()) {
            return Errors.NONE;
        }
        return currentLeaderEpoch < now.leaderEpoch() ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH;
    }

    @Override
    public CompletionStage<OffsetAndTimestamp> listOffset(
            long timestamp, int currentLeaderEpoch, IsolationLevel isolation) {
        return new ReplicaSearch(this, shared.blocking()).listOffset(timestamp, currentLeaderEpoch, isolation);
    }

    @Override
    public EpochEnd endOfEpoch(int currentLeaderEpoch, int leaderEpoch) {
        return new ReplicaSearch(this, shared.blocking()).endOfEpoch(currentLeaderEpoch, leaderEpoch);
    }

    @Override
    public CompletionStage<Errors> endTransaction(EndRequest request) {
        return ask(reply -> new RaftCommand.EndTransaction(request, reply), Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public CompletionStage<DeletedRecords> deleteRecords(long offset) {
        return ask(
                reply -> new RaftCommand.DeleteRecords(offset, reply),
                new DeletedRecords(Errors.NOT_LEADER_OR_FOLLOWER, -1));
    }

    @Override
    public CompletionStage<Set<BrokerId>> committedVoters() {
        return ask(RaftCommand.CommittedVoters::new, Set.of());
    }

    @Override
    public CompletionStage<Producers> producers() {
        return ask(RaftCommand.DescribeProducers::new, new Producers(Errors.NOT_LEADER_OR_FOLLOWER, List.of()));
    }

    @Override
    public CompletionStage<Errors> transfer(BrokerId to) {
        return ask(reply -> new RaftCommand.Transfer(to, reply), Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public CompletionStage<Errors> handOver() {
        return ask(RaftCommand.HandOver::new, Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /** Asks the replica's actor. If the replica is closed, the answer is {@code whenClosed}. */
    <T> CompletionStage<T> ask(Function<CompletableFuture<T>, RaftCommand> question, T whenClosed) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        if (closed) {
            reply.complete(whenClosed);
        } else {
            actor.tell(question.apply(reply));
        }
        return reply;
    }

    @Override
    public long sizeBytes() {
        return published.log().sizeBytes();
    }

    @Override
    public ByteMeter bytesIn() {
        return bytesIn;
    }

    @Override
    public ByteMeter bytesOut() {
        return bytesOut;
    }
}
