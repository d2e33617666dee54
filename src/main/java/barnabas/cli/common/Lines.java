package barnabas.cli.common;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines from a stream of bytes. Only {@code \n} ends a line, so a {@code \r} belongs to its line. Nothing is
 * decoded. Empty lines count, and so does a last line without {@code \n} unless it is empty.
 */
public final class Lines implements Closeable {
    /** The longest accepted line. It bounds the memory, whatever the input is. */
    public static final int LONGEST_BYTES = 32 * 1024 * 1024;

    private static final int BUFFER_BYTES = 64 * 1024;

    private final InputStream in;
    private final Runnable beforeRead;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int limit;
    private long count;

    public Lines(InputStream in) {
        this(in, () -> {});
    }

    /** @param beforeRead runs whenever {@link #next} may have to wait for the input */
    public Lines(InputStream in, Runnable beforeRead) {
        this.in = in;
        this.beforeRead = beforeRead;
    }

    /**
     * The next line without its {@code \n}, or null at the end. It blocks only until this line is complete.
     *
     * @throws CommandFailure if the line is longer than {@link #LONGEST_BYTES}
     */
    public byte @Nullable [] next() throws IOException {
        if (position == limit && !fill()) {
            return null;
        }
        count++;
        int end = newline();
        if (end < limit) {
            return take(end);
        }
        return readLongLine();
    }

    /** Number of lines that {@link #next} has returned. */
    public long count() {
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** Reads a line that does not end within the buffer. */
    private byte[] readLongLine() throws IOException {
        var line = new ByteArrayOutputStream();
        do {
            int end = newline();
            line.write(buffer, position, end - position);
            if (line.size() > LONGEST_BYTES) {
                throw CommandFailure.failed("Line " + count + " is longer than " + LONGEST_BYTES
                        + " bytes, the limit for one record: split it.");
            }
            position = end;
            if (end < limit) {
                position++;
                return line.toByteArray();
            }
        } while (fill());
        return line.toByteArray();
    }

    private byte[] take(int end) {
        byte[] line = new byte[end - position];
        System.arraycopy(buffer, position, line, 0, line.length);
        position = end + 1;
        return line;
    }

    private int newline() {
        int end = position;
        while (end < limit && buffer[end] != '\n') {
            end++;
        }
        return end;
    }

    private boolean fill() throws IOException {
        beforeRead.run();
        position = 0;
        limit = Math.max(0, in.read(buffer));
        return limit > 0;
    }
}
