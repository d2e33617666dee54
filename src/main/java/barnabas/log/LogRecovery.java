package barnabas.log;

import barnabas.log.SparseIndex.Hint;
import barnabas.log.file.LogFolder;
import barnabas.model.Position;
import barnabas.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a log's folder, and repairs what a crash has left (rule L8). It trusts everything below the flushed offset and
 * does not read it, so the cost depends on the unflushed tail. In the tail it compares the CRC of each batch. The first
 * mismatch is where a crash tore the log, provided that it lies above the flushed offset and no valid batch follows.
 * The tail is cut off there. Anything else is damage. If a move of the log's start was interrupted, the headers of the
 * batches that it has deleted are read too.
 */
final class LogRecovery {
    /** The result of the recovery. */
    record Recovered(
            List<Segment> segments,
            long startOffset,
            Position end,
            LogView.Active active,
            long flushedOffset,
            boolean unflushed,
            CleanerCheckpoint cleaner) {}

    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    private final Path directory;
    private final SegmentFiles files;
    private final int indexIntervalBytes;
    private final long flushedOffset;
    private final long recordedLogStart;

    private final List<Segment> segments = new ArrayList<>();
    private Position start;
    private LogOrigin startFile = new LogOrigin(Position.START, List.of());
    private long endOffset;
    private int lastEpoch = Position.NO_EPOCH;
    private boolean unflushed;
    private CleanerCheckpoint cleaner = CleanerCheckpoint.NONE;

    LogRecovery(Path directory, SegmentFiles files, LogOptions options, LogStart recorded) {
        this.directory = directory;
        this.files = files;
        this.indexIntervalBytes = options.indexIntervalBytes();
        this.flushedOffset = recorded.flushedOffset();
        this.recordedLogStart = recorded.starts().explicitLogStart();
        this.start = new Position(Position.NO_EPOCH, recorded.starts().localStart());
    }

    /** Closes all files if it throws. */
    Recovered recover() throws IOException {
        try {
            return recoverSegments();
        } catch (IOException | RuntimeException e) {
            segments.forEach(Segment::close);
            throw e;
        }
    }

    private Recovered recoverSegments() throws IOException {
        ResetFile.applyIfPresent(directory);
        SegmentSwap.recover(directory, files);
        cleaner = CleanerCheckpointFile.read(directory);
        loadSegments();
        if (segments.isEmpty()) {
            segments.add(new Segment(directory, files, start.endOffset(), 0, indexIntervalBytes));
        }
        if (segments.get(0).baseOffset() > start.endOffset()) {
            // The new start is recorded BEFORE segments below it are deleted, so this gap is damage.
            throw new DamagedLogException("segment=" + segments.get(0).path().getFileName()
                    + " is the first one, but begins above the log's start=" + start.endOffset());
        }
        int tail = segments.size() - 1;
        while (tail > 0 && segments.get(tail).baseOffset() > flushedOffset) {
            tail--;
        }
        endOffset = segments.get(tail).baseOffset();
        for (int i = tail; i < segments.size(); i++) {
            scan(i);
        }
        if (endOffset < flushedOffset) {
            throw new DamagedLogException(
                    "log=" + directory + " ends at=" + endOffset + " below its flushed offset=" + flushedOffset);
        }
        if (endOffset < start.endOffset()) {
            beginAtStart();
        } else {
            recordVotersAtStart();
        }
        Segment active = segments.getLast();
        LogView.Active reach = new LogView.Active(
                active.size(), active.size() == 0 ? -1 : active.appendIndex().maxTimestamp());
        Position end = new Position(lastEpoch(), endOffset);
        return new Recovered(
                segments,
                start.endOffset(),
                end,
                reach,
                flushedOffset,
                unflushed || endOffset > flushedOffset,
                cleaner);
    }

    /**
     * The log's start is flushed as soon as it moves, but the batches below it need not be. A power failure can take
     * all batches up to the start. No record is lost then: those batches had been deleted, and the remaining ones lie
     * below the start too.
     */
    private void beginAtStart() throws IOException {
        LOG.info(
                "log={} ends at={} below its start={} and continues empty from there",
                directory,
                endOffset,
                start.endOffset());
        start = new Position(Math.max(start.epoch(), lastEpoch()), start.endOffset());
        LogOrigin found = originByBatches();
        StartFile.write(directory, new LogOrigin(start, found.voters(), found.explicitLogStart()));
        // Delete the last segment first, so that an interruption leaves no gap between segments.
        for (int i = segments.size() - 1; i >= 0; i--) {
            segments.remove(i).delete();
        }
        segments.add(new Segment(directory, files, start.endOffset(), 0, indexIntervalBytes));
        endOffset = start.endOffset();
        lastEpoch = start.epoch();
        unflushed = true;
    }

