package barnabas.log;

import barnabas.records.BatchHeader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

/**
 * Checks a log for damage, one segment at a time (rule L8). Each batch must match its CRC, and its offsets and epoch
 * must fit its place in the log. This reads every byte, so it must run on a thread that may wait for the disk.
 */
public final class LogScrub {
    /**
     * Gets the number of bytes that were read, and returns whether to continue. It may block to slow down the check.
     */
    @FunctionalInterface
    public interface Progress {
        boolean read(int bytes);
    }

    private final LogView log;
    private final int index;
    private final Segment segment;
    private final int limit;
    private final long end;

    private LogScrub(LogView log, long offset, long committed) {
        this.log = log;
        this.index = log.segmentOf(offset);
        this.segment = log.segments()[index];
        this.limit = log.bytes(index);
        this.end = Math.min(log.endOf(index), committed);
    }

    /** The end offset of the segment that contains an offset. The next segment begins there. */
    public static long endOfSegment(LogView log, long offset) {
        return log.endOf(log.segmentOf(offset));
    }

    /**
     * Checks one segment from an offset on.
     *
     * @param committed the high watermark; batches that begin there or above are not checked, because they may be
     *     truncated
     * @return false if {@code progress} has stopped the check
     * @throws DamagedLogException at the first damaged batch, or if the segment is missing
     * @throws DamagedIndexException if the batches are intact, but not the segment's index of aborted transactions
     */
    public static boolean segment(LogView log, long offset, long committed, Progress progress) throws IOException {
        LogScrub scrub = new LogScrub(log, offset, committed);
        try {
            return scrub.run(offset, progress) && scrub.checkAborted(progress);
        } catch (NoSuchFileException gone) {
            if (!log.wasTruncated()) {
                log.afterDeletion(offset, gone);
            }
        } catch (DamagedLogException damaged) {
            if (!log.wasTruncated()) {
                throw damaged;
            }
        }
        return true;
    }

    private boolean checkAborted(Progress progress) throws IOException {
        AbortedIndex aborted = segment.aborted();
        if (aborted == null) {
            return true;
        }
        if (!aborted.isIntact() && log.stillHas(segment)) {
            throw aborted.markDamaged();
        }
        return progress.read(Math.toIntExact(aborted.written().bytes()));
    }

    private boolean run(long offset, Progress progress) throws IOException {
        BatchChain chain = log.chain(index);
        BatchCursor batches = segment.wholeCursor(segment.floorPosition(offset, limit), limit);
        long next = segment.baseOffset();
        while (next < end && batches.next()) {
            BatchHeader header = batches.header();
            // Batches below the offset are never served, so their CRC does not matter.
            boolean isRead = header.lastOffset() >= offset;
            if (!chain.accept(header, batches.position()) || (isRead && !batches.hasValidCrc())) {
                throw chain.damaged(header, batches.position());
            }
            next = header.nextOffset();
            if (!progress.read(header.sizeInBytes())) {
                return false;
            }
        }
        if (next < end) {
            segment.requireEnd(batches, limit);
            throw log.missing(index, next);
        }
        if (chain.isBeyond(log.endOf(index))) {
            throw chain.damaged(batches.header(), batches.position());
        }
        return true;
    }
}
