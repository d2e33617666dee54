package barnabas.management.messages;

import akka.http.javadsl.model.StatusCodes;
import barnabas.management.http.Refusal;
import barnabas.management.http.RequestLimits;
import barnabas.management.messages.MessagesResponder.Part;
import barnabas.records.CorruptBatchException;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.records.RecordCursor;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/** Reads the records of one partition's batches, one at a time. A batch is decompressed when its first record is read. */
final class PartRecords implements Iterator<ReadRecord> {
    private final String topic;
    private final int partition;
    private final boolean isDamaged;
    private final RecordCursor cursor;
    private @Nullable LogRecord next;

    /** @param from the first offset to read; the first batch may begin before it */
    PartRecords(String topic, Part part, long from) {
        this.topic = topic;
        this.partition = part.partition();
        this.isDamaged = part.error() == Errors.CORRUPT_MESSAGE;
        this.cursor = new RecordCursor(part.bytes().duplicate(), from, List.of(), true, RequestLimits.DECOMPRESSED_MAX);
    }

    /** The offset after the last batch; {@code from} if there is none. What was deleted meanwhile is passed over. */
    static long next(Part part, long from) {
        if (part.error() == Errors.OFFSET_OUT_OF_RANGE) {
            return Math.max(from, part.start());
        }
        long[] end = {from};
        RecordBatches.forEachHeader(part.bytes().duplicate(), (header, at) -> end[0] = header.nextOffset());
        return end[0];
    }

    @Override
    public boolean hasNext() {
        if (isDamaged) {
            throw new Refusal(
                    StatusCodes.SERVICE_UNAVAILABLE,
                    topic + "-" + partition
                            + " cannot be read here, because the store is damaged. The event remote-damaged names the object.");
        }
        if (next == null) {
            try {
                next = cursor.next();
            } catch (CorruptBatchException damaged) {
                throw new Refusal(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        topic + "-" + partition + " cannot be read: " + damaged.getMessage() + ".");
            }
        }
        return next != null;
    }

    @Override
    public ReadRecord next() {
        LogRecord record = hasNext() ? next : null;
        if (record == null) {
            throw new NoSuchElementException();
        }
        next = null;
        byte[] key = bytes(record.key());
        byte[] value = bytes(record.value());
        return new ReadRecord(
                new ConsumerRecord<>(
                        topic,
                        partition,
                        record.offset(),
                        record.timestamp(),
                        cursor.isLogAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                        key == null ? ConsumerRecord.NULL_SIZE : key.length,
                        value == null ? ConsumerRecord.NULL_SIZE : value.length,
                        key,
                        value,
                        new RecordHeaders(record.headers()),
                        Optional.empty()),
                cursor.transactionalProducer());
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer data) {
        if (data == null) {
            return null;
        }
        byte[] bytes = new byte[data.remaining()];
        data.duplicate().get(bytes);
        return bytes;
    }
}
