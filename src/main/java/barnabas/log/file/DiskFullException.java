package barnabas.log.file;

import java.io.File;
import java.io.IOException;

/** The disk has no space for an append. Nothing of it is in the log. Appends succeed again when there is space. */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1L;

    /** A file system with no more free space than this is full, because it reserves some for itself. */
    private static final long FREE_BYTES_MIN = 64 * 1024;

    public DiskFullException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * Whether a write failed because the disk is full.
     *
     * @param where a file or folder on that disk
     * @param wantedBytes size of the write
     */
    public static boolean isCauseOf(IOException failure, File where, long wantedBytes) {
        String reason = String.valueOf(failure.getMessage());
        if (reason.contains("No space left") || reason.contains("quota exceeded")) {
            return true;
        }
        // The message is in the machine's language, so ask the file system too. If it cannot tell its free space, it
        // reports no total size either.
        return where.getTotalSpace() > 0 && where.getUsableSpace() < wantedBytes + FREE_BYTES_MIN;
    }
}
