package barnabas.broker.queue;

import barnabas.queue.OffsetRange;
import barnabas.queue.QueueLimits;
import barnabas.queue.RecordFacts;
import barnabas.queue.Scan;
import barnabas.queue.Span;
import barnabas.records.BatchHeader;
import barnabas.records.LogRecord;
import barnabas.records.OpenedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.IsolationLevel;

/** Finds the records at some offsets of a log, and their keys and times if they are needed (rule Q12). */
final class LogScan {
    /** The batches of a scan should still be in the cache when they are delivered. */
    static final int BYTES_MAX = 1 << 20;

    private static final int SUSPECT_DELAYS_MAX = 20;

    private final BatchSource source;
    private final int recordsMax;
    private final boolean needsKeysAndHeaders;
    private final List<Span> spans = new ArrayList<>();
    private final List<String> suspectDelays = new ArrayList<>();
    private long records;
    private long bytes;
    private int badTimes;

    LogScan(BatchSource source, int recordsMax, boolean needsKeysAndHeaders) {
        this.source = source;
        this.recordsMax = recordsMax;
        this.needsKeysAndHeaders = needsKeysAndHeaders;
    }

    /** The result is worthless if the source would have blocked. */
    Scan.Result run(List<OffsetRange> ranges, boolean readCommitted) {
        IsolationLevel isolation = readCommitted ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
        RangeCursor cursor = new RangeCursor(ranges);

        while (cursor.hasNext() && records < recordsMax && bytes < BYTES_MAX && !source.wouldBlock()) {
            StoredBatch batch = source.at(cursor.offset(), Math.min(cursor.leftInRange(), recordsMax), isolation);
            if (batch == null) {
                break;
            }
            bytes += batch.memoryBytes();
            cursor.takeBelow(batch.header().baseOffset());
            List<OffsetRange> inBatch = cursor.takeBelow(batch.header().nextOffset());
            boolean isDeliverable = batch.hasRecords() && !(readCommitted && Boolean.TRUE.equals(batch.aborted()));
            OptionalLong stoppedAt = isDeliverable && !inBatch.isEmpty() ? add(batch, inBatch) : OptionalLong.empty();
            if (stoppedAt.isPresent()) {
                return new Scan.Result(false, spans, stoppedAt.getAsLong(), badTimes, suspectDelays);
            }
        }
        return new Scan.Result(source.hasFailed(), spans, cursor.offset(), badTimes, suspectDelays);
    }

    /** Returns the offset at which it has stopped, if the batch has too many records for one scan. */
    private OptionalLong add(StoredBatch batch, List<OffsetRange> ranges) {
        BatchHeader header = batch.header();
        // Offsets that compaction has emptied must not count as records, or they would take locks.
        OpenedBatch opened = needsKeysAndHeaders || header.hasGaps() ? source.open(batch) : null;
        bytes += opened != null && batch.needsOpening() ? opened.memoryBytes() : 0;
        long stopAt = records + Math.max(recordsMax, QueueLimits.DEFAULT.scanRecordsMax());
        for (OffsetRange range : ranges) {
            if (opened == null) {
                boolean ends = range.last() == header.lastOffset();
                add(new Span(range.first(), range.last(), ends, header.maxTimestamp(), Span.NO_KEY, Span.NO_TIME));
                continue;
            }
            for (int index = opened.indexOf(range.first()), end = opened.indexOf(range.last() + 1);
                    index < end;
                    index++) {
                if (records == stopAt) {
                    return OptionalLong.of(opened.offset(index));
                }
                add(describe(opened.record(index), index == opened.count() - 1, header.maxTimestamp()));
            }
        }
        return OptionalLong.empty();
    }

    private Span describe(LogRecord record, boolean endsBatch, long batchMaxTimestamp) {
        long dueMs = RecordFacts.dueMs(record.timestamp(), record.headers());
        if (dueMs != Span.NO_TIME && suspectDelays.size() < SUSPECT_DELAYS_MAX) {
            String problem = RecordFacts.delayProblem(record.timestamp(), record.headers(), source.retentionMs());
            if (problem != null) {
                suspectDelays.add("at offset " + record.offset() + ", " + problem);
            }
        }
        if (dueMs == RecordFacts.BAD_TIME) {
            badTimes++;
            dueMs = Span.NO_TIME;
        }
        return new Span(
                record.offset(), record.offset(), endsBatch, batchMaxTimestamp, RecordFacts.hash(record.key()), dueMs);
    }

    private void add(Span span) {
        spans.add(span);
        records += span.last() - span.first() + 1;
    }
}
