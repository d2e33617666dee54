package barnabas.tier;

import barnabas.log.LogView;
import barnabas.records.LogRecord;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/** One history of a partition, as the store alone shows it (rules U28, U29). */
public final class StoredHistory {
    /** Offsets that cannot be read. {@code cause} is a sentence without its full stop, and names the object. */
    public record Loss(long from, long to, String cause) {}

    /** Gets the committed records of a history, in order. */
    public interface Visitor {
        void onRecord(LogRecord record);

        /** The next records are from a block whose batches mostly have this compression, such as {@code zstd}. */
        default void onCompression(String compression) {}

        /** The next records follow behind this loss. */
        default void onLoss(Loss loss) {}

        /** So many more bytes of {@link StoredHistory#bytesFrom} are done. */
        default void onProgress(long bytes) {}
    }

    private final RemoteReader reader;
    private final long logStart;
    private final int number;
    private final RemoteLog log;
    private final List<RemoteSegment> exclusive;

    /** @param exclusive the segments that belong to no other history of the partition */
    StoredHistory(RemoteReader reader, long logStart, int number, RemoteLog log, List<RemoteSegment> exclusive) {
        this.reader = reader;
        this.logStart = logStart;
        this.number = number;
        this.log = log;
        this.exclusive = exclusive;
    }

    public int partition() {
        return reader.partition().partition();
    }

    /** The oldest history of a partition has the number 1. */
    public int number() {
        return number;
    }

    /** The keys of the objects that belong to no other history of the partition. */
    public List<String> exclusiveObjects() {
        return exclusive.stream()
                .map(each -> reader.keys().folder(reader.partition()) + each.name())
                .toList();
    }

    /** The newest timestamp of its records; -1 if they have none. */
    public long newestMs() {
        return log.segments().stream().mapToLong(RemoteSegment::newestMs).max().orElse(-1);
    }

    /**
     * The end of its first segment with records that a replica's log lacks, apart from those below that log's start.
     * Retention deletes this segment when the log start reaches that offset. Blocks.
     */
    public OptionalLong firstEndMissingIn(LogView local) throws IOException {
        SegmentComparison comparison = new SegmentComparison(reader);
        OptionalLong first = OptionalLong.empty();
        for (int i = log.segments().size() - 1; i >= 0; i--) {
            RemoteSegment segment = log.segments().get(i);
            boolean isMissing = segment.endOffset() > local.endOffset()
                    || (segment.endOffset() > local.startOffset()
                            && comparison
                                    .withLog(segment, local, SegmentComparison.Depth.SIZE_AND_LAST_BLOCK)
                                    .isOfTwoHistories());
            if (!isMissing) {
                break;
            }
            first = OptionalLong.of(segment.endOffset());
        }
        return first;
    }

    public long logStart() {
        return logStart;
    }

    /** What the partition had from this offset on was not uploaded. */
    public long endOffset() {
        return Math.max(logStart, log.endOffset());
    }

    public RemoteLog log() {
        return log;
    }

    /** The size of the segments that have the records from an offset on. */
    public long bytesFrom(long offset) {
        return log.from(offset).sizeBytes();
    }

    /** Begins at the log start. */
    public List<Loss> forEachCommitted(Visitor visitor) throws IOException {
        return forEachCommitted(logStart, visitor);
    }

    /**
     * Passes on the committed records in order, and continues behind whatever is lost. Blocks.
     *
     * @param from at least the log start
     * @return the gaps and the damaged parts, in the order of their offsets (rule U30)
     * @throws IOException if the store fails
     */
    public List<Loss> forEachCommitted(long from, Visitor visitor) throws IOException {
        return new HistoryReader(reader, from, visitor).read(log);
    }

    /** Reads everything, and returns what is lost. What retention deletes meanwhile is no loss. Blocks. */
    public List<Loss> verify(LongConsumer onProgress) throws IOException {
        List<Loss> losses = forEachCommitted(new Visitor() {
            @Override
            public void onRecord(LogRecord record) {}

            @Override
            public void onProgress(long bytes) {
                onProgress.accept(bytes);
            }
        });
        long startNow = reader.listFolder().logStart();
        return losses.stream().filter(loss -> loss.to() > startNow).toList();
    }
}
