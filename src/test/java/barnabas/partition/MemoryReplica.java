package barnabas.partition;

import barnabas.log.AbortedTransaction;
import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import barnabas.transaction.EndRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;

/**
 * A replica with its log in memory, which leads and commits at once until the test changes that. Readers get the same
 * errors as from a real replica.
 */
public class MemoryReplica implements FakeReplica {
    /** The outcome of the next appends. */
    public enum Mode {
        COMMIT,
        /** Appends are written. {@link #commitHeld} commits and acknowledges them. */
        HOLD,
        REFUSE,
        /** Appends are written and answered with REQUEST_TIMED_OUT. {@link #commitHeld} commits them. */
        TIME_OUT
    }

    private final TopicPartition partition;
    private final Uuid topicId;
    private final MemoryLog log = new MemoryLog();
    private final List<Runnable> wakes = new ArrayList<>();
    private final List<Runnable> stableWakes = new ArrayList<>();
    private final List<Runnable> held = new ArrayList<>();
    private Mode mode = Mode.COMMIT;
    private Function<BrokerId, Errors> transfer = to -> Errors.PREFERRED_LEADER_NOT_AVAILABLE;
    private ProduceResult refusal = ProduceResult.refused(Errors.NOT_LEADER_OR_FOLLOWER, "refused by the test");
    private int epoch = 1;
    private boolean leading = true;
    private boolean leaseLost;
    private int appends;
    private int fetches;
    private int registrations;
    /** The last stable offset when its readers were last woken. */
    private long wokenAt;

    private long openTransaction = Long.MAX_VALUE;
    private List<AbortedTransaction> aborted = List.of();
    private @Nullable TransactionalSender lastSender;
    private volatile boolean inStep;
    private volatile CountDownLatch disk = new CountDownLatch(0);

    public MemoryReplica(TopicPartition partition, Uuid topicId) {
        this.partition = partition;
        this.topicId = topicId;
    }

    public static MemoryReplica ofMetadata() {
        return new MemoryReplica(new TopicPartition("__cluster_metadata", 0), Uuid.METADATA_TOPIC_ID);
    }

    public synchronized MemoryReplica mode(Mode newMode) {
        mode = newMode;
        return this;
    }

    /** Refuses the next appends with this error. */
    public MemoryReplica refuseWith(Errors error) {
        return refuseWith(ProduceResult.refused(error, "refused by the test"));
    }

    public synchronized MemoryReplica refuseWith(ProduceResult result) {
        mode = Mode.REFUSE;
        refusal = result;
        return this;
    }

    public MemoryReplica lead(int newEpoch) {
        synchronized (this) {
            leading = true;
            epoch = newEpoch;
        }
        wakeAll();
        return this;
    }

    public MemoryReplica follow() {
        synchronized (this) {
            leading = false;
            leaseLost = false;
        }
        wakeAll();
        return this;
    }

    @Override
    public synchronized boolean leads() {
        return snapshot().leading() || leaseLost;
    }

    @Override
    public synchronized boolean lacksLease() {
        return leaseLost && !leading;
    }

    /** Ceases to answer as the leader. As with a real lease, no reader is woken. */
    public synchronized void loseLease() {
        leaseLost = true;
        leading = false;
    }

    /** Sets whether the replica reports that it is in sync with a leader. */
    public void inStep(boolean now) {
        inStep = now;
    }

    /** Clients' reads block until the latch opens, like reads from a slow disk. */
    public void readsWaitFor(CountDownLatch slowDisk) {
        disk = slowDisk;
    }

    /** Commits and acknowledges all appends that were held back. */
    public void commitHeld() {
        List<Runnable> answers;
        synchronized (this) {
            log.commitAll();
            answers = List.copyOf(held);
            held.clear();
            mode = Mode.COMMIT;
        }
        wake();
        answers.forEach(Runnable::run);
    }

