package barnabas.log;

import barnabas.model.Position;
import barnabas.records.BatchHeader;
import barnabas.records.OffsetAtTime;
import barnabas.records.WireBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An immutable view of a log at one moment (rule C5). Any thread can read from it while the log is appended to, rolled,
 * truncated, or deleted from. The log publishes each view with one volatile write. Every method blocks if the bytes it
 * needs are not in the page cache.
 */
public final class LogView {
    private static final Logger LOG = LoggerFactory.getLogger(LogView.class);

    /**
     * Additional bytes for each read. A read begins at an index row, which may lie below the offset. With these bytes,
     * it needs no second read.
     */
    private static final int READ_SLACK = 8 * 1024;

    /** Ordered by base offset. There is always at least one, and the last one is the active segment. */
    private final Segment[] segments;

    private final long startOffset;
    private final Position end;
    private final int activeBytes;
    private final long activeMaxTimestamp;
    private final long sealedBytes;
    private final LogChanges changes;
    private final int cutsBefore;

    LogView(Segment[] segments, long startOffset, Position end, Active active, long sealedBytes, LogChanges changes) {
        this.segments = segments;
        this.startOffset = startOffset;
        this.end = end;
        this.activeBytes = active.bytes();
        this.activeMaxTimestamp = active.maxTimestamp();
        this.sealedBytes = sealedBytes;
        this.changes = changes;
        this.cutsBefore = changes.cuts();
    }

    /** Size and newest timestamp of the last segment. */
    record Active(int bytes, long maxTimestamp) {
        static final Active EMPTY = new Active(0, BatchHeader.NO_TIMESTAMP);
    }

    /** The first offset that can be read. */
    public long startOffset() {
        return startOffset;
    }

    /** The offset that the next record gets. */
    public long endOffset() {
        return end.endOffset();
    }

    /** Epoch of the last batch and end offset (rule L1). */
    public Position position() {
        return end;
    }

    public int latestEpoch() {
        return end.epoch();
    }

    /** Size of the batches in all segments. */
    public long sizeBytes() {
        return sealedBytes + activeBytes;
    }

    long sealedBytes() {
        return sealedBytes;
    }

    Segment[] segments() {
        return segments;
    }

    Active active() {
        return new Active(activeBytes, activeMaxTimestamp);
    }

    Segment activeSegment() {
        return segments[segments.length - 1];
    }

    int bytes(int index) {
        return index == segments.length - 1 ? activeBytes : segments[index].size();
    }

    /** Base offset of the next segment, or the log's end. */
    long endOf(int index) {
        return index == segments.length - 1 ? end.endOffset() : segments[index + 1].baseOffset();
    }

