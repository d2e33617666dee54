package barnabas.simulation.queue;

import barnabas.queue.OffsetRange;
import barnabas.queue.Read;
import barnabas.queue.Scan;
import barnabas.queue.Span;
import barnabas.simulation.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The committed records of one partition. All replicas have the same ones. */
final class DataLog {
    /** The transaction of a batch. */
    static final class Transaction {
        boolean aborted;
    }

    /** What is at one offset. */
    static final class Slot {
        long batchFirst;
        long batchLast;
        long timestamp;
        long key = Span.NO_KEY;
        long dueMs = Span.NO_TIME;

        @Nullable Transaction transaction;

        /** False for a marker, and after compaction has removed the record. */
        boolean isRecord = true;

        boolean isAborted() {
            return transaction != null && transaction.aborted;
        }

        boolean hasTime() {
            return dueMs != Span.NO_TIME;
        }
    }

    private final World world;
    private final List<Slot> slots = new ArrayList<>();
    private long start;
    private @Nullable Transaction open;
    private long openFrom;

    DataLog(World world) {
        this.world = world;
    }

    long start() {
        return start;
    }

    long end() {
        return slots.size();
    }

    long lastStable() {
        return open == null ? end() : Math.max(start, openFrom);
    }

    Slot at(long offset) {
        return slots.get((int) offset);
    }

    /** Whether there is no record at this offset, or not any more. */
    boolean isGone(long offset) {
        return offset < start || !at(offset).isRecord;
    }

    List<Slot> append(int records, long wallMs, boolean transactional) {
        if (transactional && open == null) {
            open = new Transaction();
            openFrom = end();
        }
        long first = end();
        for (int index = 0; index < records; index++) {
            Slot slot = new Slot();
            slot.batchFirst = first;
            slot.batchLast = first + records - 1;
            slot.timestamp = wallMs;
            slot.transaction = transactional ? open : null;
            slots.add(slot);
        }
        return List.copyOf(slots.subList((int) first, slots.size()));
    }

    void endTransaction(boolean abort, long wallMs) {
        if (open != null) {
            open.aborted = abort;
            open = null;
            append(1, wallMs, false).get(0).isRecord = false;
        }
    }

    /** Removes some of the records whose keys occur again. */
    void compact() {
        Set<Long> later = new HashSet<>();
        for (long offset = lastStable() - 1; offset >= start; offset--) {
            Slot slot = at(offset);
            if (slot.key != Span.NO_KEY && !slot.isAborted() && !later.add(slot.key) && world.chance(0.3)) {
                slot.isRecord = false;
            }
        }
    }

    void deleteBelow(long offset) {
        start = Math.max(start, offset);
    }

    /** Answers a scan as far as {@code limit}. */
    Scan.Result scan(Scan scan, long limit, boolean failsThere) {
        List<Span> spans = new ArrayList<>();
        long found = 0;
        long end = scan.from();
        for (OffsetRange range : scan.ranges()) {
            for (long offset = range.first(); offset <= range.last(); offset = end) {
                if (offset >= limit || offset < start || found >= scan.maxRecords()) {
                    return new Scan.Result(failsThere && offset >= limit, spans, offset, 0, List.of());
                }
                end = Math.min(Math.min(range.last(), at(offset).batchLast) + 1, limit);
                if (!(scan.readCommitted() && at(offset).isAborted())) {
                    found += addSpans(offset, end, scan.needsKeysAndHeaders(), spans);
                }
            }
        }
        return new Scan.Result(false, spans, end, 0, List.of());
    }

    /** Describes a part of one batch, and returns the number of its records. */
    private long addSpans(long from, long to, boolean opens, List<Span> spans) {
        Slot batch = at(from);
        long[] records = LongStream.rangeClosed(batch.batchFirst, batch.batchLast)
                .filter(offset -> at(offset).isRecord)
                .toArray();
        if (!opens && records.length == batch.batchLast - batch.batchFirst + 1) {
            spans.add(new Span(from, to - 1, to > batch.batchLast, batch.timestamp, Span.NO_KEY, Span.NO_TIME));
            return to - from;
        }
        int before = spans.size();
        for (long offset : records) {
            if (offset >= from && offset < to) {
                boolean last = offset == records[records.length - 1];
                spans.add(new Span(offset, offset, last, batch.timestamp, at(offset).key, at(offset).dueMs));
            }
        }
        return (long) spans.size() - before;
    }

    /** Reads locked records as far as {@code limit}. */
    Read.Found read(List<OffsetRange> ranges, long limit, boolean failsThere) {
        List<OffsetRange> contained = new ArrayList<>();
        List<OffsetRange> gone = new ArrayList<>();
        for (long offset : offsets(ranges)) {
            if (offset >= limit || offset < start) {
                return new Read.Found(failsThere, contained, gone);
            }
            OffsetRange.append(at(offset).isRecord ? contained : gone, offset, offset);
        }
        return new Read.Found(false, contained, gone);
    }

    static List<Long> offsets(List<OffsetRange> ranges) {
        List<Long> offsets = new ArrayList<>();
        ranges.forEach(
                range -> LongStream.rangeClosed(range.first(), range.last()).forEach(offsets::add));
        return offsets;
    }
}
