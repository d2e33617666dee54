package barnabas.log;

import barnabas.log.producer.ProducerStates;
import barnabas.records.BatchHeader;
import barnabas.records.ControlBatches;
import barnabas.records.ControlBatches.EndMarker;
import barnabas.records.CorruptBatchException;
import barnabas.records.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One compaction pass over one log, modelled on Kafka's Cleaner. It puts the keys of the dirty part into a map. Then it
 * rewrites the log up to there, without the records for which the map has a newer one. Blocks, and runs on a thread of
 * the {@link LogCleaner}.
 */
final class Cleaning {
    /** Gets the number of bytes that were read or written. It may block, to limit the rate. */
    @FunctionalInterface
    interface RateLimiter {
        void bytes(long count) throws IOException;
    }

    /** Performs a replacement while nothing is appended to the log. Returns false if the log has changed. */
    @FunctionalInterface
    interface Swap {
        boolean replace(Replacement replacement) throws IOException;
    }

    /** An uncompressed record with a key takes at least 8 bytes, and its entry in the map takes 24. */
    private static final int MAP_BYTES_PER_BYTE = 4;

    private static final int MAP_BYTES_MIN = 64 * 1024;

    private final LogCleaner.Task task;
    private final PartitionLog log;
    private final CleaningPass pass;
    private final RateLimiter moved;
    private final Swap swap;
    private final LogView view;
    private final List<Segment> closed;

    Cleaning(LogCleaner.Task task, CleaningPass pass, RateLimiter moved, Swap swap) {
        this.task = task;
        this.log = task.log();
        this.pass = pass;
        this.moved = moved;
        this.swap = swap;
        this.view = log.view();
        this.closed = Arrays.asList(view.segments()).subList(0, view.segments().length - 1);
    }

    /** Runs the pass. Returns {@link LogCleaner.Result#NOTHING} if none is due. */
    LogCleaner.Result run(long nowMs, int mapBytesMax, boolean continues) throws IOException {
        List<Cleanable.Closed> facts = describeSegments();
        long known = Math.min(log.cleaner().checkpoint().firstDirtyOffset(), view.endOffset());
        long firstDirty = facts.isEmpty() ? known : Math.max(known, facts.get(0).baseOffset());
        Cleanable cleanable = Cleanable.of(facts, firstDirty, task.lastStableOffset(), nowMs, task.options());
        if (continues ? cleanable.endOffset() <= firstDirty : !cleanable.isDue(task.options())) {
            return LogCleaner.Result.NOTHING;
        }
        long wanted = Math.max(MAP_BYTES_MIN, cleanable.dirtyBytes() * MAP_BYTES_PER_BYTE);
        OffsetMap map = new OffsetMap((int) Math.min(mapBytesMax, wanted));
        long mappedTo = fill(map, firstDirty, cleanable.endOffset());
        RetainedRecords survivors = new RetainedRecords(
                map,
                mappedTo,
                producerOffsets(mappedTo, nowMs),
                nowMs,
                task.options().deleteRetentionMs());
        long before = 0;
        long after = 0;
        for (List<Segment> group : groups(facts, mappedTo)) {
            before += group.stream().mapToLong(Segment::size).sum();
            after += rewrite(group, survivors, mappedTo);
        }
        pass.runUnlessCancelled(() -> {
            log.cleaner().cleanedTo(mappedTo);
            return mappedTo;
        });
        return new LogCleaner.Result(before, after, map.keys(), mappedTo < cleanable.endOffset());
    }

    private List<Cleanable.Closed> describeSegments() throws IOException {
        List<Cleanable.Closed> facts = new ArrayList<>();
        for (int i = 0; i < closed.size(); i++) {
            Segment segment = closed.get(i);
            BatchHeader first = segment.firstHeader(segment.size());
            long newest = segment.maxTimestamp();
            // Records without a timestamp are as old as their file, as in Kafka.
            long fileMs = newest < 0 || first == null || first.maxTimestamp() < 0 ? segment.lastModifiedMs() : 0;
            long newestMs = newest < 0 ? fileMs : newest;
            long oldestMs = first == null || first.maxTimestamp() < 0 ? fileMs : first.maxTimestamp();
            facts.add(new Cleanable.Closed(
                    segment.baseOffset(), view.endOf(i), segment.size(), Math.min(oldestMs, newestMs), newestMs));
        }
        return facts;
    }

    /**
     * Puts the keys of whole batches into the map, beginning at an offset, until the map is full. Returns the offset
     * that it has reached.
     */
    private long fill(OffsetMap map, long from, long to) throws IOException {
        for (int i = view.segmentOf(from); i < closed.size() && closed.get(i).baseOffset() < to; i++) {
            Segment segment = closed.get(i);
            AbortedBatches aborted = abortedIn(i);
            int start = segment.baseOffset() >= from ? 0 : segment.floorPosition(from, segment.size());
            BatchCursor batches = segment.wholeCursor(start, segment.size());
            while (batches.next()) {
                BatchHeader header = batches.header();
                if (header.lastOffset() < from) {
                    continue;
                }
                requireCrc(segment, batches);
                // A batch that does not fit into an empty map never will. Its keys are left out, and their older values
                // stay.
                if (!map.hasCapacityFor(header.recordCount()) && map.keys() > 0) {
                    return header.baseOffset();
                }
                if (!header.isControl() && !aborted.contains(header) && map.hasCapacityFor(header.recordCount())) {
                    put(map, batches.batch());
                }
                moved.bytes(header.sizeInBytes());
            }
            segment.requireEnd(batches, segment.size());
        }
        return to;
    }

