package barnabas.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.log.producer.Producers;
import barnabas.records.BatchFields;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Runs compaction passes on the test's thread. */
final class Compaction {
    /** Compaction is always due. Tombstones stay for one second. */
    static final CompactionOptions ALWAYS = new CompactionOptions(0, 0, Long.MAX_VALUE, 1_000);

    static final int PRODUCERS_MAX = 100;
    static final Duration PRODUCER_AGE = Duration.ofDays(1);

    private Compaction() {}

    static LogCleaner.Result clean(PartitionLog log, long highWatermark, long nowMs) throws IOException {
        return clean(log, highWatermark, nowMs, ALWAYS, 1 << 20, log::replace);
    }

    static LogCleaner.Result clean(
            PartitionLog log,
            long highWatermark,
            long nowMs,
            CompactionOptions options,
            int mapBytes,
            Cleaning.Swap swap)
            throws IOException {
        CleaningPass pass = log.cleaner().begin().orElseThrow();
        try {
            return new Cleaning(
                            new LogCleaner.Task(
                                    log,
                                    highWatermark,
                                    options,
                                    Producers.limits(PRODUCERS_MAX, PRODUCER_AGE),
                                    () -> Instant.ofEpochMilli(nowMs)),
                            pass,
                            bytes -> {},
                            swap)
                    .run(nowMs, mapBytes, false);
        } finally {
            log.cleaner().end(pass);
        }
    }

    static LogRecord record(long timestamp, String key, String value) {
        return LogRecord.of(timestamp, bytes(key), bytes(value));
    }

    static ByteBuffer bytes(String text) {
        return text == null ? null : ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    static String text(ByteBuffer bytes) {
        return bytes == null ? null : UTF_8.decode(bytes.duplicate()).toString();
    }

    /** Appends one batch without a producer id. Keys and values alternate. */
    static void append(PartitionLog log, int epoch, long timestamp, String... keysAndValues) throws IOException {
        List<LogRecord> records = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            records.add(record(timestamp, keysAndValues[i], keysAndValues[i + 1]));
        }
        append(log, RecordBatches.build(BatchFields.at(log.endOffset(), epoch), records));
    }

    static void append(PartitionLog log, ByteBuffer... batches) throws IOException {
        log.append(batches, log.endOffset());
    }

    /** All batches of the log, as one buffer each. */
    static List<ByteBuffer> batches(LogView view) throws IOException {
        List<ByteBuffer> batches = new ArrayList<>();
        long next = view.startOffset();
        while (next < view.endOffset()) {
            ByteBuffer read = ((ReadResult.Batches) view.read(next, 1 << 20, view.endOffset(), true)).bytes();
            for (BatchHeader header : Batches.headers(read)) {
                batches.add(read.slice(read.position(), header.sizeInBytes()));
                read.position(read.position() + header.sizeInBytes());
                next = header.nextOffset();
            }
        }
        return batches;
    }

    /** All records except those of control batches, as {@code offset key=value}. Tombstones have only the key. */
    static List<String> records(LogView view) throws IOException {
        List<String> records = new ArrayList<>();
        for (ByteBuffer batch : batches(view)) {
            RecordBatches.forEachRecord(
                    batch,
                    0,
                    record -> records.add(record.offset() + " " + text(record.key())
                            + (record.value() == null ? "" : "=" + text(record.value()))));
        }
        return records;
    }
}
