package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.records.LogRecord;
import barnabas.tier.StoredHistory;
import barnabas.tier.StoredHistory.Loss;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Copies one partition from a checkpoint on. It first passes over the records that an interrupted restore has written
 * since that checkpoint, and compares each (rule U38). Each method blocks.
 */
final class PartitionRestore implements StoredHistory.Visitor {
    private static final Duration CHECKPOINT_EVERY = Duration.ofSeconds(5);

    /** About what a record takes beside its key, value and headers. */
    private static final int RECORD_OVERHEAD_BYTES = 16;

    private final RestoredTopic target;
    private final StoredHistory history;
    private final Checkpoint firstCheckpoint;
    private final JobProgress progress;
    private final List<Loss> losses = new ArrayList<>();
    private final AtomicLong targetOffset;
    private final AtomicLong firstWrittenOffset = new AtomicLong(-1);

    /** What the interrupted restore has written behind its checkpoint. Null if there is none, or all is compared. */
    private WrittenRecords.@Nullable Tail tail;

    private long sourceOffset;
    private long records;
    private long lastMs;
    private long checkpointDueNanos = System.nanoTime() + CHECKPOINT_EVERY.toNanos();

    PartitionRestore(RestoredTopic target, StoredHistory history, Checkpoint firstCheckpoint, JobProgress progress) {
        this.target = target;
        this.history = history;
        this.firstCheckpoint = firstCheckpoint;
        this.progress = progress;
        this.tail = target.writtenSince(history.partition(), firstCheckpoint);
        this.targetOffset = new AtomicLong(firstCheckpoint.targetOffset());
        this.sourceOffset = firstCheckpoint.sourceOffset();
        this.records = firstCheckpoint.records();
        this.lastMs = firstCheckpoint.lastMs();
        firstCheckpoint.lost().forEach(range -> losses.add(range.asLoss()));
    }

    /** Returns when all records are acknowledged. */
    void run() throws IOException {
        if (sourceOffset < history.logStart()) {
            onLoss(new Loss(
                    sourceOffset,
                    history.logStart(),
                    "offsets " + sourceOffset + "-" + (history.logStart() - 1)
                            + " were deleted from the store while the restore was interrupted"));
        }
        history.forEachCommitted(sourceOffset, this);
        if (tail != null && !tail.isUsedUp()) {
            throw differs("has more records than the store");
        }
        sourceOffset = Math.max(sourceOffset, history.endOffset());
        if (sourceOffset > firstCheckpoint.sourceOffset()) {
            saveCheckpoint();
        }
    }

    @Override
    public void onCompression(String compression) {
        target.producers().compressWith(compression);
    }

    @Override
    public void onRecord(LogRecord record) {
        byte[] key = Utils.toNullableArray(record.key());
        byte[] value = Utils.toNullableArray(record.value());
        Long timestamp = record.timestamp() < 0 ? null : record.timestamp();
        ConsumerRecord<byte[], byte[]> copy = tail == null ? null : tail.next();
        if (copy == null) {
            target.producers()
                    .send(
                            new ProducerRecord<>(
                                    target.name(), history.partition(), timestamp, key, value, record.headers()),
                            sizeOf(key, value, record.headers()),
                            this::onWritten);
        } else if (Arrays.equals(copy.key(), key)
                && Arrays.equals(copy.value(), value)
                && (timestamp == null || timestamp == copy.timestamp())) {
            targetOffset.set(copy.offset() + 1);
        } else {
            throw differs("has another record at offset " + copy.offset() + " than the store at " + record.offset());
        }
        sourceOffset = record.offset() + 1;
        records++;
        lastMs = record.timestamp();
    }

    /** Runs on the producer's thread. */
    private void onWritten(long offset) {
        firstWrittenOffset.compareAndSet(-1, offset);
        targetOffset.accumulateAndGet(offset + 1, Math::max);
    }

    private static long sizeOf(byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
        long bytes = RECORD_OVERHEAD_BYTES + lengthOf(key) + lengthOf(value);
        for (Header header : headers) {
            bytes += header.key().length() + lengthOf(header.value());
        }
        return bytes;
    }

    private static long lengthOf(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** A continued restore may be able to read these offsets, and must not expect their records in the new topic. */
    @Override
    public void onLoss(Loss loss) {
        losses.add(loss);
        sourceOffset = Math.max(sourceOffset, loss.to());
        if (tail == null || tail.isUsedUp()) {
            saveCheckpoint();
        }
    }

    @Override
    public void onProgress(long bytes) {
        progress.add(bytes);
        if (System.nanoTime() - checkpointDueNanos >= 0 && (tail == null || tail.isUsedUp())) {
            saveCheckpoint();
        }
    }

    private void saveCheckpoint() {
        target.producers().flush();
        requireNoLateRecords();
        target.checkpoints()
                .save(
                        history.partition(),
                        new Checkpoint(
                                firstCheckpoint.source(),
                                firstCheckpoint.history(),
                                sourceOffset,
                                targetOffset.get(),
                                records,
                                lastMs,
                                Checkpoint.rangesOf(losses)));
        checkpointDueNanos = System.nanoTime() + CHECKPOINT_EVERY.toNanos();
    }

    /** A request of the interrupted restore could arrive late. Its records would have been written again. */
    private void requireNoLateRecords() {
        if (tail != null && firstWrittenOffset.get() >= 0) {
            if (tail.hasGrownBelow(firstWrittenOffset.get())) {
                throw differs("has got further records meanwhile, which may be there twice now");
            }
            tail = null;
        }
    }

    private CommandFailure differs(String finding) {
        return target.cannotContinue(history.partition(), finding);
    }

    long records() {
        return records;
    }

    long lastMs() {
        return lastMs;
    }

    List<Loss> losses() {
        return losses;
    }
}
