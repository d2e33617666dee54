package barnabas.log;

import barnabas.records.BatchHeader;
import barnabas.records.WireBytes;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads whole batches from one segment, and verifies that they are what was appended there: their CRCs, offsets and
 * epochs (rule L8). It reads every byte, so it needs a thread that may wait for the disk. Afterwards the batches are in
 * the page cache.
 */
final class VerifyingReader {
    /** A range of bytes in a segment. It is empty if both ends are equal. */
    private record Range(int from, int to) {
        static final Range NONE = new Range(0, 0);

        int size() {
            return to - from;
        }
    }

    /** Outside the heap, so that the bytes are copied once. The pools that read have few threads, and no batch leaves {@link #find}. */
    private static final ThreadLocal<ByteBuffer> CHUNK =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BatchCursor.WHOLE_CHUNK));

    private final Segment segment;
    private final int limit;
    private final long maxOffset;
    private final long endOffset;
    private final BatchChain chain;
    private final boolean forClients;

    /**
     * Reads batches of a segment that lie below position {@code limit} and end at or below {@code maxOffset}.
     *
     * @param endOffset end offset of the segment
     * @param chain a new one for this segment
     * @param forClients see {@link BatchReader}
     */
    VerifyingReader(Segment segment, int limit, long maxOffset, long endOffset, BatchChain chain, boolean forClients) {
        this.segment = segment;
        this.limit = limit;
        this.maxOffset = maxOffset;
        this.endOffset = endOffset;
        this.chain = chain;
        this.forClients = forClients;
    }

    /** Returns null if the segment has no batch that ends above the offset. */
    @Nullable ByteBuffer read(long offset, int maxBytes, boolean minOneBatch) throws IOException {
        Range found = find(offset, maxBytes, minOneBatch);
        return found == null ? null : inMemory(found);
    }

    /** Like {@link #read}, but many bytes are left in their file. */
    @Nullable WireBytes readToSend(long offset, int maxBytes, boolean minOneBatch) throws IOException {
        Range found = find(offset, maxBytes, minOneBatch);
        if (found == null) {
            return null;
        }
        segment.verified().add(found.from(), found.to(), System.nanoTime());
        return found.size() < BatchReader.IN_FILE_MIN
                ? new WireBytes.InMemory(inMemory(found))
                : segment.inFile(found.from(), found.to());
    }

    private ByteBuffer inMemory(Range range) throws IOException {
        ByteBuffer batches = ByteBuffer.allocate(range.size());
        if (range.size() > 0) {
            segment.read(batches, range.from());
            if (batches.limit() < range.size()) {
                throw new EOFException("segment=" + segment.path() + " ends before position=" + range.to());
            }
        }
        return batches;
    }

    /**
     * Finds the batches to return. They end before the first damaged batch. Throws if that is the batch with the
     * requested offset.
     */
    private @Nullable Range find(long offset, int maxBytes, boolean minOneBatch) throws IOException {
        BatchCursor batches = segment.cursor(segment.floorPosition(offset, limit), limit, CHUNK.get());
        int from = -1;
        int last = -1;
        BatchHeader newest = null;
        while (batches.next()) {
            BatchHeader header = batches.header();
            int position = batches.position();
            if (!chain.accept(header, position)) {
                // One of two neighbouring batches has changed, and it is not known which, so neither is returned.
                return upTo(last, from, header, position);
            }
            boolean skipped = forClients && header.isRaftControl();
            if (header.nextOffset() <= offset) {
                continue;
            }
            if (skipped && from < 0) {
                // One flipped bit lets records look like a control batch.
                if (!batches.hasValidCrc()) {
                    throw chain.damaged(header, position);
                }
                continue;
            }
            int begin = from < 0 ? position : from;
            boolean fits = position + header.sizeInBytes() - begin <= maxBytes || (from < 0 && minOneBatch);
            if (!fits || skipped || header.nextOffset() > maxOffset) {
                return from < 0 ? Range.NONE : new Range(from, position);
            }
            if (!batches.hasValidCrc()) {
                return upTo(position, from, header, position);
            }
            from = begin;
            last = position;
            newest = header;
        }
        if (newest == null) {
            segment.requireEnd(batches, limit);
            return null;
        }
        return chain.isBeyond(endOffset) ? upTo(last, from, newest, last) : new Range(from, batches.position());
    }

    private Range upTo(int end, int from, BatchHeader damaged, int position) throws DamagedLogException {
        if (from < 0 || end <= from) {
            throw chain.damaged(damaged, position);
        }
        return new Range(from, end);
    }
}
