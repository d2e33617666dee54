package barnabas.log;

import barnabas.log.directory.ReplicaRecord.Vote;
import barnabas.log.file.Crc;
import barnabas.log.file.DurableFiles;
import barnabas.model.BrokerId;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * The file {@code log-start}. It says where a log begins, if that is not at the beginning of its first segment. It also
 * has the epoch of the last batch before the start: without it, a log that retention has emptied would look older than
 * all others (rule L1). And it has the voters at the start, if the log no longer contains them (rule L3).
 *
 * <pre>
 * 0 "BLS2" 4 | 4 epoch 4 | 8 startOffset 8 | 16 voters 4 | { broker 4 | directory 16 } ... | CRC-32C of the above 4
 * </pre>
 *
 * <p>With an explicit log start, the file begins with "BLS3", and has those 8 bytes before the CRC (rule U5).
 */
final class StartFile {
    static final String NAME = "log-start";

    private static final int MAGIC = 0x424c5332;
    private static final int MAGIC_WITH_LOG_START = 0x424c5333;
    private static final int FIXED = 20;
    private static final int VOTER = 20;
    private static final int CRC = 4;
    private static final int VOTERS_MAX = 1000;

    private StartFile() {}

    static LogOrigin read(Path directory) throws IOException {
        return read(directory, NAME);
    }

    static LogOrigin read(Path directory, String name) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(directory.resolve(name)));
        if (!isWhole(content)) {
            // The file is replaced with a rename, so a crash cannot tear it.
            throw new DamagedLogException("file=" + directory.resolve(name) + " does not match its CRC");
        }
        Position position = new Position(content.getInt(4), content.getLong(8));
        List<Vote> voters = new ArrayList<>();
        content.position(FIXED);
        for (int left = content.getInt(16); left > 0; left--) {
            BrokerId broker = new BrokerId(content.getInt());
            voters.add(new Vote(broker, new Uuid(content.getLong(), content.getLong())));
        }
        return new LogOrigin(position, voters, content.getInt(0) == MAGIC ? Starts.SAME : content.getLong());
    }

    private static boolean isWhole(ByteBuffer content) {
        if (content.limit() < FIXED + CRC
                || (content.getInt(0) != MAGIC && content.getInt(0) != MAGIC_WITH_LOG_START)) {
            return false;
        }
        int voters = content.getInt(16);
        int length = FIXED + VOTER * voters + (content.getInt(0) == MAGIC ? 0 : Long.BYTES);
        return voters >= 0
                && voters <= VOTERS_MAX
                && content.limit() == length + CRC
                && content.getInt(length) == Crc.of(content, 0, length);
    }

    /** Returns when the file is on disk. */
    static void write(Path directory, LogOrigin start) throws IOException {
        write(directory, NAME, start);
    }

    static void write(Path directory, String name, LogOrigin start) throws IOException {
        boolean hasLogStart = start.explicitLogStart() != Starts.SAME;
        int length = FIXED + VOTER * start.voters().size() + (hasLogStart ? Long.BYTES : 0);
        ByteBuffer content = ByteBuffer.allocate(length + CRC);
        content.putInt(hasLogStart ? MAGIC_WITH_LOG_START : MAGIC)
                .putInt(start.position().epoch())
                .putLong(start.position().endOffset());
        content.putInt(start.voters().size());
        for (Vote voter : start.voters()) {
            content.putInt(voter.broker().value());
            content.putLong(voter.directoryId().getMostSignificantBits());
            content.putLong(voter.directoryId().getLeastSignificantBits());
        }
        if (hasLogStart) {
            content.putLong(start.explicitLogStart());
        }
        content.putInt(Crc.of(content, 0, length)).flip();
        DurableFiles.replace(directory.resolve(name), content);
    }
}
