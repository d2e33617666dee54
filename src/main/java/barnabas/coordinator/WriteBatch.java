package barnabas.coordinator;

import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Writes that are appended as one record batch. */
public final class WriteBatch<W> {
    /** A batch is filled up to this size. A larger write gets a batch of its own, limited by the topic's largest batch. */
    private static final int BYTES_MAX = 256 * 1024;

    private final BatchFields fields;
    private final List<W> writes = new ArrayList<>();
    private final List<LogRecord> records = new ArrayList<>();
    private long bytes;

    public WriteBatch(BatchFields fields) {
        this.fields = fields;
    }

    /** Adds a write if it fits, and returns whether it did. */
    public boolean offer(EncodedWrite<W> next) {
        if (!writes.isEmpty() && bytes + next.bytes() > BYTES_MAX) {
            return false;
        }
        writes.add(next.write());
        records.addAll(next.records());
        bytes += next.bytes();
        return true;
    }

    public long producerId() {
        return fields.producerId();
    }

    /** The size of all keys and values. */
    public long bytes() {
        return bytes;
    }

    List<W> writes() {
        return writes;
    }

    ByteBuffer build() {
        return RecordBatches.build(fields, records);
    }
}