    /** The view has all markers below the last stable offset, because it is newer. */
    private AbortedBatches abortedIn(int index) throws IOException {
        return new AbortedBatches(view.abortedTransactions(closed.get(index).baseOffset(), view.endOf(index)));
    }

    private static void put(OffsetMap map, ByteBuffer batch) {
        try {
            RecordBatches.forEachRecord(batch, 0, record -> {
                ByteBuffer key = record.key();
                if (key != null) {
                    map.put(key, record.offset());
                }
            });
        } catch (CorruptBatchException unreadable) {
            // The batch stays as it is, because unreadable records have no key.
        }
    }

    private static void requireCrc(Segment segment, BatchCursor batches) throws IOException {
        if (!batches.hasValidCrc()) {
            throw new DamagedLogException("segment=" + segment.path().getFileName()
                    + " has a batch that does not match its CRC at offset="
                    + batches.header().baseOffset());
        }
    }

    /** The last offsets of the batches and markers that hold the state of each active producer (rule M7). */
    private Set<Long> producerOffsets(long to, long nowMs) throws IOException {
        ProducerStates producers = task.producers().createUncounted();
        Map<Long, Long> lastMarkers = new HashMap<>();
        view.forEachBatch(closed.get(0).baseOffset(), (header, batch) -> {
            if (header.baseOffset() >= to) {
                return false;
            }
            EndMarker marker = header.isEndMarker() ? ControlBatches.readEndMarker(batch.read()) : null;
            producers.replay(header, marker);
            if (marker != null) {
                lastMarkers.put(header.producerId(), header.lastOffset());
                if (lastMarkers.size() > 2 * producers.size() + 100) {
                    lastMarkers.keySet().removeIf(producer -> producers.find(producer) == null);
                }
            }
            return true;
        });
        producers.expire(nowMs);
        lastMarkers.keySet().removeIf(producer -> producers.find(producer) == null);
        Set<Long> offsets = producers.snapshot().lastOffsets();
        offsets.addAll(lastMarkers.values());
        return offsets;
    }

    private List<List<Segment>> groups(List<Cleanable.Closed> facts, long mappedTo) {
        List<Cleanable.Closed> rewritten = facts.stream()
                .filter(segment -> segment.baseOffset() < mappedTo)
                .toList();
        List<List<Segment>> groups = new ArrayList<>();
        int next = 0;
        for (List<Cleanable.Closed> group :
                Cleanable.groups(rewritten, log.options().segmentBytes())) {
            groups.add(closed.subList(next, next + group.size()));
            next += group.size();
        }
        return groups;
    }

    /**
     * Writes the remaining records of several segments into one. It replaces them if anything has changed. Returns the
     * size of the result.
     */
    private long rewrite(List<Segment> group, RetainedRecords survivors, long mappedTo) throws IOException {
        CleanedWriter writer = new CleanedWriter(pass, log, group.get(0).baseOffset());
        Segment cleaned;
        try {
            boolean changed = copy(group, survivors, writer);
            if (!changed && group.size() == 1) {
                writer.discard();
                return group.get(0).size();
            }
            cleaned = writer.finish(group.getLast().lastModifiedMs());
            pass.runUnlessCancelled(() -> {
                // BEFORE the log has a gap or lacks a tombstone (rule M7).
                log.cleaner().raiseBounds(mappedTo, survivors.tombstonesBelow());
                return mappedTo;
            });
        } catch (IOException | RuntimeException failed) {
            discardAfter(failed, writer);
            throw failed;
        }
        if (!swap.replace(new Replacement(pass, group, cleaned))) {
            CleaningEndedException ended = new CleaningEndedException("the log has changed during the compaction");
            discardAfter(ended, writer);
            throw ended;
        }
        return cleaned.size();
    }

    private static void discardAfter(Exception failed, CleanedWriter writer) {
        try {
            writer.discard();
        } catch (IOException e) {
            failed.addSuppressed(e); // the next opening deletes the file
        }
    }

    /**
     * Copies the remaining records. Returns whether anything has changed: for an unchanged batch,
     * {@link RetainedRecords} returns the same buffer.
     */
    @SuppressWarnings("ReferenceEquality")
    private boolean copy(List<Segment> group, RetainedRecords survivors, CleanedWriter writer) throws IOException {
        long end = view.endOf(closed.indexOf(group.getLast()));
        boolean changed = false;
        for (Segment segment : group) {
            long next = segment.baseOffset();
            int index = closed.indexOf(segment);
            AbortedBatches aborted = abortedIn(index);
            BatchCursor batches = segment.wholeCursor(0, segment.size());
            while (batches.next()) {
                requireCrc(segment, batches);
                BatchHeader header = batches.header();
                ByteBuffer batch = batches.batch();
                ByteBuffer left = survivors.filter(header, batch, aborted.contains(header), header.nextOffset() == end);
                changed |= left != batch;
                if (left != null) {
                    writer.append(left, header.isEndMarker() ? aborted.endedBy(header) : null);
                }
                next = header.nextOffset();
                moved.bytes(header.sizeInBytes() + (left == null ? 0 : left.remaining()));
            }
            segment.requireEnd(batches, segment.size());
            if (next < view.endOf(index)) {
                throw view.missing(index, next); // once the segments are merged into one, the gap would go unnoticed
            }
        }
        return changed;
    }
}
