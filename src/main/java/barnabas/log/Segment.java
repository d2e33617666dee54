package barnabas.log;

import barnabas.log.SparseIndex.Hint;
import barnabas.log.cache.CachedSegment;
import barnabas.log.cache.WriteCache;
import barnabas.log.file.LogFile;
import barnabas.log.file.ReadableFile;
import barnabas.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One file of batches with its indexes. Only the last segment of a log accepts batches, and a sealed segment never
 * changes. A truncation creates a new instance for the same file. Files are opened, and indexes loaded, on demand.
 */
final class Segment {
    static final String LOG = ".log";
    static final String OFFSET_INDEX = ".index";
    static final String TIME_INDEX = ".timeindex";
    static final String ABORTED_INDEX = ".txnindex";

    private static final int NAME_DIGITS = 20;

    private final Path directory;
    private final SegmentFiles files;
    private final long baseOffset;
    private final int indexIntervalBytes;
    private final LazyFile reading;
    private final LazyFile writing;
    private final VerifiedParts verified = new VerifiedParts();
    private String indexEnding;
    /** What readers see: the file, or the file with its end in the write cache (rule V2). */
    private volatile ReadableFile content;

    private volatile @Nullable SegmentIndex index;

    /** Null unless this process appends to the segment. */
    private volatile @Nullable RecentAppends recent;
    /** Null as long as no transaction was aborted here. */
    private volatile @Nullable AbortedIndex aborted;
    /**
     * Size of the batches once the segment is sealed. For the active segment, the log's view has the size. Written
     * BEFORE the view that contains the sealed segment is published.
     */
    private int size;

    Segment(Path directory, SegmentFiles files, long baseOffset, int size, int indexIntervalBytes) {
        this(directory, files, baseOffset, size, indexIntervalBytes, "");
    }

    /** @param ending suffix behind the names of its files. Empty for a segment of the log */
    Segment(Path directory, SegmentFiles files, long baseOffset, int size, int indexIntervalBytes, String ending) {
        this.directory = directory;
        this.files = files;
        this.baseOffset = baseOffset;
        this.size = size;
        this.indexIntervalBytes = indexIntervalBytes;
        this.indexEnding = ending;
        this.reading = new LazyFile(files, directory, baseOffset, LOG + ending, false);
        this.writing = new LazyFile(files, directory, baseOffset, LOG + ending, true);
        this.content = reading;
    }

    static String fileName(long baseOffset, String suffix) {
        String digits = Long.toString(baseOffset);
        return "0".repeat(NAME_DIGITS - digits.length()) + digits + suffix;
    }

    /** Whether this is the name of a file with the batches of a log's segment. */
    static boolean isLogFile(String name) {
        return name.length() == NAME_DIGITS + LOG.length() && name.endsWith(LOG);
    }

    long baseOffset() {
        return baseOffset;
    }

    int size() {
        return size;
    }

    VerifiedParts verified() {
        return verified;
    }

    LazyFile writing() {
        return writing;
    }

    /** Call this BEFORE the append is published. */
    void appended(long endOffset, int endPosition, boolean hasRaftControl) {
        RecentAppends known = recent;
        if (known == null) {
            known = new RecentAppends();
            recent = known;
        }
        known.add(endOffset - baseOffset, endPosition, hasRaftControl);
    }

    /** The batches for a client between two offsets, if that needs no search, and they are worth sending from their file or the cache. */
    @Nullable FileBytes betweenAppends(long fromOffset, long toOffset, int maxBytes) {
        RecentAppends known = recent;
        RecentAppends.Range range =
                known == null ? null : known.between(fromOffset - baseOffset, toOffset - baseOffset);
        if (range == null || range.to() - range.from() > maxBytes) {
            return null;
        }
        return range.to() - range.from() >= BatchReader.IN_FILE_MIN || content.isMostlyCached(range.from())
                ? inFile(range.from(), range.to())
                : null;
    }

    /** From now on, readers also see what is appended to the result. */
    CachedSegment cacheIn(WriteCache cache, CachedSegment.Writer writer) {
        CachedSegment cached = new CachedSegment(cache, reading, writer);
        content = cached;
        return cached;
    }

    void write(ByteBuffer[] bytes, long position) throws IOException {
        try (OpenFile lease = writing.lease()) {
            lease.file().writeFully(bytes, position);
        }
    }

    /** Opens the file apart from the cache of open files. The caller closes it. */
    LogFile openUncached() throws IOException {
        return files.openUncached(path());
    }

    Path path() {
        return writing.path();
    }

    /** Called when a torn tail was cut off. The log is not open yet, so no reader has seen that tail. */
    void cutTo(int newSize) {
        size = newSize;
    }

