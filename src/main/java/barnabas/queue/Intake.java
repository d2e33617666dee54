package barnabas.queue;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Moves the cursor of one share partition, and opens the records that fetches need: first the delayed ones that are due,
 * and then new ones (rules Q12, Q25, Q27). It scans the log a little ahead of the cursor.
 */
final class Intake {
    private static final int SPAN_BYTES = 64;

    private final GroupContext context;
    private final SharePartitionRef partition;
    private final OpenRecords records;
    private final DelayedRecords delayed;
    private final FailedRecords failed;
    private final Saves saves;
    private final Scanner scanner;

    /** All records from the cursor to {@link #scannedEnd}. */
    private final ArrayDeque<Span> ahead = new ArrayDeque<>();

    private long recordsAhead;
    private long cursor;
    private long scannedEnd;
    private boolean insideBatch;

    /** Why the cursor waits, if that is because of a limit. */
    private @Nullable String fullReason;

    Intake(
            GroupContext context,
            SharePartitionRef partition,
            OpenRecords records,
            DelayedRecords delayed,
            FailedRecords failed,
            Saves saves,
            long cursor) {
        this.context = context;
        this.partition = partition;
        this.records = records;
        this.delayed = delayed;
        this.failed = failed;
        this.saves = saves;
        this.scanner = new Scanner(context);
        this.cursor = cursor;
        this.scannedEnd = cursor;
    }

    long cursor() {
        return cursor;
    }

    long memoryBytes() {
        return (long) SPAN_BYTES * ahead.size();
    }

    @Nullable String fullReason() {
        return fullReason;
    }

    boolean hasFailed() {
        return scanner.hasFailed();
    }

    /**
     * Opens records until {@code wanted} are ready, as far as there are any. Then it opens the rest of the last batch,
     * until {@code allowed} are ready.
     *
     * @return how many records the fetch should get
     */
    long openRecords(long wanted, long allowed) {
        if (context.settings().keyOrder() && records.readyCount() > 0 && isDue(delayed.next())) {
            // The key of a delayed record has to be read, and until then the ready ones could not be locked.
            return wanted;
        }
        insideBatch = false;
        boolean advances = true;
        while (advances && shortfall(wanted) > 0) {
            advances = isDue(delayed.next()) ? openDelayed() : takeIn(shortfall(wanted));
        }
        long before = records.readyCount();
        while (advances && insideBatch && shortfall(allowed) > 0) {
            advances = takeIn(shortfall(allowed));
        }
        return wanted + Math.max(0, records.readyCount() - before);
    }

    private long shortfall(long wanted) {
        return wanted - records.readyCount() - records.unreadKeyCount();
    }

    private boolean isDue(@Nullable DueTime due) {
        return due != null
                && (!context.settings().delayHeaders() || context.isDueByWallClockElseSetTimer(due.timeMs()));
    }

    private boolean openDelayed() {
        if (roomToOpen() == 0) {
            return false;
        }
        long offset = Objects.requireNonNull(delayed.next()).offset();
        delayed.removeNext();
        records.add(new Run(offset, offset));
        saves.markChanged();
        insideBatch = false;
        return true;
    }

    /** Moves the cursor over at most so many records of the next span. Returns whether it has moved. */
    private boolean takeIn(long wanted) {
        Span span = ahead.peekFirst();
        if (span == null || waitsForGroupDelay(span)) {
            return false;
        }
        boolean honoursDelayHeaders = context.settings().delayHeaders() || !delayed.isEmpty();
        if (honoursDelayHeaders && span.dueMs() != Span.NO_TIME) {
            DueTime due = new DueTime(span.dueMs(), span.first());
            if (delayed.isAfterLastDequeued(due)) {
                return delay(span, due);
            }
            if (!isDue(due)) {
                return false; // the mark lies in the future, because the clock or the setting has changed
            }
        }
        long count = Math.min(Math.min(wanted, span.size()), roomToOpen());
        if (count == 0) {
            return false;
        }
        long last = span.first() + count - 1;
        records.add(
                context.settings().keyOrder()
                        ? Run.withKey(span.first(), last, span.keyHash())
                        : new Run(span.first(), last));
        advance(span, count);
        return true;
    }

    private boolean waitsForGroupDelay(Span span) {
        long delayMs = context.settings().delayMs();
        return delayMs > 0
                && !context.isDueByWallClockElseSetTimer(
                        Math.min(span.batchMaxTimestamp(), Long.MAX_VALUE - delayMs) + delayMs);
    }