    /** From now on, a transaction is open from this offset on, and these were aborted before. */
    public void openTransaction(long firstOffset, AbortedTransaction... before) {
        synchronized (this) {
            openTransaction = firstOffset;
            aborted = List.of(before);
        }
        wake();
    }

    /** The sender of the last batch, if it was transactional. */
    public synchronized @Nullable TransactionalSender lastSender() {
        return lastSender;
    }

    private long lastStableOffset() {
        return Math.min(openTransaction, log.highWatermark());
    }

    /** Sets the outcome of leadership transfers. By default they are refused. */
    public synchronized MemoryReplica onTransfer(Function<BrokerId, Errors> outcome) {
        transfer = outcome;
        return this;
    }

    /** The number of appends, including those that are held back. */
    public synchronized int appends() {
        return appends;
    }

    /** The number of reads. */
    public synchronized int fetches() {
        return fetches;
    }

    /** The number of readers that wait for a change. */
    public synchronized int waiting() {
        return wakes.size() + stableWakes.size();
    }

    /** How often a reader has begun to wait. */
    public synchronized int registrations() {
        return registrations;
    }

    @Override
    public CompletionStage<ProduceResult> produce(ByteBuffer records, short acks, int timeoutMs, Sender by) {
        CompletableFuture<ProduceResult> answer = new CompletableFuture<>();
        synchronized (this) {
            lastSender = by instanceof TransactionalSender sender ? sender : null;
            if (mode == Mode.REFUSE || !leading) {
                return CompletableFuture.completedFuture(leading ? refusal : ProduceResult.NOT_WRITTEN);
            }
            appends++;
            ProduceResult done = new ProduceResult(Errors.NONE, log.append(records, epoch), -1, 0, null);
            switch (mode) {
                case HOLD -> held.add(() -> answer.complete(done));
                case TIME_OUT -> answer.complete(ProduceResult.refused(Errors.REQUEST_TIMED_OUT, "timed out"));
                default -> {
                    log.commitAll();
                    answer.complete(done);
                }
            }
        }
        wake();
        return answer;
    }

    /** Writes the marker in any case. */
    @Override
    public CompletionStage<Errors> endTransaction(EndRequest request) {
        EndMarker marker = new EndMarker(request.commit(), request.coordinatorEpoch());
        return append(ControlBatches.endMarker(0, request.producerId(), request.producerEpoch(), marker), 0)
                .thenApply(ProduceResult::error);
    }

    @Override
    public synchronized FetchResult fetch(long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch) {
        fetches++;
        Errors error = check(currentLeaderEpoch);
        if (error == Errors.NONE && offset >= log.highWatermark() && !leading) {
            error = Errors.NOT_LEADER_OR_FOLLOWER;
        }
        return error == Errors.NONE
                ? log.read(offset, Long.MAX_VALUE, maxBytes, minOneBatch)
                : FetchResult.refused(error);
    }

    private Errors check(int currentLeaderEpoch) {
        if (currentLeaderEpoch < 0 || currentLeaderEpoch == epoch) {
            return Errors.NONE;
        }
        return currentLeaderEpoch < epoch ? Errors.FENCED_LEADER_EPOCH : Errors.UNKNOWN_LEADER_EPOCH;
    }

