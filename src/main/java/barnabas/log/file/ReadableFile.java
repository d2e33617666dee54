package barnabas.log.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** A file as its readers see it. Thread-safe. */
public interface ReadableFile {
    Path path();

    /** Fills an empty buffer from a position until it is full or the file ends, then flips it. */
    void read(ByteBuffer into, long position) throws IOException;

    /** A hint: whether nearly all bytes from this position on are in the write cache, so that small reads are cheap. */
    default boolean isMostlyCached(long position) {
        return false;
    }

    /** Sends bytes from a position. Returns how many the target took. */
    long transferTo(WritableByteChannel to, long position, long count) throws IOException;
}