    /**
     * Rule L3: a new start reaches {@code state.log} BEFORE {@code log-start}, and a broker can stop between the two.
     * Nobody reads batches below the start, so a change of the voters between the two starts would be forgotten.
     */
    private void recordVotersAtStart() throws IOException {
        LogOrigin found = originByBatches();
        if (!found.voters().equals(startFile.voters())) {
            files.runWithReserve(() -> StartFile.write(directory, found));
        }
    }

    private LogOrigin originByBatches() throws IOException {
        OriginSearch search = new OriginSearch(startFile, start.endOffset());
        for (Segment segment : segments) {
            search.read(segment);
        }
        return search.origin(recordedLogStart);
    }

    private void loadSegments() throws IOException {
        Set<Long> withAborted = new HashSet<>();
        for (String name : LogFolder.names(directory)) {
            if (Segment.isLogFile(name)) {
                long baseOffset = Long.parseLong(name.substring(0, 20));
                long size = Files.size(directory.resolve(name));
                if (size > Integer.MAX_VALUE) {
                    throw new DamagedLogException("segment=" + name + " has bytes=" + size);
                }
                segments.add(new Segment(directory, files, baseOffset, (int) size, indexIntervalBytes));
            } else if (name.endsWith(Segment.ABORTED_INDEX)) {
                withAborted.add(Long.parseLong(name.substring(0, 20)));
            } else if (name.equals(StartFile.NAME)) {
                startFile = StartFile.read(directory);
                Position known = startFile.position();
                start = new Position(known.epoch(), Math.max(start.endOffset(), known.endOffset()));
            }
        }
        segments.sort((a, b) -> Long.compare(a.baseOffset(), b.baseOffset()));
        segments.stream()
                .filter(segment -> withAborted.contains(segment.baseOffset()))
                .forEach(Segment::ensureAbortedIndex);
    }

    /** Reads one segment from the last batch that is known to be flushed, and cuts off what a crash has torn. */
    private void scan(int number) throws IOException {
        Segment segment = segments.get(number);
        if (segment.baseOffset() > endOffset && endOffset >= flushedOffset) {
            // The end of the previous segment is lost, and this segment was begun after it.
            dropFrom(number);
            return;
        }
        if (segment.baseOffset() != endOffset) {
            throw new DamagedLogException("segment=" + segment.path().getFileName()
                    + " does not begin where the previous segment ends, at=" + endOffset);
        }
        int size = segment.size();
        if (size == 0) {
            return;
        }
        BatchCursor batches = segment.wholeCursor(resumeFromIndex(segment, size), size);
        SegmentIndex index = segment.appendIndex();
        while (batches.next() && followsOn(batches) && batches.hasValidCrc()) {
            requireNoOlderEpoch(segment, batches);
            endOffset = batches.header().nextOffset();
            lastEpoch = batches.header().leaderEpoch();
            index.onBatch(batches.header(), batches.position(), indexIntervalBytes);
        }
        if (batches.position() < size) {
            cut(number, batches.position());
        } else if (number < segments.size() - 1) {
            index.seal();
        }
    }

    /** The CRC does not cover offsets, so a gap is accepted only where compaction may have left one (rule M7). */
    private boolean followsOn(BatchCursor batches) {
        BatchHeader header = batches.header();
        if (header.baseOffset() < endOffset) {
            // DeleteRecords can move the log's start into the middle of a batch. A log that was reset to such a start
            // contains the whole batch.
            boolean first = batches.position() == 0 && endOffset == start.endOffset();
            return first && header.nextOffset() > endOffset;
        }
        return header.baseOffset() == endOffset || header.baseOffset() <= cleaner.gapsBelow();
    }

    /**
     * A crash cannot put a batch of an older epoch behind a newer one. So one of the two has changed, which the CRC
     * does not show because it does not cover epochs.
     */
    private void requireNoOlderEpoch(Segment segment, BatchCursor batches) throws DamagedLogException {
        if (batches.header().leaderEpoch() < lastEpoch) {
            throw new DamagedLogException("segment=" + segment.path().getFileName() + " has an older epoch="
                    + batches.header().leaderEpoch() + " after epoch=" + lastEpoch + " at position="
                    + batches.position());
        }
    }

