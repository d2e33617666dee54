package barnabas.client.consume;

import barnabas.records.CorruptBatchException;
import barnabas.records.LogRecord;
import barnabas.records.RecordCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.jspecify.annotations.Nullable;

/**
 * Matches the offsets that a ShareFetch response has locked in one partition with the records of its batches. The
 * batches may also have records of other members, and some offsets have no record (rules Q14 and Q15).
 */
final class LockedRecords {
    private final HeldLocks holder;
    private final TopicIdPartition partition;
    private final RecordCursor cursor;
    private final long nowMs;
    private final List<RecordLock> delivered = new ArrayList<>();
    private @Nullable LogRecord next;

    /** Why records before {@link #next} may be missing. */
    private @Nullable CorruptBatchException damage;

    private LockedRecords(HeldLocks holder, TopicIdPartition partition, RecordCursor cursor, long nowMs) {
        this.holder = holder;
        this.partition = partition;
        this.cursor = cursor;
        this.nowMs = nowMs;
    }

    /** Adds all locks to the holder, and returns those that are for the stream. */
    static List<RecordLock> read(
            HeldLocks holder,
            TopicIdPartition partition,
            List<AcquiredRecords> acquired,
            ByteBuffer batches,
            boolean checkCrcs,
            long nowMs) {
        List<AcquiredRecords> ranges = acquired.stream()
                .sorted(Comparator.comparingLong(AcquiredRecords::firstOffset))
                .toList();
        RecordCursor cursor = new RecordCursor(batches, ranges.get(0).firstOffset(), List.of(), checkCrcs);
        LockedRecords reader = new LockedRecords(holder, partition, cursor, nowMs);
        reader.advance();
        ranges.forEach(reader::read);
        return reader.delivered;
    }

    private void read(AcquiredRecords range) {
        long missingFrom = range.firstOffset();
        for (LogRecord record = next; record != null && record.offset() <= range.lastOffset(); record = advance()) {
            long offset = record.offset();
            if (offset >= missingFrom) {
                addMissing(missingFrom, offset - 1, range);
                var content = new RecordLock.Stored(record, cursor.isLogAppendTime(), cursor.leaderEpoch());
                deliver(lock(offset, offset, range, content), size(record.key()) + size(record.value()));
                missingFrom = offset + 1;
            }
        }
        addMissing(missingFrom, range.lastOffset(), range);
    }

    private @Nullable LogRecord advance() {
        damage = null;
        while (true) {
            try {
                next = cursor.next();
                return next;
            } catch (CorruptBatchException corrupt) {
                damage = corrupt;
            }
        }
    }

    /** A gap finishes its offsets for good. So only offsets that readable batches show to be empty are gaps. */
    private void addMissing(long first, long last, AcquiredRecords range) {
        if (first > last) {
            return;
        }
        if (damage != null) {
            deliver(lock(first, last, range, new RecordLock.Damaged(damage)), 0);
            return;
        }
        long unreadFrom = Math.max(first, Math.min(last + 1, cursor.nextOffset()));
        if (first < unreadFrom) {
            holder.addAcknowledged(lock(first, unreadFrom - 1, range, null), null);
        }
        if (unreadFrom <= last) {
            holder.addAcknowledged(lock(unreadFrom, last, range, null), AcknowledgeType.RELEASE);
        }
    }

    private RecordLock lock(long first, long last, AcquiredRecords range, RecordLock.@Nullable Content content) {
        return new RecordLock(holder, partition, first, last, range.deliveryCount(), content);
    }

    private void deliver(RecordLock lock, int bytes) {
        holder.addBuffered(lock, bytes, nowMs);
        delivered.add(lock);
    }

    private static int size(@Nullable ByteBuffer field) {
        return field == null ? 0 : field.remaining();
    }
}
