package barnabas.log;

import barnabas.log.file.Crc;
import barnabas.log.file.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code cleaner-checkpoint}, which holds a {@link CleanerCheckpoint}. It exists once the log has been
 * compacted, or copied from a compacted one.
 *
 * <pre>
 * 0 "BLC1" 4 | 4 firstDirtyOffset 8 | 12 gapsBelow 8 | 20 tombstonesBelow 8 | 28 CRC-32C of the above 4
 * </pre>
 */
final class CleanerCheckpointFile {
    static final String NAME = "cleaner-checkpoint";

    private static final int MAGIC = 0x424c4331;
    private static final int CRC_AT = 28;
    private static final int SIZE = CRC_AT + 4;

    private CleanerCheckpointFile() {}

    /** Returns {@link CleanerCheckpoint#NONE} if there is no file. */
    static CleanerCheckpoint read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (!DurableFiles.exists(file)) {
            return CleanerCheckpoint.NONE;
        }
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
        if (content.limit() != SIZE
                || content.getInt(0) != MAGIC
                || content.getInt(CRC_AT) != Crc.of(content, 0, CRC_AT)) {
            // The file is replaced with a rename, so a crash cannot tear it.
            throw new DamagedLogException("file=" + file + " does not match its CRC");
        }
        return new CleanerCheckpoint(content.getLong(4), content.getLong(12), content.getLong(20));
    }

    /** Returns when the file is on disk. */
    static void write(Path directory, CleanerCheckpoint checkpoint) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(SIZE);
        content.putInt(MAGIC)
                .putLong(checkpoint.firstDirtyOffset())
                .putLong(checkpoint.gapsBelow())
                .putLong(checkpoint.tombstonesBelow());
        content.putInt(Crc.of(content, 0, CRC_AT)).flip();
        DurableFiles.replace(directory.resolve(NAME), content);
    }
}
