package barnabas.log;

import barnabas.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A segment that takes no more batches, for an upload (rule U7). Its file has all of them. Thread-safe. */
public final class ClosedSegment {
    /** Gets the batches of a segment. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Returns whether to continue.
         *
         * @param position where the batch begins in the file
         * @param batch all its bytes, until this returns
         */
        boolean visit(BatchHeader header, int position, ByteBuffer batch);
    }

    private final LogView log;
    private final int index;

    private ClosedSegment(LogView log, int index) {
        this.log = log;
        this.index = index;
    }

    /** The segment that contains an offset. Null if that is the active one. */
    public static @Nullable ClosedSegment at(LogView log, long offset) {
        int index = log.segmentOf(offset);
        return index == log.segments().length - 1 ? null : new ClosedSegment(log, index);
    }

    /** The same, and the closed segments after it. */
    public static List<ClosedSegment> allFrom(LogView log, long offset) {
        return IntStream.range(log.segmentOf(offset), log.segments().length - 1)
                .mapToObj(index -> new ClosedSegment(log, index))
                .toList();
    }

    public Path file() {
        return log.segments()[index].path();
    }

    public int sizeBytes() {
        return log.bytes(index);
    }

    public long endOffset() {
        return log.endOf(index);
    }

    /**
     * Passes on the batches that end above an offset. Each matches its CRC, and continues the one before (rule L8).
     * Blocks.
     *
     * @throws DamagedLogException if one does not, or if the file is lost
     * @throws NoSuchFileException if retention has deleted the segment meanwhile
     */
    public void forEachVerified(long fromOffset, Visitor visitor) throws IOException {
        log.search(() -> visit(fromOffset, visitor));
    }

    private boolean visit(long fromOffset, Visitor visitor) throws IOException {
        Segment segment = log.segments()[index];
        int limit = log.bytes(index);
        BatchChain chain = log.chain(index);
        BatchCursor batches = segment.wholeCursor(segment.floorPosition(fromOffset, limit), limit);
        long next = segment.baseOffset();
        while (batches.next()) {
            BatchHeader header = batches.header();
            next = header.nextOffset();
            ByteBuffer batch = next > fromOffset ? batches.batch() : null;
            if (!chain.accept(header, batches.position())
                    || chain.isBeyond(endOffset())
                    || (batch != null && !BatchHeader.hasValidCrc(batch, 0))) {
                throw chain.damaged(header, batches.position());
            }
            if (batch != null && !visitor.visit(header, batches.position(), batch)) {
                return false;
            }
        }
        segment.requireEnd(batches, limit);
        if (next < endOffset()) {
            throw log.missing(index, next);
        }
        return true;
    }
}
