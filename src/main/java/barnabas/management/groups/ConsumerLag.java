package barnabas.management.groups;

import barnabas.management.http.RequestLimits;
import barnabas.partition.FetchResult;
import barnabas.partition.Replica;
import barnabas.records.CorruptBatchException;
import barnabas.records.LogRecord;
import barnabas.records.RecordCursor;
import barnabas.records.WireBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Measures how far an offset is behind the end of a replica. Blocks, because it reads a record. */
final class ConsumerLag {
    /** Limits what a scrape reads behind one offset. */
    private static final int READS_MAX = 16;

    private static final int READ_BYTES = 1 << 20;

    private ConsumerLag() {}

    /** Without a commit, which is a negative offset, all records count. Reads nothing. */
    static long records(Replica.Snapshot log, long committed) {
        return Math.max(0, log.latestOffset() - (committed < 0 ? log.earliestOffset() : committed));
    }

    static GroupViews.Lag of(Replica replica, long committed, long nowMs) {
        Replica.Snapshot log = replica.snapshot();
        try {
            return new GroupViews.Lag(
                    log.latestOffset(),
                    records(log, committed),
                    seconds(replica, log, committed < 0 ? log.earliestOffset() : committed, nowMs));
        } catch (CorruptBatchException | IOException unreadable) {
            return new GroupViews.Lag(log.latestOffset(), records(log, committed), null);
        }
    }

    /**
     * The age of the first record from this offset on, and 0 if only markers and aborted records follow. Null if the
     * offset was deleted, or if there are too many of those.
     */
    private static @Nullable Double seconds(Replica replica, Replica.Snapshot log, long from, long nowMs)
            throws IOException {
        long offset = from;
        for (int reads = 0; offset < log.latestOffset(); reads++) {
            if (replica.store().hasOnlyCopyOf(offset)) {
                // Each scrape would download a block (rule U14).
                OptionalLong time = replica.store().estimateTime(offset);
                return time.isPresent() ? Math.max(0, nowMs - time.getAsLong()) / 1000.0 : null;
            }
            IsolationLevel isolation =
                    offset < log.lastStableOffset() ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
            FetchResult found = replica.fetchToSend(offset, -1, reads == 0 ? 1 : READ_BYTES, true, isolation);
            if (found.error() != Errors.NONE || found.batches().size() == 0 || reads == READS_MAX) {
                return null;
            }
            ByteBuffer batches = found.batches() instanceof WireBytes.InFile inFile
                    ? inFile.read(0, inFile.size())
                    : found.records();
            RecordCursor records =
                    new RecordCursor(batches, offset, aborted(found), false, RequestLimits.DECOMPRESSED_MAX);
            LogRecord first = records.next();
            if (first != null) {
                return Math.max(0, nowMs - first.timestamp()) / 1000.0;
            }
            offset = records.nextOffset();
        }
        return 0.0;
    }

    private static List<RecordCursor.Aborted> aborted(FetchResult found) {
        return found.abortedTransactions() == null
                ? List.of()
                : found.abortedTransactions().stream()
                        .map(each -> new RecordCursor.Aborted(each.producerId(), each.firstOffset()))
                        .toList();
    }
}
