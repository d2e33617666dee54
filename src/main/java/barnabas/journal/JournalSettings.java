package barnabas.journal;

import barnabas.log.LogOptions;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The settings of a section like {@code barnabas.journal}. {@code reference.conf} has all keys.
 *
 * @param dir the folder of all logs
 * @param flushAcked whether events are flushed before the journal confirms them
 * @param segmentBytes the size of a segment
 * @param openLogsMax limit for the open logs
 */
record JournalSettings(Path dir, boolean flushAcked, int segmentBytes, int openLogsMax) {
    private static final long SEGMENT_BYTES_MIN = 1024;

    /** Throws a {@link ConfigException} that names the wrong key. */
    static JournalSettings of(Config section, String path) {
        String flush = section.getString("flush").toLowerCase(Locale.ROOT);
        if (!flush.equals("acked") && !flush.equals("os")) {
            throw new ConfigException.BadValue(section.origin(), path + ".flush", "must be acked or os, not " + flush);
        }
        long segmentBytes = section.getBytes("segment-bytes");
        if (segmentBytes < SEGMENT_BYTES_MIN || segmentBytes > Integer.MAX_VALUE) {
            throw new ConfigException.BadValue(
                    section.origin(), path + ".segment-bytes", "must be from 1 KiB to 2 GiB, not " + segmentBytes);
        }
        int openLogsMax = section.getInt("open-logs-max");
        if (openLogsMax < 1) {
            throw new ConfigException.BadValue(
                    section.origin(), path + ".open-logs-max", "must be at least 1, not " + openLogsMax);
        }
        return new JournalSettings(dir(section, path), flush.equals("acked"), (int) segmentBytes, openLogsMax);
    }

    LogOptions logOptions() {
        return LogOptions.DEFAULT.withSegmentBytes(segmentBytes);
    }

    /** Both plugins call this when they start, so it also refuses a system on which they cannot keep files safe. */
    static Path dir(Config section, String path) {
        if (System.getProperty("os.name", "").startsWith("Windows")) {
            throw new IllegalStateException(
                    path + " cannot flush folders on Windows: use WSL, the Windows Subsystem for Linux");
        }
        String dir = section.getString("dir");
        if (dir.isBlank()) {
            throw new ConfigException.BadValue(section.origin(), path + ".dir", "is not set: enter a directory");
        }
        return Path.of(dir);
    }
}
