package barnabas.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Validates the records of a compressed batch while decompressing it. It checks less than {@link RecordWalk#validate}:
 * only lengths, offsets, timestamps, keys and the number of headers, on which compaction and searches by timestamp rely.
 */
final class CompressedRecords {
    private CompressedRecords() {}

    /** Checks the whole batch at this position. */
    static Verdict validate(ByteBuffer buffer, int start, BatchHeader header, ProduceLimits limits, long nowMs) {
        try (RecordStream records = new RecordStream(buffer.slice(start, header.sizeInBytes()))) {
            long newest = BatchHeader.NO_TIMESTAMP;
            BadRecords bad = BadRecords.NONE;
            for (int index = 0; index < header.recordCount(); index++) {
                long recordEnd = records.readRecordEnd();
                long bytes = recordEnd - records.position();
                if (bytes > limits.recordBytesMax()) {
                    return BatchValidator.invalid(
                            "record size=" + bytes + " after decompression is above max.decompressed.message.bytes="
                                    + limits.recordBytesMax());
                }
                records.next(); // attributes
                long timestamp = header.baseTimestamp() + records.varint();
                if (!limits.allowsTimestamp(timestamp, nowMs)) {
                    bad = bad.add(index, any -> BatchValidator.badTimestamp(timestamp, limits, nowMs));
                }
                newest = Math.max(newest, timestamp);
                if (records.varint() != index) {
                    return RecordWalk.wrongOffsetDelta(index);
                }
                if (records.skipNullable(recordEnd) < 0 && limits.keysRequired()) {
                    bad = bad.add(index, RecordWalk::noKey);
                }
                records.skipNullable(recordEnd); // the value
                if (records.varint() > RecordWalk.HEADERS_MAX) {
                    return RecordWalk.tooManyHeaders(index);
                }
                records.skipTo(recordEnd);
            }
            return bad.isEmpty()
                    ? BatchValidator.ensureMaxTimestamp(buffer, start, header, limits, newest)
                    : bad.verdict();
        } catch (DecompressedRecords.CodecMissingException missing) {
            return new Verdict(Errors.UNSUPPORTED_COMPRESSION_TYPE, String.valueOf(missing.getMessage()));
        } catch (IOException unreadable) {
            return BatchValidator.invalid("records cannot be decompressed: " + unreadable.getMessage());
        }
    }
}
