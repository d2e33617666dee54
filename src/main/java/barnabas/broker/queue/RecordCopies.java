package barnabas.broker.queue;

import barnabas.partition.FetchResult;
import barnabas.records.CorruptBatchException;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.records.RecordCursor;
import java.util.List;
import java.util.function.LongFunction;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Reads single records of a partition for their dead letters. Ascending offsets open each batch once. Blocks. */
final class RecordCopies {
    sealed interface Copy {
        record Found(LogRecord record) implements Copy {}

        /** The record is gone or damaged. The reason goes into a header (rule Q29). */
        record Omitted(String reason) implements Copy {}

        /** The replica cannot be read now. */
        record Refused(Errors error) implements Copy {}
    }

    private static final Copy GONE = new Copy.Omitted("gone");
    private static final Copy UNREADABLE = new Copy.Omitted("unreadable");

    /** Several threads open batches at the same time, and a small batch can expand to any size. */
    private static final int DECOMPRESSED_MAX =
            (int) Math.min(RecordBatches.DECOMPRESSED_MAX, Runtime.getRuntime().maxMemory() / 32);

    private final LongFunction<FetchResult> batchAt;
    private long bytesRead;

    /** Null if the batch cannot be read. */
    private @Nullable RecordCursor batch;

    /** The cursor's last record, which may come after the last offset that was asked for. */
    private @Nullable LogRecord current;

    /** The offsets that need no other batch: from the last one that was asked for to the end of its batch. */
    private long from;

    private long end;

    /** {@code batchAt} reads the batch that has an offset, or else the next one. */
    RecordCopies(LongFunction<FetchResult> batchAt) {
        this.batchAt = batchAt;
    }

    /** The size of all batches that were read. */
    long bytesRead() {
        return bytesRead;
    }

    Copy read(long offset) {
        try {
            Copy missing = offset >= from && offset < end ? null : open(offset);
            from = offset;
            return missing != null ? missing : find(offset);
        } catch (CorruptBatchException damaged) {
            batch = null;
            return UNREADABLE;
        }
    }

    /** Returns null if there is a batch. */
    private @Nullable Copy open(long offset) {
        end = 0;
        current = null;
        FetchResult fetched = batchAt.apply(offset);
        if (fetched.error() == Errors.NONE && fetched.batches().size() == 0) {
            // Compaction has replaced the file meanwhile, and the next read uses the new one.
            fetched = batchAt.apply(offset);
        }
        if (fetched.error() != Errors.NONE) {
            return switch (fetched.error()) {
                case OFFSET_OUT_OF_RANGE -> GONE;
                case KAFKA_STORAGE_ERROR -> UNREADABLE;
                default -> new Copy.Refused(fetched.error());
            };
        }
        bytesRead += fetched.batches().size();
        RecordBatches.forEachHeader(fetched.records(), (header, at) -> end = header.nextOffset());
        batch = new RecordCursor(fetched.records(), offset, List.of(), true, DECOMPRESSED_MAX);
        return null;
    }

    private Copy find(long offset) {
        if (batch == null) {
            return UNREADABLE;
        }
        while (current == null || current.offset() < offset) {
            current = batch.next();
            if (current == null) {
                return GONE;
            }
        }
        return current.offset() == offset ? new Copy.Found(current) : GONE;
    }
}
