package barnabas.records;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Validates what a client wants to append to one partition: exactly one complete batch of format v2. The rules are
 * those of Kafka's ProduceRequest, UnifiedLog and LogValidator together.
 *
 * <p>The records of an uncompressed batch are checked in one pass, which allocates nothing. Of a compressed batch,
 * usually only header and CRC are checked. It is decompressed only if the topic is compacted or limits the size of
 * records, or if the header lacks the newest timestamp or has one that is out of range.
 */
public final class BatchValidator {
    private static final int CODEC_MAX = 4;
    /** Limits that no batch exceeds. */
    private static final ProduceLimits NO_LIMITS =
            new ProduceLimits(Integer.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, true, false);

    private BatchValidator() {}

    /**
     * Validates the records for one partition of a Produce request. If the header's newest timestamp differs from that
     * of the records, it is corrected in place.
     *
     * @param records from its position to its limit; neither changes
     * @return the verdict. Whatever the bytes are, this method never throws
     */
    public static Verdict validate(ByteBuffer records, ProduceLimits limits, long nowMs) {
        int start = records.position();
        Verdict framing = validateFraming(records, start, limits);
        if (!framing.isOk()) {
            return framing;
        }
        BatchHeader header = BatchHeader.read(records, start);
        Verdict fields = validateHeader(header);
        if (!fields.isOk()) {
            return fields;
        }
        Verdict times = validateTimestamps(header, limits, nowMs);
        if (header.isLogAppendTime()) {
            return times;
        }
        boolean needsRecords = limits.keysRequired() || limits.limitsRecords() || lacksNewestTime(header, limits);
        if (header.isCompressed() && times.isOk() && !needsRecords) {
            return Verdict.OK;
        }
        Verdict inside = header.isCompressed()
                ? CompressedRecords.validate(records, start, header, limits, nowMs)
                : RecordWalk.validate(records, start, header, limits, nowMs);
        // The header shows that a timestamp is out of range. The records show which one.
        return inside.isOk() ? times : inside;
    }

    /** Decompresses a batch, which {@link #validate} seldom does, and checks whether its records can be read. */
    public static Verdict validateReadable(ByteBuffer records) {
        int start = records.position();
        Verdict framing = validateFraming(records, start, NO_LIMITS);
        if (!framing.isOk()) {
            return framing;
        }
        BatchHeader header = BatchHeader.read(records, start);
        Verdict fields = validateHeader(header);
        return fields.isOk() && header.isCompressed()
                ? CompressedRecords.validate(records, start, header, NO_LIMITS, 0)
                : fields;
    }

    /** Sarama before 1.45.1 leaves the newest timestamp at -1. */
    private static boolean lacksNewestTime(BatchHeader header, ProduceLimits limits) {
        return !limits.logAppendTime() && header.maxTimestamp() < header.baseTimestamp();
    }

    /**
     * Makes sure that the header contains the newest timestamp of the records, because searches, retention and the
     * expiry of producers rely on it.
     */
    static Verdict ensureMaxTimestamp(
            ByteBuffer records, int start, BatchHeader header, ProduceLimits limits, long newest) {
        if (newest != header.maxTimestamp() && !limits.logAppendTime()) {
            BatchHeader.stampMaxTimestamp(records, start, newest);
        }
        return Verdict.OK;
    }

    private static Verdict validateFraming(ByteBuffer records, int start, ProduceLimits limits) {
        int remaining = records.remaining();
        if (remaining < BatchHeader.LENGTH_OVERHEAD + 5) {
            return invalid("a produce request must have one record batch per partition, found bytes=" + remaining);
        }
        long size = BatchHeader.LENGTH_OVERHEAD + (long) records.getInt(start + 8);
        byte magic = records.get(start + 16);
        if (magic == 0 || magic == 1) {
            // Kafka 4 refuses these in the same way, in ProduceRequest.validateRecords.
            return invalid("only record batches of magic=2 are allowed, found magic=" + magic);
        }
        if (magic != BatchHeader.MAGIC) {
            return corrupt("magic=" + magic + " is unknown");
        }
        if (size < BatchHeader.SIZE) {
            return corrupt("batch size=" + size + " is below the size of its header, " + BatchHeader.SIZE);
        }
        if (size > limits.batchBytesMax()) {
            return new Verdict(
                    Errors.MESSAGE_TOO_LARGE, "batch size=" + size + " is above the limit=" + limits.batchBytesMax());
        }
        if (size > remaining) {
            return corrupt("batch size=" + size + " is cut off after bytes=" + remaining);
        }
        if (size < remaining) {
            return invalid("a produce request must have exactly one whole record batch per partition, found bytes="
                    + (remaining - size) + " after it");
        }
        return BatchHeader.hasValidCrc(records, start) ? Verdict.OK : corrupt("the batch does not match its CRC");
    }

    private static Verdict validateHeader(BatchHeader header) {
        if (header.baseOffset() != 0) {
            return invalid("base offset of a produced batch should be 0, is " + header.baseOffset());
        }
        if (header.recordCount() <= 0 || header.lastOffsetDelta() != header.recordCount() - 1) {
            return invalid("record count=" + header.recordCount() + " does not match last offset delta="
                    + header.lastOffsetDelta());
        }
        if (header.isControl()) {
            return invalid("only brokers write control batches");
        }
        if (header.hasDeleteHorizon()) {
            return invalid("clients are not allowed to set a delete horizon");
        }
        if (header.codec() > CODEC_MAX) {
            return invalid("compression codec=" + header.codec() + " is unknown");
        }
        if (header.hasProducerId() && (header.baseSequence() < 0 || header.producerEpoch() < 0)) {
            return invalid("producer id=" + header.producerId() + " with sequence=" + header.baseSequence() + " epoch="
                    + header.producerEpoch());
        }
        if (!header.hasProducerId() && header.isTransactional()) {
            return invalid("transactional batch without a producer id");
        }
        return Verdict.OK;
    }

    private static Verdict validateTimestamps(BatchHeader header, ProduceLimits limits, long nowMs) {
        if (header.isLogAppendTime()) {
            return new Verdict(Errors.INVALID_TIMESTAMP, "a producer should not set the timestamp type LogAppendTime");
        }
        long outside =
                !limits.allowsTimestamp(header.maxTimestamp(), nowMs) ? header.maxTimestamp() : header.baseTimestamp();
        return limits.allowsTimestamp(outside, nowMs) ? Verdict.OK : badTimestamp(outside, limits, nowMs);
    }

    static Verdict badTimestamp(long timestamp, ProduceLimits limits, long nowMs) {
        return new Verdict(
                Errors.INVALID_TIMESTAMP,
                "timestamp=" + timestamp + " is out of range now=" + nowMs + " before.max.ms="
                        + limits.timestampBeforeMaxMs() + " after.max.ms=" + limits.timestampAfterMaxMs());
    }

    static Verdict invalid(String message) {
        return new Verdict(Errors.INVALID_RECORD, message);
    }

    private static Verdict corrupt(String message) {
        return new Verdict(Errors.CORRUPT_MESSAGE, message);
    }
}
