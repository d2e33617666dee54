package barnabas.records;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Reads or validates the records of a batch one by one. They must not be compressed. The layout of each record (format
 * v2):
 *
 * <pre>
 * length varint | attributes 1 | timestampDelta varlong | offsetDelta varint | keyLength varint | key
 * | valueLength varint | value | headerCount varint | (keyLength varint | key | valueLength varint | value) per header
 * </pre>
 *
 * <p>Varints are zigzag-encoded, and a length of -1 means null. Every length is compared with the remaining bytes
 * before it is used.
 */
final class RecordWalk {
    /** Each header takes two bytes in a record, or much less in a compressed one, but more than a hundred in memory. */
    static final int HEADERS_MAX = 100_000;

    private final ByteBuffer buffer;
    private final int from;
    private final int end;
    private int at;

    RecordWalk(ByteBuffer buffer, int from, int end) {
        this.buffer = buffer;
        this.from = from;
        this.at = from;
        this.end = end;
    }

    /**
     * Checks the records of a complete uncompressed batch: offsets without gaps, exact lengths, timestamps in range.
     * Allocates nothing but the cursor.
     *
     * @return the verdict of {@link BatchValidator#ensureMaxTimestamp} if the records are valid
     */
    static Verdict validate(ByteBuffer buffer, int start, BatchHeader header, ProduceLimits limits, long nowMs) {
        RecordWalk walk = new RecordWalk(buffer, start + BatchHeader.SIZE, start + header.sizeInBytes());
        long newest = BatchHeader.NO_TIMESTAMP;
        BadRecords bad = BadRecords.NONE;
        try {
            for (int index = 0; index < header.recordCount(); index++) {
                int recordEnd = walk.readRecordEnd();
                long timestamp = header.baseTimestamp() + walk.timestampDelta();
                if (!limits.allowsTimestamp(timestamp, nowMs)) {
                    bad = bad.add(index, any -> BatchValidator.badTimestamp(timestamp, limits, nowMs));
                }
                newest = Math.max(newest, timestamp);
                if (walk.varint() != index) {
                    return wrongOffsetDelta(index);
                }
                if (walk.skipNullable(recordEnd) < 0 && limits.keysRequired()) {
                    bad = bad.add(index, RecordWalk::noKey);
                }
                walk.skipNullable(recordEnd);
                walk.skipHeaders(recordEnd);
                if (walk.at != recordEnd) {
                    return BatchValidator.invalid("record index=" + index + " does not match its length");
                }
            }
        } catch (CorruptBatchException malformed) {
            return BatchValidator.invalid(String.valueOf(malformed.getMessage()));
        }
        if (walk.at != walk.end) {
            return BatchValidator.invalid("bytes=" + (walk.end - walk.at) + " follow the last record");
        }
        return bad.isEmpty() ? BatchValidator.ensureMaxTimestamp(buffer, start, header, limits, newest) : bad.verdict();
    }

    static Verdict wrongOffsetDelta(int index) {
        return BatchValidator.invalid("record index=" + index + " has a wrong offset delta");
    }

    static Verdict noKey(int index) {
        return BatchValidator.invalid("a compacted topic requires a key for every record, index=" + index);
    }

    static Verdict tooManyHeaders(int index) {
        return BatchValidator.invalid("record index=" + index + " has more headers than limit=" + HEADERS_MAX);
    }

    ByteBuffer buffer() {
        return buffer;
    }

    /** Where the next record begins in the {@link #buffer}. */
    int position() {
        return at;
    }

    /** Checks the lengths of the next record, and returns its offset delta. */
    int skipRecord() {
        int recordEnd = readRecordEnd();
        timestampDelta();
        int offsetDelta = varint();
        skipNullable(recordEnd);
        skipNullable(recordEnd);
        skipHeaders(recordEnd);
        if (at != recordEnd) {
            throw new CorruptBatchException("record offset-delta=" + offsetDelta + " does not match its length");
        }
        return offsetDelta;
    }

