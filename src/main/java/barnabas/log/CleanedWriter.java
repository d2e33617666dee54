package barnabas.log;

import barnabas.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import org.jspecify.annotations.Nullable;

/**
 * Writes the new segment of a compaction, with its indexes. The files end with {@code .cleaned}, so the log ignores
 * them until {@link SegmentSwap} renames them.
 */
final class CleanedWriter {
    private static final int BUFFER_BYTES = 256 * 1024;

    private final CleaningPass pass;
    private final Segment segment;
    private final int indexIntervalBytes;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private int size;
    private int written;

    /** Creates the file. Deletes one that an earlier pass has left. */
    CleanedWriter(CleaningPass pass, PartitionLog log, long baseOffset) throws IOException {
        this.pass = pass;
        this.indexIntervalBytes = log.options().indexIntervalBytes();
        this.segment =
                new Segment(log.directory(), log.files(), baseOffset, 0, indexIntervalBytes, SegmentSwap.CLEANED);
        pass.runUnlessCancelled(() -> {
            Files.deleteIfExists(segment.path());
            segment.initEmptyIndex();
            return segment;
        });
    }

    /**
     * Appends one whole batch. The caller may reuse its buffer afterwards.
     *
     * @param aborted the transaction that the batch has aborted; null if there is none. It is forgotten if the batch has a
     *     delete horizon, because then no batch of the transaction is left
     */
    void append(ByteBuffer batch, @Nullable AbortedTransaction aborted) throws IOException {
        int bytes = batch.remaining();
        BatchHeader header = BatchHeader.read(batch, batch.position());
        pass.runUnlessCancelled(() -> {
            segment.activeIndex().onBatch(header, size, indexIntervalBytes);
            if (aborted != null && !header.hasDeleteHorizon()) {
                segment.ensureAbortedIndex().add(aborted);
            }
            size = Math.addExact(size, bytes);
            if (bytes > buffer.remaining()) {
                writeBuffer();
            }
            if (bytes > buffer.remaining()) {
                write(batch.duplicate());
            } else {
                buffer.put(batch.duplicate());
            }
            return size;
        });
    }

    private void writeBuffer() throws IOException {
        buffer.flip();
        write(buffer);
        buffer.clear();
    }

    private void write(ByteBuffer bytes) throws IOException {
        ByteBuffer[] one = {bytes};
        try (OpenFile lease = segment.writing().lease()) {
            while (bytes.hasRemaining()) {
                written += (int) lease.file().write(one, 0, 1, written);
            }
        }
    }

    /**
     * Completes the segment. Everything is on disk when this returns.
     *
     * @param lastModifiedMs time of the newest segment that this one replaces, because retention by age may use it
     */
    Segment finish(long lastModifiedMs) throws IOException {
        return pass.runUnlessCancelled(() -> {
            writeBuffer();
            segment.seal(size);
            segment.force();
            Files.setLastModifiedTime(segment.path(), FileTime.fromMillis(lastModifiedMs));
            return segment;
        });
    }

    /** Deletes the segment. */
    void discard() throws IOException {
        pass.runUnlessCancelled(() -> {
            segment.delete();
            return segment;
        });
    }
}
