package barnabas.partition;

import barnabas.records.BatchHeader;
import barnabas.records.WireBytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** The log of a {@link MemoryReplica}, which calls it by one thread at a time. */
final class MemoryLog {
    private record Batch(long baseOffset, long nextOffset, int epoch, long timestamp, ByteBuffer bytes) {}

    private final List<Batch> batches = new ArrayList<>();
    private long startOffset;
    private long highWatermark;
    private long endOffset;

    long startOffset() {
        return startOffset;
    }

    long highWatermark() {
        return highWatermark;
    }

    long endOffset() {
        return endOffset;
    }

    long sizeBytes() {
        return batches.stream().mapToLong(batch -> batch.bytes().capacity()).sum();
    }

    /** Returns the offset of the first record. */
    long append(ByteBuffer records, int epoch) {
        byte[] bytes = new byte[records.remaining()];
        records.get(records.position(), bytes);
        ByteBuffer batch = ByteBuffer.wrap(bytes);
        BatchHeader.stampOffset(batch, 0, endOffset);
        BatchHeader.stampEpoch(batch, 0, epoch);
        BatchHeader header = BatchHeader.read(batch, 0);
        batches.add(new Batch(endOffset, header.nextOffset(), epoch, header.maxTimestamp(), batch));
        endOffset = header.nextOffset();
        return header.baseOffset();
    }

    void commitAll() {
        highWatermark = endOffset;
    }

    void deleteBelow(long offset) {
        startOffset = Math.max(startOffset, offset);
        batches.removeIf(batch -> batch.nextOffset() <= startOffset);
    }

    private Stream<Batch> committed() {
        return batches.stream().filter(batch -> batch.nextOffset() <= highWatermark);
    }

    /** Reads committed batches that end at {@code end} or before. */
    FetchResult read(long offset, long end, int maxBytes, boolean minOneBatch) {
        if (offset < startOffset || offset > endOffset) {
            return result(Errors.OFFSET_OUT_OF_RANGE, new byte[0]);
        }
        ByteArrayOutputStream found = new ByteArrayOutputStream();
        for (Batch batch : committed()
                .filter(each -> each.nextOffset() > offset && each.nextOffset() <= end)
                .toList()) {
            boolean first = found.size() == 0 && minOneBatch;
            if (!first && found.size() + batch.bytes().capacity() > maxBytes) {
                break;
            }
            found.writeBytes(batch.bytes().array());
        }
        return result(Errors.NONE, found.toByteArray());
    }

    private FetchResult result(Errors error, byte[] records) {
        return new FetchResult(
                error,
                new WireBytes.InMemory(ByteBuffer.wrap(records)),
                highWatermark,
                highWatermark,
                startOffset,
                null);
    }

    /** Finds the batch of an ordinary timestamp, or of the maximum timestamp. */
    OffsetAndTimestamp find(long timestamp) {
        Optional<Batch> found = timestamp == ListOffsetsRequest.MAX_TIMESTAMP
                ? committed().max(Comparator.comparingLong(Batch::timestamp))
                : committed().filter(batch -> batch.timestamp() >= timestamp).findFirst();
        return found.map(batch ->
                        new OffsetAndTimestamp(Errors.NONE, batch.baseOffset(), batch.timestamp(), batch.epoch()))
                .orElse(new OffsetAndTimestamp(Errors.NONE, -1, -1, -1));
    }
}
