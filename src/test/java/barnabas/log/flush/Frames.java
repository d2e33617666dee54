package barnabas.log.flush;

import barnabas.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/** The format of the flush log, for the tests of logs. */
public final class Frames {
    public static final int BLOCK_BYTES = FlushLogFormat.BLOCK_BYTES;
    /** Where the segment's bytes begin in a frame with one entry. */
    public static final int COPY_AT = FlushLogFormat.FRAME_HEAD_BYTES + FlushLogFormat.ENTRY_HEAD_BYTES;

    private Frames() {}

    /** Passes on all valid entries, and returns how the file is damaged, if it is. */
    public static Optional<String> read(LogFile file, Consumer<Entry> entries) throws IOException {
        return FlushLogReader.forRunningBroker().read(file, some -> some.forEach(entries));
    }

    /** A frame in which all is right but the salt, which no client knows. */
    public static ByteBuffer imitation(long token) {
        ByteBuffer frame = ByteBuffer.allocate(BLOCK_BYTES).position(FlushLogFormat.FRAME_HEAD_BYTES);
        FlushLogFormat.putEntryHead(frame, token, 0, 0, Long.BYTES);
        return FlushLogFormat.seal(frame.putLong(-1), 0);
    }
}