    /** Index of the segment that contains an offset. 0 if the offset is below all segments. */
    int segmentOf(long offset) {
        int low = 0;
        int high = segments.length - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (segments[middle].baseOffset() <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /**
     * Whether a read at an offset probably needs no disk: recently written batches are in the page cache, and at the
     * end there is nothing to read. All other batches are compared with their CRC and their place in the log at each
     * read (rule L8).
     */
    public boolean isHot(long offset) {
        return offset >= end.endOffset() || changes.isHot(offset);
    }

    /**
     * Reads whole batches of one segment, beginning with the one that contains {@code offset}.
     *
     * @param maxBytes limit for all batches together
     * @param maxOffset only batches that end at or below it are read. For consumers this is the high watermark
     * @param minOneBatch whether the first batch is read even if it is larger than {@code maxBytes}
     * @throws DamagedLogException if the batch is not what was appended there, or if its segment is missing
     */
    public ReadResult read(long offset, int maxBytes, long maxOffset, boolean minOneBatch) throws IOException {
        return read(offset, maxBytes, maxOffset, minOneBatch, false);
    }

    private ReadResult read(long offset, int maxBytes, long maxOffset, boolean minOneBatch, boolean forClients)
            throws IOException {
        if (offset < startOffset || offset > end.endOffset()) {
            return new ReadResult.OutOfRange();
        }
        long bound = Math.min(maxOffset, end.endOffset());
        if (offset >= bound) {
            return ReadResult.NOTHING;
        }
        try {
            int index = segmentOf(offset);
            ByteBuffer batches = isHot(offset)
                    ? new BatchReader(segments[index], bytes(index), bound, forClients)
                            .read(offset, maxBytes, minOneBatch, READ_SLACK)
                    : verifyingReader(index, bound, forClients).read(offset, maxBytes, minOneBatch);
            if (batches == null && forClients && reaches(index, offset)) {
                return read(endOf(index), maxBytes, maxOffset, minOneBatch, true);
            }
            if (batches == null) {
                throw missing(index, offset);
            }
            return wasTruncated() ? ReadResult.NOTHING : new ReadResult.Batches(batches);
        } catch (NoSuchFileException gone) {
            return wasTruncated() ? ReadResult.NOTHING : afterDeletion(offset, gone);
        } catch (DamagedLogException damaged) {
            if (wasTruncated()) {
                return ReadResult.NOTHING;
            }
            throw damaged;
        }
    }

    /** Whether a segment has a batch of any kind at or behind an offset. */
    private boolean reaches(int index, long offset) throws IOException {
        return new BatchReader(segments[index], bytes(index), Long.MAX_VALUE, false).read(offset, 0, true, 0) != null;
    }

    private VerifyingReader verifyingReader(int index, long bound, boolean forClients) {
        return new VerifyingReader(segments[index], bytes(index), bound, endOf(index), chain(index), forClients);
    }

    /** Checks that the batches of a segment are in their right places. */
    BatchChain chain(int index) {
        return new BatchChain(segments[index], index == 0, changes.gapsBelow(), end.epoch());
    }

    /**
     * Retention and compaction publish a new view BEFORE they delete files. So a missing file that the newest view
     * still contains has been lost.
     */
    ReadResult afterDeletion(long offset, NoSuchFileException gone) throws DamagedLogException {
        LogView now = changes.newest(this);
        if (offset < now.startOffset()) {
            return new ReadResult.OutOfRange();
        }
        int index = segmentOf(offset);
        if (now.segments()[now.segmentOf(offset)] == segments[index]) {
            throw lost(index, gone);
        }
        return ReadResult.NOTHING; // the next read finds the batch in its new segment
    }

    /**
     * A segment ends where the next one begins, also in a compacted log. If it ends earlier, a file between the two is
     * missing (rule L8).
     */
    DamagedLogException missing(int index, long offset) {
        return new DamagedLogException("segment=" + segments[index].path().getFileName() + " ends at or below offset="
                + offset + " and the next segment begins at=" + endOf(index));
    }

    /**
     * Like {@link #read}, but for clients. Raft's control batches are skipped, and many batches are left in their file.
     * In that case, the last batch that would fit may be left out.
     *
     * @return {@link ReadResult.InFile} if the batches have at least {@link BatchReader#IN_FILE_MIN} bytes, or are in the
     *     write cache
     */
    public ReadResult readToSend(long offset, int maxBytes, long maxOffset, boolean minOneBatch) throws IOException {
        if (maxBytes < BatchHeader.SIZE && !minOneBatch) {
            // No batch fits. A fetch whose response is full asks like this for each further partition.
            return read(offset, maxBytes, offset, false, true);
        }
        long bound = Math.min(maxOffset, end.endOffset());
        int index = segmentOf(offset);
        boolean hot = isHot(offset);
        if (offset >= startOffset && offset < bound && changes.trustsPages()) {
            try {
                WireBytes found = locate(index, offset, maxBytes, bound, hot);
                if (found == null && !hot) {
                    found = verifyingReader(index, bound, true).readToSend(offset, maxBytes, minOneBatch);
                }
                if (found != null && !wasTruncated()) {
                    return found instanceof WireBytes.InFile inFile
                            ? new ReadResult.InFile(inFile)
                            : new ReadResult.Batches(((WireBytes.InMemory) found).bytes());
                }
            } catch (NoSuchFileException | DamagedLogException doubt) {
                LOG.debug("offset={} cannot be located, reading the segment instead", offset, doubt);
            }
        }
        return read(offset, maxBytes, maxOffset, minOneBatch, true);
    }

    /** Finds batches that were written or verified recently, so they can be sent without being read. */
    private @Nullable WireBytes locate(int index, long offset, int maxBytes, long bound, boolean hot)
            throws IOException {
        WireBytes recent = hot ? segments[index].betweenAppends(offset, bound, maxBytes) : null;
        if (recent != null) {
            return recent;
        }
        BatchReader batches = new BatchReader(segments[index], bytes(index), bound, true);
        WireBytes cached = hot ? batches.locateInCache(offset, maxBytes) : null;
        if (cached != null) {
            return cached;
        }
        if (endOf(index) > bound) {
            return null; // the batches would have to be compared with the bound one by one
        }
        WireBytes found = batches.locate(offset, maxBytes, hot);
        if (found instanceof FileBytes inFile && !hot) {
            inFile.load();
        }
        return found;
    }

    /**
     * Finds the Raft control batches that end at an offset, and returns where the first of them begins. Returns the
     * offset itself if something else ends there. A gap in a compacted log counts as something else.
     */
    public long controlBefore(long offset) throws IOException {
        long begin = offset;
        for (int i = segmentOf(offset - 1); i >= 0; i--) {
            while (bytes(i) > 0 && begin > segments[i].baseOffset()) {
                long earlier = controlBefore(i, begin);
                if (earlier == begin) {
                    return begin;
                }
                begin = earlier;
            }
        }
        return begin;
    }

    /** The same for the part of one segment that a single index lookup covers. */
    private long controlBefore(int index, long offset) throws IOException {
        Segment segment = segments[index];
        int limit = bytes(index);
        long begin = offset;
        long next = -1;
        try {
            BatchCursor batches = segment.cursor(segment.floorPosition(offset - 1, limit), limit);
            while (batches.next() && batches.header().baseOffset() < offset) {
                BatchHeader header = batches.header();
                if (!header.isRaftControl()) {
                    begin = offset;
                } else if (begin == offset || header.baseOffset() != next) {
                    begin = header.baseOffset();
                }
                next = header.nextOffset();
            }
        } catch (NoSuchFileException lost) {
            LOG.debug("the batch before offset={} is missing", offset, lost);
        }
        return next == offset ? begin : offset;
    }

    /** The size of the batches from the one that contains {@code from} on, up to an offset at which a batch ends. */
    public long bytesBetween(long from, long to) throws IOException {
        long bytes = (long) positionOf(to) - positionOf(from);
        for (int index = segmentOf(from); index < segmentOf(to); index++) {
            bytes += bytes(index);
        }
        return bytes;
    }

    /** Where in its segment the first batch begins that ends above an offset. */
    private int positionOf(long offset) throws IOException {
        int index = segmentOf(offset);
        Segment segment = segments[index];
        int limit = bytes(index);
        if (limit == 0 || offset <= segment.baseOffset()) {
            return 0;
        }
        BatchCursor batches = segment.cursor(segment.floorPosition(offset, limit), limit);
        while (batches.next()) {
            if (batches.header().nextOffset() > offset) {
                return batches.position();
            }
        }
        return limit;
    }

    /** If the log was truncated since this view was created, other bytes may be where the view expects batches. */
    boolean wasTruncated() {
        return changes.cuts() != cutsBefore;
    }

    /**
     * Passes the headers of all batches that end above an offset to {@code wantsMore}, in order, up to the log's end.
     * Payloads are not read.
     *
     * @param wantsMore gets a header, and returns whether to continue
     * @throws NoSuchFileException if retention has deleted the segment meanwhile
     */
    public void forEachHeader(long fromOffset, Predicate<BatchHeader> wantsMore) throws IOException {
        forEachBatch(fromOffset, (header, content) -> wantsMore.test(header));
    }

    /** Reads the batch that a {@link Visitor} has got. */
    @FunctionalInterface
    public interface Content {
        /** All bytes of the batch, until the visitor returns. A small batch has been read with its header already. */
        ByteBuffer read() throws IOException;
    }

    /** Gets the batches of a log. */
    @FunctionalInterface
    public interface Visitor {
        /** Returns whether to continue. */
        boolean visit(BatchHeader header, Content content) throws IOException;
    }

    /** Like {@link #forEachHeader}, but the visitor can also read single batches. */
    public void forEachBatch(long fromOffset, Visitor visitor) throws IOException {
        for (int i = segmentOf(fromOffset); i < segments.length; i++) {
            Segment segment = segments[i];
            int limit = bytes(i);
            if (limit == 0) {
                continue;
            }
            int from = segment.baseOffset() >= fromOffset ? 0 : segment.floorPosition(fromOffset, limit);
            BatchCursor batches = segment.cursor(from, limit);
            while (batches.next()) {
                boolean wanted = batches.header().lastOffset() >= fromOffset;
                if (wanted && !visitor.visit(batches.header(), batches::batch)) {
                    return;
                }
            }
            segment.requireEnd(batches, limit);
        }
    }

    /**
     * The aborted transactions whose records may lie between two offsets (rule X32). Consumers with
     * {@code read_committed} need them to leave out these records. A few of the transactions may lie outside. Call this
     * on the view from which the batches are read, because compaction removes transactions together with their records.
     *
     * @param upTo the end of what the consumer may read. Not above the last stable offset
     * @throws NoSuchFileException if retention or compaction has deleted the segment meanwhile
     */
    public List<AbortedTransaction> abortedTransactions(long from, long upTo) throws IOException {
        return search(() -> {
            List<AbortedTransaction> found = new ArrayList<>();
            for (int i = segmentOf(from); i < segments.length; i++) {
                findAborted(segments[i], from, upTo, found);
            }
            return found;
        });
    }

    private void findAborted(Segment segment, long from, long upTo, List<AbortedTransaction> found) throws IOException {
        AbortedIndex aborted = segment.aborted();
        try {
            if (aborted != null) {
                aborted.find(from, upTo, found);
            }
        } catch (NoSuchFileException gone) {
            throw stillHas(segment) ? new DamagedLogException("file=" + gone.getFile() + " is missing") : gone;
        }
    }

    /** Whether a segment of this view has been neither deleted, replaced nor truncated since. */
    boolean stillHas(Segment segment) {
        LogView now = changes.newest(this);
        return now.segments[now.segmentOf(segment.baseOffset())] == segment;
    }

    /** Rule C3: the latest epoch of the log up to this one, and where it ends. */
    public EpochEnd endOffsetFor(int epoch) throws IOException {
        return search(() -> EpochHistory.endOffsetFor(this, epoch));
    }

    /** For each epoch, its first offset at or above the log's start. */
    public NavigableMap<Long, Integer> epochStarts() throws IOException {
        return search(() -> EpochHistory.starts(this));
    }

    /**
     * The first record below an offset with this timestamp or a later one, for ListOffsets.
     *
     * @return empty if there is none
     */
    public Optional<OffsetAtTime> offsetForTimestamp(long timestamp, long maxOffset) throws IOException {
        return search(() -> TimeSearch.firstAtOrAfter(this, timestamp, maxOffset));
    }

    /** The first record that has the newest timestamp of all records below an offset (KIP-734). */
    public Optional<OffsetAtTime> offsetOfMaxTimestamp(long maxOffset) throws IOException {
        return search(() -> TimeSearch.newest(this, maxOffset));
    }

    interface Search<T> {
        T run() throws IOException;
    }

    /**
     * Reports a missing segment as damage, unless it was deleted meanwhile. If the log was truncated meanwhile, nothing
     * counts as damage: the view expects batches that are gone.
     */
    <T> T search(Search<T> search) throws IOException {
        try {
            return search.run();
        } catch (DamagedLogException damaged) {
            if (wasTruncated()) {
                throw new NoSuchFileException(activeSegment().path().toString(), null, "the log was truncated");
            }
            throw damaged;
        } catch (NoSuchFileException gone) {
            if (wasTruncated()) {
                throw gone;
            }
            LogView now = changes.newest(this);
            for (int i = 0; i < now.segments.length; i++) {
                if (now.segments[i].path().toString().equals(gone.getFile())) {
                    throw now.lost(i, gone);
                }
            }
            throw gone;
        }
    }

    private DamagedLogException lost(int index, NoSuchFileException gone) {
        return new DamagedLogException("file=" + gone.getFile() + " is missing. It had the offsets from="
                + segments[index].baseOffset() + " to=" + (endOf(index) - 1));
    }

    /**
     * Epoch of the last batch that begins below an offset. If that batch is gone, the epoch of the log's last batch.
     */
    public int epochBelow(long offset) throws IOException {
        try {
            BatchHeader below = headerBelow(offset);
            return below == null ? end.epoch() : below.leaderEpoch();
        } catch (NoSuchFileException | DamagedLogException lost) {
            // The batches that are to be deleted may be damaged. Use the epoch of the next batch. A follower that has
            // another epoch there is reset (rule M6).
            LOG.warn(
                    "the batch below offset={} cannot be read, using the epoch of the next one: {}",
                    offset,
                    lost.toString());
            int[] next = {end.epoch()};
            forEachHeader(offset, header -> {
                next[0] = header.leaderEpoch();
                return false;
            });
            return next[0];
        }
    }

    void closeFiles() {
        for (Segment segment : segments) {
            segment.close();
        }
    }

    /** Never opens the files again: they will be deleted, and others may take their names. */
    void abandonFiles() {
        for (Segment segment : segments) {
            segment.abandon();
        }
    }

    /** The last batch that begins below an offset. Null if it is gone. */
    public @Nullable BatchHeader headerBelow(long offset) throws IOException {
        for (int i = segmentOf(offset - 1); i >= 0; i--) {
            int limit = bytes(i);
            BatchHeader below = limit == 0 ? null : segments[i].headerBelow(offset, limit);
            if (below != null) {
                return below;
            }
        }
        return null;
    }

    /** Whether an offset lies before the active segment. A read there ends with its segment, whatever is appended. */
    public boolean isBeforeActiveSegment(long offset) {
        return offset < segments[segments.length - 1].baseOffset();
    }
}
