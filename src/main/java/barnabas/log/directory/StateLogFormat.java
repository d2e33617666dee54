package barnabas.log.directory;

import barnabas.log.directory.ReplicaRecord.AckedFrom;
import barnabas.log.directory.ReplicaRecord.Vote;
import barnabas.log.file.Crc;
import barnabas.model.BrokerId;
import barnabas.model.Starts;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of {@code state.log}: frames, one for each flush. Integers are big-endian.
 *
 * <pre>
 *   frame  crc32c of all that follows (4) | entries (4) | number of the frame (8) | entry ...
 *   entry  flags (1) | topic id (16) | partition (4) | term (4) | voted for: broker (4), directory (16)
 *          | local start (8) | flushed (8) | high watermark (8) | boot id (16) | log start (8, only with flag 128)
 *   flags  1 removed | 2 voted | 4 clean | 8 damaged | 16 contradicted
 *          | 32 acknowledged from the disk | 64 acknowledged from the page cache | 128 explicit log start
 * </pre>
 *
 * Frames are numbered without gaps from the beginning of the file. This tells damage from a torn end: only behind
 * damage there is a later frame.
 */
final class StateLogFormat {
    private static final int FRAME_HEADER = 16;
    static final int ENTRY = 85;
    /** Limit on the entries of one frame. Further changes wait for the next flush. */
    static final int ENTRIES_MAX = 16_384;

    private static final int REMOVED = 1;
    private static final int VOTED = 2;
    private static final int CLEAN = 4;
    private static final int DAMAGED = 8;
    private static final int CONTRADICTED = 16;
    private static final int ACKED_FROM_DISK = 32;
    private static final int ACKED_FROM_PAGE_CACHE = 64;
    private static final int WITH_LOG_START = 128;

    private StateLogFormat() {}

    /**
     * A frame with the next {@code count} entries, at most {@link #ENTRIES_MAX}. An empty state means that the replica
     * was removed.
     */
    static ByteBuffer frame(
            long number, Iterator<Map.Entry<TopicIdPartition, Optional<ReplicaRecord>>> entries, int count) {
        ByteBuffer frame = ByteBuffer.allocate(FRAME_HEADER + count * (ENTRY + Long.BYTES));
        frame.putInt(0).putInt(count).putLong(number);
        for (int i = 0; i < count; i++) {
            Map.Entry<TopicIdPartition, Optional<ReplicaRecord>> entry = entries.next();
            putEntry(frame, entry.getKey(), entry.getValue().orElse(null));
        }
        frame.flip();
        return frame.putInt(0, Crc.of(frame, Integer.BYTES, frame.limit()));
    }

    private static void putEntry(ByteBuffer target, TopicIdPartition partition, @Nullable ReplicaRecord state) {
        ReplicaRecord fields = state == null ? ReplicaRecord.NEW : state;
        Vote vote = fields.vote();
        target.put((byte) ((state == null ? REMOVED : 0)
                | (vote == null ? 0 : VOTED)
                | (fields.clean() ? CLEAN : 0)
                | (fields.damaged() ? DAMAGED : 0)
                | (fields.contradicted() ? CONTRADICTED : 0)
                | flag(fields.ackedFrom())
                | (fields.starts().isExplicit() ? WITH_LOG_START : 0)));
        putId(target, partition.topicId());
        target.putInt(partition.partition()).putInt(fields.term());
        target.putInt(vote == null ? 0 : vote.broker().value());
        putId(target, vote == null ? Uuid.ZERO_UUID : vote.directoryId());
        target.putLong(fields.starts().localStart())
                .putLong(fields.flushedOffset())
                .putLong(fields.highWatermark());
        putId(target, fields.bootId());
        if (fields.starts().isExplicit()) {
            target.putLong(fields.starts().explicitLogStart());
        }
    }

    /** Returns the number of frames, and leaves the position of {@code content} behind the last one. */
    static long replayFrames(ByteBuffer content, Map<TopicIdPartition, ReplicaRecord> states) {
        long frames = 0;
        int position = 0;
        int count = entriesAt(content, position, 0, 0);
        while (count >= 0) {
            content.position(position + FRAME_HEADER);
            for (int i = 0; i < count; i++) {
                replayEntry(content, states);
            }
            position = content.position();
            frames++;
            count = entriesAt(content, position, frames, frames);
        }
        content.position(position);
        return frames;
    }

    /** Whether there is a later frame behind {@code end}, where the file should end. */
    static boolean hasFrameBehind(ByteBuffer content, int end, long frames) {
        long numberAtMost = frames + content.limit() / FRAME_HEADER;
        for (int position = end + 1; position < content.limit(); position++) {
            if (entriesAt(content, position, frames + 1, numberAtMost) >= 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * The number of entries in the frame at {@code position}. -1 if there is no whole frame there whose number is
     * within the bounds.
     */
    private static int entriesAt(ByteBuffer file, int position, long numberAtLeast, long numberAtMost) {
        int left = file.limit() - position;
        if (left < FRAME_HEADER) {
            return -1;
        }
        int count = file.getInt(position + 4);
        long number = file.getLong(position + 8);
        if (count < 0 || count > ENTRIES_MAX || number < numberAtLeast || number > numberAtMost) {
            return -1;
        }
        int length = FRAME_HEADER;
        for (int i = 0; i < count; i++) {
            boolean isLonger = length < left && (file.get(position + length) & WITH_LOG_START) != 0;
            length += isLonger ? ENTRY + Long.BYTES : ENTRY;
        }
        return length <= left && file.getInt(position) == Crc.of(file, position + Integer.BYTES, position + length)
                ? count
                : -1;
    }

    /** Reads an entry at the buffer's position into the map. */
    private static void replayEntry(ByteBuffer file, Map<TopicIdPartition, ReplicaRecord> states) {
        int flags = file.get();
        TopicIdPartition partition = new TopicIdPartition(getId(file), file.getInt());
        int term = file.getInt();
        int broker = file.getInt();
        Uuid directory = getId(file);
        long localStart = file.getLong();
        long flushed = file.getLong();
        long highWatermark = file.getLong();
        Uuid boot = getId(file);
        long logStart = (flags & WITH_LOG_START) != 0 ? file.getLong() : Starts.SAME;
        if ((flags & REMOVED) != 0) {
            states.remove(partition);
            return;
        }
        Vote vote = (flags & VOTED) != 0 ? new Vote(new BrokerId(broker), directory) : null;
        states.put(
                partition,
                new ReplicaRecord(
                        term,
                        vote,
                        new Starts(localStart, logStart),
                        flushed,
                        highWatermark,
                        (flags & CLEAN) != 0,
                        (flags & DAMAGED) != 0,
                        (flags & CONTRADICTED) != 0,
                        ackedFrom(flags),
                        boot));
    }

    private static int flag(AckedFrom from) {
        return switch (from) {
            case UNKNOWN -> 0;
            case DISK -> ACKED_FROM_DISK;
            case PAGE_CACHE -> ACKED_FROM_PAGE_CACHE;
        };
    }

    private static AckedFrom ackedFrom(int flags) {
        if ((flags & ACKED_FROM_PAGE_CACHE) != 0) {
            return AckedFrom.PAGE_CACHE;
        }
        return (flags & ACKED_FROM_DISK) != 0 ? AckedFrom.DISK : AckedFrom.UNKNOWN;
    }

    private static void putId(ByteBuffer target, Uuid id) {
        target.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    private static Uuid getId(ByteBuffer source) {
        return new Uuid(source.getLong(), source.getLong());
    }
}
