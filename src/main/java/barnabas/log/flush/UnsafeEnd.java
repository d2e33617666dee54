package barnabas.log.flush;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The bytes that a log had above its safe end at one moment (rule B2). */
public interface UnsafeEnd {
    /** Null unless the log's files need a flush of their own, whatever the length is (rule B3). */
    FlushCounters.@Nullable OwnFlush whyNotCopied();

    long token();

    /** The base offset of the segment. */
    long baseOffset();

    /** Where the bytes begin in the segment. */
    int position();

    int length();

    /** The log's end offset with these bytes. */
    long endOffset();

    /** Fills a buffer of their length. Returns false if the token has changed meanwhile (rule B5). */
    boolean copyTo(ByteBuffer bytes) throws IOException;

    /** The copy is on disk. Returns whether it counts, because the log still has the token (rule B5). */
    boolean markSafe();
}
