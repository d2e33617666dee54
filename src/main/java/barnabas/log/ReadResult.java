package barnabas.log;

import barnabas.records.WireBytes;
import java.nio.ByteBuffer;

/** The result of {@link LogView#read}. */
public sealed interface ReadResult {
    /** Batches, in memory or in their file. */
    sealed interface Found extends ReadResult {
        WireBytes batches();
    }

    /** There is nothing to read at this offset now: it is at the end or at the bound, or the log has just changed. */
    Batches NOTHING = new Batches(ByteBuffer.allocate(0));

    /**
     * Whole batches, one after another. The first one contains the requested offset, or is the next one after it. The
     * buffer belongs to the caller.
     */
    record Batches(ByteBuffer bytes) implements Found {
        @Override
        public WireBytes batches() {
            return new WireBytes.InMemory(bytes);
        }
    }

    /** The same batches, left in their file. Only {@link LogView#readToSend} returns this. */
    record InFile(WireBytes.InFile batches) implements Found {}

    /** The offset is below the log's start or above its end, or its segment was deleted meanwhile. */
    record OutOfRange() implements ReadResult {}
}
