package barnabas.coordinator;

import barnabas.records.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A write with its records in the format of the log.
 *
 * @param bytes the size of their keys and values
 */
public record EncodedWrite<W>(W write, List<LogRecord> records, long bytes) {
    /** Encodes the records of a write. */
    public static <W, T> EncodedWrite<W> of(W write, List<T> records, Function<T, LogRecord> codec) {
        List<LogRecord> encoded = new ArrayList<>(records.size());
        long bytes = 0;
        for (T record : records) {
            LogRecord next = codec.apply(record);
            encoded.add(next);
            bytes += sizeOf(next.key()) + sizeOf(next.value());
        }
        return new EncodedWrite<>(write, encoded, bytes);
    }

    private static int sizeOf(@Nullable ByteBuffer buffer) {
        return buffer == null ? 0 : buffer.remaining();
    }
}