    /** Returns to the first record. */
    void restart() {
        at = from;
    }

    /** Reads the next record. Key, value and header values are slices of the buffer. */
    LogRecord next(BatchHeader header) {
        int recordEnd = readRecordEnd();
        long delta = timestampDelta();
        long timestamp = header.isLogAppendTime() ? header.maxTimestamp() : header.baseTimestamp() + delta;
        long offset = header.baseOffset() + varint();
        ByteBuffer key = readNullable(recordEnd);
        ByteBuffer value = readNullable(recordEnd);
        List<Header> headers = headers(recordEnd);
        if (at != recordEnd) {
            throw new CorruptBatchException("record offset=" + offset + " does not match its length");
        }
        return new LogRecord(offset, timestamp, key, value, headers);
    }

    private int readRecordEnd() {
        int length = varint();
        if (length < 0 || length > end - at) {
            throw new CorruptBatchException("record length=" + length + " exceeds the remaining bytes=" + (end - at));
        }
        return at + length;
    }

    private long timestampDelta() {
        advance(1, end);
        return varlong();
    }

    /** Returns the length, or -1 for null. */
    private int skipNullable(int limit) {
        int length = varint();
        if (length < -1) {
            throw new CorruptBatchException("length=" + length + " is negative");
        }
        advance(Math.max(0, length), limit);
        return length;
    }

    private void skipHeaders(int limit) {
        int count = headerCount(limit);
        for (int i = 0; i < count; i++) {
            skipHeaderKey(limit);
            skipNullable(limit);
        }
    }

    private int headerCount(int limit) {
        int count = varint();
        // A header takes at least two bytes.
        if (count < 0 || count > (limit - at) / 2) {
            throw new CorruptBatchException(
                    "header count=" + count + " does not fit into the remaining bytes=" + (limit - at));
        }
        if (count > HEADERS_MAX) {
            throw new CorruptBatchException("header count=" + count + " is above the limit=" + HEADERS_MAX);
        }
        return count;
    }

    private int skipHeaderKey(int limit) {
        int length = skipNullable(limit);
        if (length < 0) {
            throw new CorruptBatchException("a header has no key");
        }
        return length;
    }

    private List<Header> headers(int limit) {
        int count = headerCount(limit);
        if (count == 0) {
            return List.of();
        }
        List<Header> headers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int keyLength = skipHeaderKey(limit);
            ByteBuffer key = buffer.slice(at - keyLength, keyLength);
            ByteBuffer value = readNullable(limit);
            headers.add(new RecordHeader(key, value));
        }
        return headers;
    }

    private @Nullable ByteBuffer readNullable(int limit) {
        int length = skipNullable(limit);
        return length < 0 ? null : buffer.slice(at - length, length);
    }

    private void advance(int length, int limit) {
        if (length > limit - at) {
            throw new CorruptBatchException("length=" + length + " exceeds the remaining bytes=" + (limit - at));
        }
        at += length;
    }

    private int varint() {
        long raw = unsigned(5);
        return (int) (raw >>> 1) ^ -(int) (raw & 1);
    }

    private long varlong() {
        long raw = unsigned(10);
        return (raw >>> 1) ^ -(raw & 1);
    }

    private long unsigned(int bytesMax) {
        // Most numbers of a small record take one byte.
        if (at < end && buffer.get(at) >= 0) {
            return buffer.get(at++);
        }
        long value = 0;
        for (int i = 0; i < bytesMax; i++) {
            if (at >= end) {
                throw new CorruptBatchException("a number is cut off at the end of the batch");
            }
            byte next = buffer.get(at++);
            value |= (long) (next & 0x7f) << (7 * i);
            if (next >= 0) {
                return bytesMax == 5 ? value & 0xffff_ffffL : value;
            }
        }
        throw new CorruptBatchException("a number takes more than bytes=" + bytesMax);
    }
}
