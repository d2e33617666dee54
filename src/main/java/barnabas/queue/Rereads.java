package barnabas.queue;

import java.util.ArrayList;
import java.util.List;

/** Reads again what is not stored: the keys of open records (rule Q22), and the delayed records (rule Q26). */
final class Rereads {
    private final GroupContext context;
    private final SharePartitionRef partition;
    private final OpenRecords records;
    private final DelayedRecords delayed;
    private final Scanner keys;
    private final Scanner delays;

    Rereads(GroupContext context, SharePartitionRef partition, OpenRecords records, DelayedRecords delayed) {
        this.context = context;
        this.partition = partition;
        this.records = records;
        this.delayed = delayed;
        this.keys = new Scanner(context);
        this.delays = new Scanner(context);
    }

    boolean hasFailed() {
        return keys.hasFailed() || delays.hasFailed();
    }

    void scanWhatIsMissing() {
        int recordsMax = context.limits().scanRecordsMax();
        if (records.unreadKeyCount() > 0 && keys.mayBegin()) {
            List<OffsetRange> ranges = new ArrayList<>();
            records.withUnreadKeys().forEach(run -> OffsetRange.append(ranges, run.first, run.last));
            keys.begin(new Scan(partition, ranges, recordsMax, false, true, false));
        }
        if (delayed.isRebuilding() && delays.mayBegin()) {
            delays.begin(new Scan(
                    partition, delayed.unread(), recordsMax, context.settings().readCommitted(), true, false));
        }
    }

    void onScanned(Scan scan, Scan.Result result) {
        if (keys.end(scan, result)) {
            for (Span span : result.spans()) {
                setKeys(span.first(), span.last(), span.keyHash());
            }
            // The others have no records any more. The read for a response will finish them (rule Q14).
            scan.ranges()
                    .forEach(range -> setKeys(range.first(), Math.min(range.last(), result.end() - 1), Span.NO_KEY));
        } else if (delays.end(scan, result)) {
            delayed.rebuild(result, offset -> records.at(offset) != null);
        }
    }

    /** The keys of deleted records cannot be read, and must not keep the others from being locked. */
    void markKeylessBelow(long logStart) {
        if (records.unreadKeyCount() > 0) {
            List<Run> deleted = records.withUnreadKeys().stream()
                    .takeWhile(run -> run.first < logStart)
                    .toList();
            deleted.forEach(run -> setKeys(run.first, Math.min(run.last, logStart - 1), Span.NO_KEY));
        }
    }

    private void setKeys(long first, long last, long key) {
        for (long offset = first; offset <= last; offset++) {
            records.setKey(offset, key);
        }
    }
}
