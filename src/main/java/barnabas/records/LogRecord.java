package barnabas.records;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * One record of a batch.
 *
 * @param offset in the log. {@link RecordBatches#build} ignores it and assigns its own offsets
 * @param timestamp in milliseconds, or {@link BatchHeader#NO_TIMESTAMP}
 */
public record LogRecord(
        long offset,
        long timestamp,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<Header> headers) {
    public LogRecord {
        headers = List.copyOf(headers);
    }

    /** A record for a new batch. */
    public static LogRecord of(long timestamp, @Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        return new LogRecord(0, timestamp, key, value, List.of());
    }
}