    @Override
    public FetchResult fetchToSend(
            long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch, IsolationLevel isolation) {
        try {
            disk.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        FetchResult all = fetch(offset, currentLeaderEpoch, maxBytes, minOneBatch);
        return all.error() == Errors.NONE ? isolated(offset, maxBytes, minOneBatch, isolation) : all;
    }

    private synchronized FetchResult isolated(
            long offset, int maxBytes, boolean minOneBatch, IsolationLevel isolation) {
        boolean committed = isolation == IsolationLevel.READ_COMMITTED;
        FetchResult read = log.read(offset, committed ? lastStableOffset() : Long.MAX_VALUE, maxBytes, minOneBatch);
        return new FetchResult(
                read.error(),
                read.batches(),
                read.highWatermark(),
                lastStableOffset(),
                read.logStartOffset(),
                committed ? aborted : null);
    }

    @Override
    public boolean isHot(long offset, IsolationLevel isolation) {
        return disk.getCount() == 0;
    }

    @Override
    public boolean isInSyncFollower() {
        return inStep;
    }

    /** Lets the readers look at the replica again. */
    public void wakeAll() {
        wake(wakes);
        wake(stableWakes);
    }

    private void wake() {
        wake(wakes);
        if (lastStableOffsetHasMoved()) {
            wake(stableWakes);
        }
    }

    private synchronized boolean lastStableOffsetHasMoved() {
        long before = wokenAt;
        wokenAt = lastStableOffset();
        return wokenAt != before;
    }

    private void wake(List<Runnable> readers) {
        List<Runnable> woken;
        synchronized (this) {
            woken = List.copyOf(readers);
            readers.clear();
        }
        woken.forEach(Runnable::run);
    }

    @Override
    public synchronized Waiting awaitChange(Runnable wake, IsolationLevel isolation) {
        List<Runnable> readers = isolation == IsolationLevel.READ_COMMITTED ? stableWakes : wakes;
        registrations++;
        readers.add(wake);
        return () -> {
            synchronized (this) {
                readers.remove(wake);
            }
        };
    }

    @Override
    public synchronized Snapshot snapshot() {
        return new Snapshot(
                epoch,
                leading,
                leading,
                log.highWatermark(),
                log.startOffset(),
                log.endOffset(),
                log.startOffset(),
                log.highWatermark(),
                lastStableOffset());
    }

    @Override
    public CompletionStage<DeletedRecords> deleteRecords(long offset) {
        DeletedRecords deleted = deleteBelow(offset);
        wake();
        return CompletableFuture.completedFuture(deleted);
    }

    private synchronized DeletedRecords deleteBelow(long offset) {
        long to = offset == -1 ? log.highWatermark() : offset;
        if (to > log.highWatermark() || to < 0) {
            return new DeletedRecords(Errors.OFFSET_OUT_OF_RANGE, -1);
        }
        log.deleteBelow(to);
        return new DeletedRecords(Errors.NONE, log.startOffset());
    }

    @Override
    public synchronized CompletionStage<OffsetAndTimestamp> listOffset(
            long timestamp, int currentLeaderEpoch, IsolationLevel isolation) {
        Errors error = leading ? check(currentLeaderEpoch) : Errors.NOT_LEADER_OR_FOLLOWER;
        return CompletableFuture.completedFuture(
                error == Errors.NONE ? offsetAt(timestamp, isolation) : OffsetAndTimestamp.refused(error));
    }

    private OffsetAndTimestamp offsetAt(long timestamp, IsolationLevel isolation) {
        if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
            long end = isolation == IsolationLevel.READ_COMMITTED ? lastStableOffset() : log.highWatermark();
            return new OffsetAndTimestamp(Errors.NONE, end, -1, epoch);
        }
        boolean earliest = timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP
                || timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP;
        return earliest ? new OffsetAndTimestamp(Errors.NONE, log.startOffset(), -1, epoch) : log.find(timestamp);
    }

    /** Knows only where the current epoch ends. */
    @Override
    public synchronized EpochEnd endOfEpoch(int currentLeaderEpoch, int leaderEpoch) {
        return leaderEpoch == epoch
                ? new EpochEnd(Errors.NONE, epoch, log.endOffset())
                : new EpochEnd(Errors.NONE, -1, -1);
    }

    @Override
    public synchronized CompletionStage<Errors> transfer(BrokerId to) {
        return CompletableFuture.completedFuture(transfer.apply(to));
    }

    @Override
    public CompletionStage<Errors> handOver() {
        return CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public synchronized long sizeBytes() {
        return log.sizeBytes();
    }

    @Override
    public TopicPartition topicPartition() {
        return partition;
    }

    @Override
    public Uuid topicId() {
        return topicId;
    }
}