    /** A new instance for the same file after a truncation. It takes over only the aborted transactions. */
    Segment reopened(int newSize) {
        Segment reopened = new Segment(directory, files, baseOffset, newSize, indexIntervalBytes);
        reopened.aborted = aborted;
        return reopened;
    }

    /** The aborted transactions whose markers are in this segment. Null if there is none. */
    @Nullable AbortedIndex aborted() {
        return aborted;
    }

    /** The same, for the thread that adds one. */
    synchronized AbortedIndex ensureAbortedIndex() {
        AbortedIndex known = aborted;
        if (known == null) {
            known = new AbortedIndex(indexFile(ABORTED_INDEX, false), indexFile(ABORTED_INDEX, true));
            aborted = known;
        }
        return known;
    }

    /** The index for the appender to extend. It is loaded from its files, or empty if they cannot be used. */
    SegmentIndex appendIndex() throws IOException {
        SegmentIndex known = index;
        if (known == null) {
            known = newIndex();
            if (!tryLoad(known)) {
                known.clear();
            }
            index = known;
        }
        return known;
    }

    private static boolean tryLoad(SegmentIndex empty) throws IOException {
        try {
            return empty.load();
        } catch (ShortIndexException doubt) {
            return false;
        }
    }

    private SegmentIndex newIndex() {
        return new SegmentIndex(
                baseOffset,
                new SparseIndex(
                        indexFile(OFFSET_INDEX, false), indexFile(OFFSET_INDEX, true), SparseIndex.OFFSET_KEY_BYTES),
                new SparseIndex(indexFile(TIME_INDEX, false), indexFile(TIME_INDEX, true), SparseIndex.TIME_KEY_BYTES));
    }

    private LazyFile indexFile(String suffix, boolean writable) {
        return new LazyFile(files, directory, baseOffset, suffix + indexEnding, writable);
    }

    /** The index of the active segment, which must have been created or recovered before. */
    SegmentIndex activeIndex() {
        return Objects.requireNonNull(index, "no index of the active segment");
    }

    /** Reduces the index to what a truncation has left. Returns the newest timestamp. */
    long truncateIndex(long endOffset, int bytes) throws IOException {
        SegmentIndex left = appendIndex();
        int from = 0;
        try {
            left.keepBelow(endOffset);
            Hint last = left.last();
            if (last != null && batchOf(last, bytes) != null && knowsNewestTime(left, bytes)) {
                from = last.value();
            } else {
                left.clear();
            }
        } catch (ShortIndexException doubt) {
            left.clear();
        }
        BatchCursor batches = cursor(from, bytes);
        while (batches.next()) {
            left.onBatch(batches.header(), batches.position(), indexIntervalBytes);
        }
        requireEnd(batches, bytes);
        return left.maxTimestamp();
    }

    /** Begins with an empty index, and deletes index files that are there already. */
    void initEmptyIndex() throws IOException {
        SegmentIndex fresh = newIndex();
        fresh.clear();
        index = fresh;
    }

    /** Closes the segment for appends. */
    void seal(int finalSize) {
        size = finalSize;
        recent = null;
        SegmentIndex known = index;
        if (known != null) {
            known.seal();
        }
    }

    /** The index. It is loaded on demand, and built again if it is missing or cannot be right. */
    private SegmentIndex index(int limit) throws IOException {
        SegmentIndex known = index;
        return known != null ? known : loadIndex(limit);
    }

    private synchronized SegmentIndex loadIndex(int limit) throws IOException {
        SegmentIndex known = index;
        if (known != null) {
            return known;
        }
        SegmentIndex loaded = newIndex();
        if (!tryLoad(loaded) || !reachesEnd(loaded, limit)) {
            loaded.clear();
            BatchCursor batches = cursor(0, limit);
            while (batches.next()) {
                loaded.onBatch(batches.header(), batches.position(), indexIntervalBytes);
            }
            loaded.seal();
        }
        index = loaded;
        return loaded;
    }

    /** Whether the last row belongs to a batch, and no row is missing after it. */
    private boolean reachesEnd(SegmentIndex loaded, int limit) throws IOException {
        Hint last = loaded.last();
        int from = last == null ? 0 : last.value();
        if (last != null && batchOf(last, limit) == null) {
            return false;
        }
        BatchCursor batches = cursor(from, limit);
        int bytes = 0;
        long newest = BatchHeader.NO_TIMESTAMP;
        while (batches.next()) {
            if (bytes > indexIntervalBytes) {
                return false;
            }
            bytes += batches.header().sizeInBytes();
            newest = Math.max(newest, batches.header().newestRecordTime());
        }
        return batches.position() == limit && newest <= loaded.maxTimestamp() && knowsNewestTime(loaded, limit);
    }