    private boolean delay(Span span, DueTime due) {
        if (delayed.size() >= context.limits().delayedMax()) {
            return reportFull("it has " + delayed.size() + " delayed records, which is the limit");
        }
        if (delayed.size() >= context.limits().openMaxWithoutMemory()
                && !context.host().hasMemory()) {
            return reportOutOfMemory();
        }
        delayed.add(due);
        saves.markChanged();
        advance(span, 1);
        if (due.equals(delayed.next()) && isDue(due) && openDelayed()) {
            records.setKey(due.offset(), span.keyHash()); // this spares reading it again
        }
        return true;
    }

    private long roomToOpen() {
        if (failed.rangeCount() >= context.limits().failedRangesMax()) {
            reportFull("it has " + failed.rangeCount() + " ranges of failed records, which is the limit: send them"
                    + " back or discard them with `barnabas group redeliver`");
            return 0;
        }
        boolean hasMemory = context.host().hasMemory();
        long room = (hasMemory ? context.limits().openMax() : context.limits().openMaxWithoutMemory()) - records.size();
        if (room > 0) {
            return room;
        }
        if (hasMemory) {
            reportFull("it has " + records.size() + " open records, which is the limit: " + describeOpen());
        } else {
            reportOutOfMemory();
        }
        return 0;
    }

    private String describeOpen() {
        return records.count(Run.State.BACKING_OFF) + " wait for their back-off, " + records.count(Run.State.AVAILABLE)
                + " for a member or an earlier record of their key, and " + records.count(Run.State.DEAD)
                + " for their dead letters";
    }

    private boolean reportOutOfMemory() {
        return reportFull("the share groups of this broker have used up barnabas.groups.share.memory-bytes");
    }

    private boolean reportFull(String cause) {
        if (fullReason == null) {
            context.reportNotice(
                    partition,
                    QueueStep.Notice.Kind.PARTITION_FULL,
                    "the share partition takes in no records: " + cause);
        }
        fullReason = cause;
        return false;
    }

    private void advance(Span span, long count) {
        ahead.removeFirst();
        if (count < span.size()) {
            ahead.addFirst(span.from(span.first() + count));
        }
        insideBatch = count < span.size() || !span.endsBatch();
        recordsAhead -= count;
        cursor = span.first() + count;
        skipToNextRecord();
    }

    /** Offsets without records are finished at once, so that the lag reaches 0 (rule Q12). */
    private void skipToNextRecord() {
        long next = ahead.isEmpty() ? scannedEnd : ahead.getFirst().first();
        if (next > cursor) {
            cursor = next;
            saves.markChanged();
        }
    }

    /** Ends the report of a full share partition when it has room again, and not with each record that ends. */
    void clearFullIfRoom() {
        if (fullReason != null
                && records.size() < context.limits().openMax() * 0.9
                && delayed.size() < context.limits().delayedMax() * 0.9
                && failed.rangeCount() < context.limits().failedRangesMax()
                && context.host().hasMemory()) {
            fullReason = null;
        }
    }

    /** Whether a fetch for so many records would soon reach the end of what is scanned. */
    boolean needsScan(long wanted, LogState log) {
        return recordsAhead < wanted && scannedEnd < log.readableEnd(context.settings());
    }

    /** Scans on, and returns how many records the scan that is under way may find. */
    long scan(long wanted, LogState log) {
        long end = log.readableEnd(context.settings());
        if (scanner.mayBegin()) {
            QueueSettings settings = context.settings();
            scanner.begin(new Scan(
                    partition,
                    List.of(new OffsetRange(scannedEnd, end - 1)),
                    // Delayed records satisfy no fetch, so many more of them may have to be taken in.
                    (int) Math.min(
                            delayed.isEmpty() ? 4 * wanted : Long.MAX_VALUE,
                            context.limits().scanRecordsMax()),
                    settings.readCommitted(),
                    settings.keyOrder() || settings.delayHeaders() || !delayed.isEmpty(),
                    true));
        }
        return scanner.isBusy() ? end - scannedEnd : 0;
    }

    /** Returns whether the scan was this cursor's. */
    boolean onScanned(Scan scan, Scan.Result result) {
        if (!scanner.end(scan, result)) {
            return false;
        }
        for (Span span : result.spans()) {
            ahead.add(span);
            recordsAhead += span.size();
        }
        scannedEnd = Math.max(scannedEnd, result.end());
        skipToNextRecord();
        return true;
    }

    /** Forgets what was scanned ahead, because it depends on the settings. */
    void discardScanned() {
        ahead.clear();
        recordsAhead = 0;
        scannedEnd = cursor;
        scanner.cancel();
    }

    /** Moves the cursor up to the log start, and returns how many offsets that has skipped (rule Q20). */
    long skipTo(long logStart) {
        long skipped = Math.max(0, logStart - cursor);
        if (skipped > 0) {
            cursor = logStart;
            discardScanned();
        }
        return skipped;
    }
}
