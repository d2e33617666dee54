package barnabas.management;

import barnabas.model.BrokerId;
import barnabas.model.TopicPartition;
import barnabas.partition.FakeReplica;
import barnabas.partition.FetchResult;
import barnabas.partition.OffsetAndTimestamp;
import barnabas.partition.ProduceResult;
import barnabas.partition.Sender;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** A replica with fixed state. It cannot be written to or read from. The timestamp of each record equals its offset. */
public record FixedReplica(TopicPartition topicPartition, Uuid topicId, Snapshot snapshot, long sizeBytes)
        implements FakeReplica {
    @Override
    public CompletionStage<ProduceResult> produce(ByteBuffer records, short acks, int timeoutMs, Sender by) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FetchResult fetch(long offset, int currentLeaderEpoch, int maxBytes, boolean minOneBatch) {
        return FetchResult.refused(Errors.KAFKA_STORAGE_ERROR);
    }

    @Override
    public Waiting awaitChange(Runnable wake, IsolationLevel isolation) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<OffsetAndTimestamp> listOffset(
            long timestamp, int currentLeaderEpoch, IsolationLevel isolation) {
        if (!snapshot.leading()) {
            return CompletableFuture.completedFuture(OffsetAndTimestamp.refused(Errors.NOT_LEADER_OR_FOLLOWER));
        }
        long offset = timestamp == ListOffsetsRequest.LATEST_TIMESTAMP
                ? snapshot.highWatermark()
                : Math.max(timestamp, snapshot.logStartOffset());
        boolean any = timestamp < 0 || offset < snapshot.highWatermark();
        return CompletableFuture.completedFuture(
                new OffsetAndTimestamp(Errors.NONE, any ? offset : -1, any ? offset : -1, snapshot.leaderEpoch()));
    }

    @Override
    public EpochEnd endOfEpoch(int currentLeaderEpoch, int leaderEpoch) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<DeletedRecords> deleteRecords(long offset) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Errors> transfer(BrokerId to) {
        return CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Override
    public CompletionStage<Errors> handOver() {
        return CompletableFuture.completedFuture(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /** The state of a log without open transactions, and without control batches at its start and end. */
    public static Snapshot state(int leaderEpoch, boolean leading, long highWatermark, long start, long end) {
        return new Snapshot(
                leaderEpoch, leading, leading, highWatermark, start, end, start, highWatermark, highWatermark);
    }
}