    /** The batch that a row names. Null if it is not there. */
    @Nullable BatchHeader batchOf(Hint hint, int limit) throws IOException {
        if (hint.value() < 0 || hint.value() >= limit) {
            return null;
        }
        BatchCursor batch = new BatchCursor(content, hint.value(), limit, BatchHeader.SIZE);
        return batch.next() && batch.header().lastOffset() == hint.key() ? batch.header() : null;
    }

    /**
     * Position from which to look for the batch that contains an offset. It is the position of that batch or of an
     * earlier one.
     */
    int floorPosition(long offset, int limit) throws IOException {
        if (limit <= indexIntervalBytes) {
            return 0;
        }
        try {
            return floorPosition(index(limit), offset, limit);
        } catch (ShortIndexException | NoSuchFileException doubt) {
            // Without the index, the search takes longer. If the segment is gone too, reading it will report that.
            return 0;
        }
    }

    private int floorPosition(SegmentIndex rows, long offset, int limit) throws IOException {
        Hint hint = rows.floorOffset(offset);
        if (hint != null && hint.value() >= limit) {
            // The row belongs to a batch that was appended after the limit was taken. This happens to readers at the
            // end of the log.
            hint = rows.floorPosition(limit - 1);
        }
        // Rows have no checksum. A changed row may name an existing batch that lies behind the offset.
        return hint != null && hint.key() <= offset && batchOf(hint, limit) != null ? hint.value() : 0;
    }

    /** Position of the first batch whose last offset is at or above an offset, or the limit. */
    int positionOf(long offset, int limit) throws IOException {
        return positionOf(offset, floorPosition(offset, limit), limit);
    }

    /** The same for a caller that knows the {@link #floorPosition}. */
    int positionOf(long offset, int floor, int limit) throws IOException {
        BatchCursor batches = cursor(floor, limit);
        while (batches.next()) {
            if (batches.header().lastOffset() >= offset) {
                return batches.position();
            }
        }
        return requireEnd(batches, limit);
    }

    /** The last batch that begins below an offset. Null if there is none. */
    @Nullable BatchHeader headerBelow(long offset, int limit) throws IOException {
        BatchHeader below = null;
        BatchCursor batches = cursor(floorPosition(offset - 1, limit), limit);
        while (batches.next()) {
            if (batches.header().baseOffset() >= offset) {
                return below;
            }
            below = batches.header();
        }
        requireEnd(batches, limit);
        return below;
    }

    /** The first batch. Null if there is none. */
    @Nullable BatchHeader firstHeader(int limit) throws IOException {
        return firstFrom(0, limit);
    }

    /** The batch at a position. Null if there is none. */
    @Nullable BatchHeader firstFrom(int position, int limit) throws IOException {
        BatchCursor batches = cursor(position, limit);
        return batches.next() ? batches.header() : null;
    }

    /** Position from which to look for a batch with this timestamp or a later one. */
    int floorPositionOfTime(long timestamp, int limit) throws IOException {
        if (limit <= indexIntervalBytes) {
            return 0;
        }
        try {
            SegmentIndex rows = index(limit);
            Hint hint = rows.floorTime(timestamp);
            return hint == null ? 0 : Math.max(0, positionBefore(hint, rows, limit));
        } catch (ShortIndexException | NoSuchFileException doubt) {
            return 0;
        }
    }

    /**
     * Position of a batch at or before the one that a row of the time index names. -1 if there is no such batch with
     * this timestamp.
     */
    private int positionBefore(Hint newestTime, SegmentIndex rows, int limit) throws IOException {
        int from = floorPosition(rows, newestTime.value() + baseOffset, limit);
        BatchCursor batches = cursor(from, limit);
        while (batches.next()) {
            BatchHeader header = batches.header();
            if (header.lastOffset() >= newestTime.value() + baseOffset) {
                boolean existing = header.lastOffset() == newestTime.value() + baseOffset
                        && header.newestRecordTime() == newestTime.key();
                return existing ? from : -1;
            }
        }
        return -1;
    }

    /** Whether a batch really has the newest timestamp of the index. Retention relies on it. */
    boolean knowsNewestTime(SegmentIndex rows, int limit) throws IOException {
        Hint newest = rows.newestTime();
        return newest == null || positionBefore(newest, rows, limit) >= 0;
    }

