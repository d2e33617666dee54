package barnabas.log;

import barnabas.log.AbortedIndex.Written;
import barnabas.log.file.Crc;
import barnabas.log.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The file {@code txnindex-checkpoint}, which says what the {@code .txnindex} files of a log contain. Without it, a
 * missing or damaged row would go unnoticed, and the records of an aborted transaction would look committed (rule X30).
 * It exists once a transaction was aborted.
 *
 * <pre>
 * 0 "BTX1" 4 | 4 segments n 4 | n x { base offset 8 | rows 4 | CRC-32C of the rows 4 | last offset 8 } | CRC-32C 4
 * </pre>
 */
final class AbortedIndexFile {
    static final String NAME = "txnindex-checkpoint";

    private static final int MAGIC = 0x42545831;
    private static final int FIXED = 8;
    private static final int SEGMENT = 24;
    private static final int CRC = 4;

    private AbortedIndexFile() {}

    /** Returns the rows of each segment by its base offset. Empty if there is no such file, or if it is damaged. */
    static Map<Long, Written> read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        Map<Long, Written> segments = new TreeMap<>();
        if (!DurableFiles.exists(file)) {
            return segments;
        }
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
        int end = content.limit() - CRC;
        if (end < FIXED || content.getInt() != MAGIC || content.getInt(end) != Crc.of(content, 0, end)) {
            return segments;
        }
        for (int left = content.getInt(); left > 0; left--) {
            segments.put(content.getLong(), new Written(content.getInt(), content.getInt(), content.getLong()));
        }
        return segments;
    }

    /** Returns when the file is on disk, and the names of all files in the folder. */
    static void write(Path directory, Map<Long, Written> segments) throws IOException {
        int end = FIXED + SEGMENT * segments.size();
        ByteBuffer content = ByteBuffer.allocate(end + CRC);
        content.putInt(MAGIC).putInt(segments.size());
        segments.forEach((base, written) -> content.putLong(base)
                .putInt(written.rows())
                .putInt(written.crc())
                .putLong(written.lastOffset()));
        content.putInt(Crc.of(content, 0, end)).flip();
        DurableFiles.replace(directory.resolve(NAME), content);
    }
}
