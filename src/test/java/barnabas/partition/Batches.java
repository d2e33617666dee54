package barnabas.partition;

import barnabas.records.BatchFields;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Batches as clients send them. */
final class Batches {
    private static final long TIMESTAMP = 1_000_000;

    private Batches() {}

    static ByteBuffer of(String... values) {
        return RecordBatches.build(BatchFields.at(0, -1), records(values));
    }

    static ByteBuffer keyed(String key, String value) {
        return RecordBatches.build(BatchFields.at(0, -1), List.of(LogRecord.of(TIMESTAMP, bytes(key), bytes(value))));
    }

    static ByteBuffer tombstone(String key) {
        return RecordBatches.build(BatchFields.at(0, -1), List.of(LogRecord.of(TIMESTAMP, bytes(key), null)));
    }

    static ByteBuffer keyed(long producerId, int baseSequence, String key, String value) {
        return RecordBatches.build(
                new BatchFields(0, -1, producerId, (short) 0, baseSequence, false, false),
                List.of(LogRecord.of(TIMESTAMP, bytes(key), bytes(value))));
    }

    static ByteBuffer at(long timestamp, String value) {
        return RecordBatches.build(BatchFields.at(0, -1), List.of(LogRecord.of(timestamp, null, bytes(value))));
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    static ByteBuffer idempotent(long producerId, int producerEpoch, int baseSequence, String... values) {
        return RecordBatches.build(
                new BatchFields(0, -1, producerId, (short) producerEpoch, baseSequence, false, false), records(values));
    }

    static ByteBuffer transactional(long producerId, int producerEpoch, int baseSequence, String... values) {
        return RecordBatches.build(
                new BatchFields(0, -1, producerId, (short) producerEpoch, baseSequence, true, false), records(values));
    }

    /** The only batch of a producer. Each record is a millisecond older than the one before. */
    static ByteBuffer transactionalAt(long timestamp, long producerId, String... values) {
        return RecordBatches.build(
                new BatchFields(0, -1, producerId, (short) 0, 0, true, false),
                IntStream.range(0, values.length)
                        .mapToObj(i -> LogRecord.of(timestamp + values.length - i, null, bytes(values[i])))
                        .toList());
    }

    private static List<LogRecord> records(String... values) {
        return Arrays.stream(values)
                .map(value -> LogRecord.of(TIMESTAMP, null, bytes(value)))
                .toList();
    }
}
