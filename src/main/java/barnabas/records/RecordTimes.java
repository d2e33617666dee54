package barnabas.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Searches the records of a batch by their timestamps. It reads nothing else of them, because a client decides how much
 * memory their headers would take.
 */
final class RecordTimes {
    private interface Visitor {
        /** Returns whether to read on. */
        boolean on(long offset, long timestamp);
    }

    private RecordTimes() {}

    static Optional<OffsetAtTime> firstAtOrAfter(ByteBuffer batch, BatchHeader header, long timestamp, long offsetMin) {
        OffsetAtTime[] found = {null};
        read(batch, header, (offset, time) -> {
            if (time >= timestamp && offset >= offsetMin) {
                found[0] = new OffsetAtTime(offset, time);
            }
            return found[0] == null;
        });
        return Optional.ofNullable(found[0]);
    }

    static long newestFrom(ByteBuffer batch, BatchHeader header, long offsetMin) {
        long[] newest = {BatchHeader.NO_TIMESTAMP};
        read(batch, header, (offset, time) -> {
            if (offset >= offsetMin) {
                newest[0] = Math.max(newest[0], time);
            }
            return true;
        });
        return newest[0];
    }

    private static void read(ByteBuffer batch, BatchHeader header, Visitor visitor) {
        try (RecordStream records = new RecordStream(batch.slice(batch.position(), header.sizeInBytes()))) {
            boolean more = true;
            for (int i = 0; i < header.recordCount() && more; i++) {
                long recordEnd = records.readRecordEnd();
                records.next(); // attributes
                long delta = records.varint();
                long timestamp = header.isLogAppendTime() ? header.maxTimestamp() : header.baseTimestamp() + delta;
                more = visitor.on(header.baseOffset() + records.varint(), timestamp);
                if (more) {
                    records.skipTo(recordEnd);
                }
            }
        } catch (IOException unreadable) {
            throw new CorruptBatchException("records cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }
}
