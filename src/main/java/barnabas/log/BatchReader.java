package barnabas.log;

import barnabas.records.BatchHeader;
import barnabas.records.WireBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads whole batches from one segment without comparing their CRCs, usually with one system call. This is for batches
 * that were written recently. {@link VerifyingReader} reads all others.
 */
final class BatchReader {
    /** Copying fewer bytes than this is faster than sending them from the file. */
    static final int IN_FILE_MIN = 32 * 1024;

    private static final int LENGTH_AT = 8;
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Segment segment;
    private final int limit;
    private final long maxOffset;
    private final boolean forClients;

    /**
     * Reads batches of a segment that lie below position {@code limit} and end at or below {@code maxOffset}.
     *
     * @param forClients whether Raft's control batches are skipped. A read then begins behind them and ends before the
     *     next one
     */
    BatchReader(Segment segment, int limit, long maxOffset, boolean forClients) {
        this.segment = segment;
        this.limit = limit;
        this.maxOffset = maxOffset;
        this.forClients = forClients;
    }

    /** Returns null if the segment has no batch that ends above the offset. */
    @Nullable ByteBuffer read(long offset, int maxBytes, boolean minOneBatch, int slack) throws IOException {
        return read(segment.floorPosition(offset, limit), offset, maxBytes, minOneBatch, slack);
    }

    private @Nullable ByteBuffer read(int floor, long offset, int maxBytes, boolean minOneBatch, int slack)
            throws IOException {
        int from = floor;
        int want = (int) Math.min((long) Math.max(maxBytes, BatchHeader.SIZE) + slack, limit);
        while (from < limit) {
            ByteBuffer chunk = ByteBuffer.allocate(Math.min(limit - from, want));
            segment.read(chunk, from);
            int first = skipTo(offset, chunk, from);
            if (chunk.limit() - first >= BatchHeader.SIZE) {
                int firstBytes = size(chunk, first);
                boolean fits = firstBytes <= maxBytes || minOneBatch;
                if (!fits || nextOffset(chunk, first) > maxOffset) {
                    return NOTHING;
                }
                if (firstBytes <= chunk.limit() - first) {
                    return wholeBatches(chunk, first, Math.max(maxBytes, firstBytes));
                }
                if (firstBytes > limit - from - first) {
                    throw damaged(from + first);
                }
                want = Math.max(maxBytes, firstBytes);
            }
            // Without this check the loop would not end: a file that ends too early never yields a whole header.
            int left = limit - from - first;
            if (chunk.limit() < chunk.capacity() || (left > 0 && left < BatchHeader.SIZE)) {
                throw damaged(from + first);
            }
            from += first;
        }
        return null;
    }

    /**
     * Finds whole batches without reading them. Returns null if they are too small, if some of them must be skipped or
     * verified, or if the index does not know where a batch ends. A short, recently written end of the segment is
     * returned in memory: a consumer that keeps up asks for it, and searching it costs as much as reading it.
     *
     * @param hot whether the batches were written recently, so that they need not be verified
     */
    @Nullable WireBytes locate(long offset, int maxBytes, boolean hot) throws IOException {
        if (maxBytes < IN_FILE_MIN) {
            return null;
        }
        int floor = segment.floorPosition(offset, limit);
        if (limit - floor < IN_FILE_MIN) {
            ByteBuffer end = hot ? read(floor, offset, maxBytes, false, 0) : null;
            return end == null ? null : new WireBytes.InMemory(end);
        }
        int from = segment.positionOf(offset, floor, limit);
        int to = limit - from <= maxBytes ? limit : segment.floorOfPosition(from + maxBytes, limit);
        if (to - from < IN_FILE_MIN) {
            return null;
        }
        boolean good = hot ? !hasSkipped(from, to) : segment.verified().contains(from, to, System.nanoTime());
        return good ? segment.inFile(from, to) : null;
    }

    /**
     * Finds whole batches for a client in the write cache, by their headers. They are copied only once, when they are
     * sent. Returns null if there are none.
     */
    @Nullable WireBytes locateInCache(long offset, int maxBytes) throws IOException {
        BatchCursor batches = segment.cachedCursor(offset, limit);
        if (batches == null) {
            return null;
        }
        boolean more = batches.next();
        while (more && batches.header().lastOffset() < offset) {
            more = batches.next();
        }
        int from = batches.position();
        while (more && isWanted(batches.header(), maxBytes - (batches.position() - from))) {
            more = batches.next();
        }
        return batches.position() > from ? segment.inFile(from, batches.position()) : null;
    }

    private boolean isWanted(BatchHeader batch, int bytesLeft) {
        return batch.sizeInBytes() <= bytesLeft && batch.nextOffset() <= maxOffset && !batch.isRaftControl();
    }

    private boolean hasSkipped(int from, int to) throws IOException {
        BatchCursor batches = segment.cursor(from, to);
        while (forClients && batches.next()) {
            if (batches.header().isRaftControl()) {
                return true;
            }
        }
        return false;
    }

    private boolean skips(ByteBuffer chunk, int at) {
        return forClients && BatchHeader.isRaftControl(chunk, at);
    }

    /**
     * Position in the chunk of the first batch whose last offset is at or above {@code offset}. It may lie beyond the
     * chunk.
     */
    private int skipTo(long offset, ByteBuffer chunk, int from) throws DamagedLogException {
        int at = 0;
        while (chunk.limit() - at >= BatchHeader.SIZE) {
            if (chunk.get(at + 16) != BatchHeader.MAGIC || size(chunk, at) < BatchHeader.SIZE) {
                throw damaged(from + at);
            }
            if (nextOffset(chunk, at) > offset && !skips(chunk, at)) {
                return at;
            }
            int size = size(chunk, at);
            if (size > limit - from - at) {
                throw damaged(from + at);
            }
            at += size;
        }
        return at;
    }

    private ByteBuffer wholeBatches(ByteBuffer chunk, int first, int maxBytes) {
        int end = first;
        while (chunk.limit() - end >= BatchHeader.SIZE) {
            int size = size(chunk, end);
            boolean whole = size >= BatchHeader.SIZE && size <= chunk.limit() - end;
            if (!whole
                    || (long) end + size - first > maxBytes
                    || nextOffset(chunk, end) > maxOffset
                    || skips(chunk, end)) {
                break;
            }
            end += size;
        }
        return chunk.slice(first, end - first);
    }

    private static int size(ByteBuffer chunk, int at) {
        return BatchHeader.LENGTH_OVERHEAD + chunk.getInt(at + LENGTH_AT);
    }

    private static long nextOffset(ByteBuffer chunk, int at) {
        return chunk.getLong(at) + chunk.getInt(at + LAST_OFFSET_DELTA_AT) + 1;
    }

    private DamagedLogException damaged(int position) {
        return new DamagedLogException("segment=" + Segment.fileName(segment.baseOffset(), Segment.LOG)
                + " has no batch at position=" + position + " before=" + limit);
    }
}
