package barnabas.log;

import barnabas.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** A segment that has entries in the {@link FlushLog}, during a replay (rule B6). For one thread at a time. */
final class ReplayedSegment {
    private static final int NO_DIFFERENCE = Integer.MAX_VALUE;

    private final LazyFile reading;
    private final LazyFile writing;
    private final int sizeBefore;
    private int firstDifference = NO_DIFFERENCE;

    /** @throws java.nio.file.NoSuchFileException if the segment is missing */
    ReplayedSegment(SegmentFiles files, Path folder, long baseOffset) throws IOException {
        this.reading = new LazyFile(files, folder, baseOffset, Segment.LOG, false);
        this.writing = new LazyFile(files, folder, baseOffset, Segment.LOG, true);
        this.sizeBefore = (int) Math.min(Files.size(reading.path()), Integer.MAX_VALUE);
    }

    /** Notes where the file differs from adjacent copies. What is missing at the file's end is no difference. */
    void compare(int position, ByteBuffer[] copies) throws IOException {
        if (position >= Math.min(sizeBefore, firstDifference)) {
            return;
        }
        int length = 0;
        for (ByteBuffer copy : copies) {
            length += copy.remaining();
        }
        ByteBuffer found = ByteBuffer.allocate(Math.min(length, sizeBefore - position));
        reading.read(found, position);
        int at = 0;
        for (ByteBuffer copy : copies) {
            int compared = Math.min(copy.remaining(), found.limit() - at);
            int mismatch = found.slice(at, compared).mismatch(copy.limit(compared));
            if (mismatch >= 0) {
                firstDifference = Math.min(firstDifference, position + at + mismatch);
                return;
            }
            at += compared;
        }
    }

    /**
     * The base offset of an intact batch that the copies would change. A crash leaves holes and torn batches, but never
     * such a one. Call this AFTER all copies were compared.
     */
    OptionalLong conflictingOffset() throws IOException {
        if (firstDifference == NO_DIFFERENCE) {
            return OptionalLong.empty();
        }
        // From the segment's beginning, because its batches need not begin where the copies do.
        BatchCursor batches = new BatchCursor(reading, 0, sizeBefore, BatchCursor.HEADER_CHUNK);
        long nextOffset = 0;
        // The CRC does not cover the base offset, which a hole can have set to zero.
        while (batches.next() && batches.header().baseOffset() >= nextOffset) {
            BatchHeader header = batches.header();
            if (batches.position() + header.sizeInBytes() > firstDifference) {
                return batches.hasValidCrc() ? OptionalLong.of(header.baseOffset()) : OptionalLong.empty();
            }
            nextOffset = header.nextOffset();
        }
        return OptionalLong.empty();
    }

    void write(int position, ByteBuffer[] copies) throws IOException {
        try (OpenFile lease = writing.lease()) {
            lease.file().writeFully(copies, position);
        }
    }

    /** Returns by how many bytes the file has grown. */
    long flush() throws IOException {
        try (OpenFile lease = writing.lease()) {
            lease.file().force();
            return lease.file().size() - sizeBefore;
        }
    }

    void close() {
        reading.close();
        writing.close();
    }
}