    /** Keeps the index rows of flushed batches, and returns the position of the last batch among them. */
    private int resumeFromIndex(Segment segment, int size) throws IOException {
        SegmentIndex index = segment.appendIndex();
        try {
            index.keepBelow(flushedOffset);
            Hint last = index.last();
            BatchHeader known = last == null ? null : segment.batchOf(last, size);
            if (last != null && known != null && segment.knowsNewestTime(index, size)) {
                endOffset = known.baseOffset();
                return last.value();
            }
        } catch (ShortIndexException doubt) {
            LOG.info("segment={} index is built again: {}", segment.path().getFileName(), doubt.getMessage());
        }
        index.clear();
        return 0;
    }

    private void cut(int number, int position) throws IOException {
        Segment segment = segments.get(number);
        String name = String.valueOf(segment.path().getFileName());
        if (endOffset < flushedOffset) {
            throw new DamagedLogException("segment=" + name + " has no valid batch at position=" + position + " offset="
                    + endOffset + " below its flushed offset=" + flushedOffset);
        }
        requireNothingAfter(segment, position);
        dropFrom(number + 1);
        try (OpenFile lease = segment.writing().lease()) {
            lease.file().truncate(position);
            lease.file().force();
        }
        LOG.info(
                "segment={} ends with an incomplete write, truncated from={} to={} bytes",
                name,
                segment.size(),
                position);
        segment.cutTo(position);
        unflushed = true;
    }

    private void dropFrom(int number) throws IOException {
        for (int i = segments.size() - 1; i >= number; i--) {
            requireNothingAfter(segments.get(i), 0);
            LOG.info(
                    "segment={} deleted, because the log ends before it",
                    segments.get(i).path().getFileName());
            segments.remove(i).delete();
            unflushed = true;
        }
    }

    /**
     * Throws if a valid batch follows after a position. Such a batch may begin where the torn one ends by its length.
     * Because this length may be wrong, a batch with the next offset counts at any byte. Anything else that looks like
     * a batch is part of a record that contains batches.
     *
     * <p>If the header of the torn batch is unreadable, nothing tells these two apart: a record can contain a copy of
     * this very log, with the right offsets and epochs. Then every batch that may follow counts, because a replica that
     * stays offline loses nothing. On a broker without others, an operator decides (docs/operating/recover.md).
     */
    private void requireNothingAfter(Segment segment, int position) throws IOException {
        int size = segment.size();
        BatchHeader torn = headerAt(segment, position, size);
        ByteBuffer window = ByteBuffer.allocate(Math.max(1, Math.min(size - position, BatchCursor.WHOLE_CHUNK)));
        int step = window.capacity() - BatchHeader.SIZE + 1;
        for (int from = position; size - from >= BatchHeader.SIZE; from += step) {
            window.clear().limit(Math.min(window.capacity(), size - from));
            segment.read(window, from);
            for (int at = 0; window.limit() - at >= BatchHeader.SIZE; at++) {
                if (window.get(at + 16) == BatchHeader.MAGIC
                        && mayFollow(BatchHeader.read(window, at), from + at - position, torn)) {
                    BatchCursor batch = segment.wholeCursor(from + at, size);
                    if (batch.next() && batch.hasValidCrc()) {
                        throw new DamagedLogException("segment="
                                + segment.path().getFileName()
                                + " has no valid batch at position=" + position + " offset=" + endOffset
                                + " but one after it at position=" + (from + at));
                    }
                }
            }
        }
    }

    private static @Nullable BatchHeader headerAt(Segment segment, int position, int size) throws IOException {
        if (size - position < BatchHeader.SIZE) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.allocate(BatchHeader.SIZE);
        segment.read(bytes, position);
        BatchHeader header = bytes.limit() < BatchHeader.SIZE ? null : BatchHeader.read(bytes, 0);
        return header == null || !header.isPlausible() ? null : header;
    }

    /**
     * Whether a header that many bytes behind a torn batch can belong to the log. The torn batch is null if its header
     * is not readable.
     */
    private boolean mayFollow(BatchHeader header, int distance, @Nullable BatchHeader torn) {
        boolean later = header.isPlausible() && header.baseOffset() > endOffset && header.leaderEpoch() >= lastEpoch;
        return later
                && (torn == null
                        || distance == 0
                        || distance == torn.sizeInBytes()
                        || header.baseOffset() == torn.nextOffset());
    }

    /** Epoch of the last batch. If the log has none, that of the last deleted batch. */
    private int lastEpoch() throws IOException {
        if (lastEpoch != Position.NO_EPOCH) {
            return lastEpoch;
        }
        for (int i = segments.size() - 1; i >= 0; i--) {
            Segment segment = segments.get(i);
            @Nullable BatchHeader last = segment.size() == 0 ? null : segment.headerBelow(Long.MAX_VALUE, segment.size());
            if (last != null) {
                return last.leaderEpoch();
            }
        }
        return start.epoch();
    }
}