    /** Position from which to look for the first batch of a later epoch. Epochs only rise. */
    int floorPositionOfEpoch(int epoch, int limit) throws IOException {
        int position = 0;
        try {
            SegmentIndex rows = index(limit);
            int low = 0;
            for (int high = rows.rows(); low < high; ) {
                int middle = (low + high) >>> 1;
                Hint row = rows.row(middle);
                BatchHeader header = batchOf(row, limit);
                if (header == null) {
                    return 0;
                }
                if (header.leaderEpoch() <= epoch) {
                    position = row.value();
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return position;
        } catch (ShortIndexException | NoSuchFileException doubt) {
            return 0;
        }
    }

    /** The newest timestamp in a sealed segment. {@link BatchHeader#NO_TIMESTAMP} if no batch has one. */
    long maxTimestamp() throws IOException {
        return size == 0 ? BatchHeader.NO_TIMESTAMP : index(size).maxTimestamp();
    }

    /** Walks the headers from a batch's position on. */
    BatchCursor cursor(int from, int limit) {
        return new BatchCursor(content, from, limit, BatchCursor.HEADER_CHUNK);
    }

    BatchCursor cursor(int from, int limit, ByteBuffer chunk) {
        return new BatchCursor(content, from, limit, chunk);
    }

    /** Walks the headers from an index row below an offset on. Null unless they are in the write cache. */
    @Nullable BatchCursor cachedCursor(long offset, int limit) throws IOException {
        if (!content.isMostlyCached(limit)) {
            return null;
        }
        int floor = floorPosition(offset, limit);
        return content.isMostlyCached(floor) ? new BatchCursor(content, floor, limit, BatchCursor.CACHED_CHUNK) : null;
    }

    /** Walks from a batch's position on, for callers that read the payloads too. */
    BatchCursor wholeCursor(int from, int limit) {
        return new BatchCursor(content, from, limit, BatchCursor.WHOLE_CHUNK);
    }

    int requireEnd(BatchCursor ended, int limit) throws DamagedLogException {
        if (ended.position() != limit) {
            throw new DamagedLogException("segment=" + fileName(baseOffset, LOG) + " has no batch at position="
                    + ended.position() + " before=" + limit);
        }
        return limit;
    }

    /** The batches between two positions, left in their file. */
    FileBytes inFile(int from, int to) {
        return new FileBytes(content, from, to - from);
    }

    /** The highest position up to this one at which a batch begins, as far as the index knows; 0 if it knows none. */
    int floorOfPosition(int position, int limit) throws IOException {
        try {
            Hint hint = index(limit).floorPosition(position);
            return hint != null && batchOf(hint, limit) != null ? hint.value() : 0;
        } catch (ShortIndexException | NoSuchFileException doubt) {
            return 0;
        }
    }

    /** Reads from a position until the buffer is full or the file ends, then flips the buffer. */
    void read(ByteBuffer into, int position) throws IOException {
        content.read(into, position);
    }

    /** Flushes the batches, and those index rows that were written to their files. */
    void force() throws IOException {
        try (OpenFile lease = writing.lease()) {
            lease.file().force();
        }
        SegmentIndex known = index;
        if (known != null) {
            known.force();
        }
    }

    /**
     * When the segment was begun, as far as that is known later: the timestamp of its first batch, as in Kafka, but
     * never after the last write. The file's creation time is of no use, because Java up to 17.0.12 returns the time of
     * the last write instead.
     */
    long begunMs(int limit) throws IOException {
        BatchHeader first = firstHeader(limit);
        long written = lastModifiedMs();
        return first == null || first.newestRecordTime() < 0 ? written : Math.min(written, first.newestRecordTime());
    }

    long lastModifiedMs() throws IOException {
        return Files.getLastModifiedTime(path()).toMillis();
    }

    /** Writes the index rows in memory to their files, and closes all files until they are needed again. */
    void releaseFiles() {
        SegmentIndex known = index;
        if (known != null) {
            known.spill();
        }
        close();
    }

    void close() {
        reading.close();
        writing.close();
        SegmentIndex known = index;
        if (known != null) {
            known.close();
        }
        AbortedIndex transactions = aborted;
        if (transactions != null) {
            transactions.close();
        }
    }

    /** Stops this instance from opening its files again. Readers that have them open continue. */
    void abandon() {
        close();
        reading.abandon();
        writing.abandon();
        AbortedIndex transactions = aborted;
        if (transactions != null) {
            transactions.abandon();
        }
    }

    /** Changes the suffix of the file with the batches. Readers continue. */
    void renameBatches(String ending) throws IOException {
        files.rename(reading, writing, LOG + ending);
    }

    /** Changes the suffix of the index files. */
    synchronized void renameIndex(String ending) throws IOException {
        SegmentIndex known = index;
        (known != null ? known : newIndex()).rename(files, ending);
        AbortedIndex transactions = aborted;
        if (transactions != null) {
            transactions.rename(files, ABORTED_INDEX + ending);
        }
        indexEnding = ending;
    }

    /** Deletes the files. Readers that have them open continue. */
    synchronized void delete() throws IOException {
        Files.deleteIfExists(directory.resolve(fileName(baseOffset, OFFSET_INDEX + indexEnding)));
        Files.deleteIfExists(directory.resolve(fileName(baseOffset, TIME_INDEX + indexEnding)));
        Files.deleteIfExists(directory.resolve(fileName(baseOffset, ABORTED_INDEX + indexEnding)));
        Files.deleteIfExists(path());
        abandon();
    }
}
