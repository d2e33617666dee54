package barnabas.replication;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits received bytes into frames. A frame that lies within one received chunk is decoded in place. Others are
 * collected in an array that is at most twice as long as what has arrived.
 *
 * <p>Records are copied once, from the chunks into the buffer that their receiver keeps. If a message announces more
 * records than this connection has sent bytes so far, the buffer grows with what arrives. So an unknown sender cannot
 * take memory by an announcement alone.
 */
final class FrameReader {
    /** The longest body of a frame. A ping never waits for more than that. */
    static final int BODY_MAX = 256 << 10;
    /** The longest body of the first frame, because a hello is short. */
    private static final int FIRST_BODY_MAX = 1 << 10;
    /** The smallest buffer for records that have not begun to arrive, unless they are shorter. */
    private static final int FIRST_RECORDS = 64 << 10;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final int recordsMax;
    private int bodyMax = FIRST_BODY_MAX;
    private ByteBuffer chunk = NOTHING;
    private final ByteBuffer head = ByteBuffer.allocate(FrameCodec.HEAD_BYTES);
    private int bodyBytes;
    private byte type;
    private ByteBuffer partialBody = NOTHING;
    /** A message whose records have not all arrived yet. */
    private Frame.@Nullable RaftMessage unfinished;

    private ByteBuffer records = NOTHING;
    private int recordsBytes;
    /** How many bytes have arrived on this connection. */
    private long receivedBytes;

    FrameReader(int recordsMax) {
        this.recordsMax = recordsMax;
    }

    /** Takes over {@code received}. Call this only after {@link #next} has returned null. */
    void add(ByteBuffer received) {
        chunk = received;
        receivedBytes += received.remaining();
    }

    /**
     * The next frame, or null if more bytes are needed. A message is returned when its records have arrived, see
     * {@link #records}.
     */
    @Nullable Frame next() throws BadFrameException {
        while (readHead()) {
            Frame frame = type == FrameCodec.RECORDS ? readRecords() : readBody();
            if (frame != null) {
                bodyMax = BODY_MAX;
                return frame;
            }
            if (head.hasRemaining() && chunk.hasRemaining()) {
                continue; // this frame was only a part of a message
            }
            return null;
        }
        return null;
    }

    /**
     * The records of the message that {@link #next} has just returned. They belong to the caller. Empty for all other
     * frames.
     */
    ByteBuffer records() {
        ByteBuffer taken = records;
        records = NOTHING;
        return taken;
    }

    /** Whether the bytes so far end within a frame, or before the end of a message's records. */
    boolean isMidFrame() {
        return head.position() > 0 || unfinished != null;
    }

    private boolean readHead() throws BadFrameException {
        if (!head.hasRemaining()) {
            return true;
        }
        move(head, Math.min(head.remaining(), chunk.remaining()));
        if (head.hasRemaining()) {
            return false;
        }
        bodyBytes = head.getInt(0);
        type = head.get(Integer.BYTES);
        if (bodyBytes < 0 || bodyBytes > bodyMax) {
            throw new BadFrameException(
                    "frame type=" + type + " bytes=" + (bodyBytes & 0xffffffffL) + " limit=" + bodyMax);
        }
        if (type == FrameCodec.RECORDS && (unfinished == null || bodyBytes > recordsBytes - records.position())) {
            throw new BadFrameException("records bytes=" + bodyBytes + " were not announced by a message");
        }
        return true;
    }

    private @Nullable Frame readRecords() {
        int count = Math.min(bodyBytes, chunk.remaining());
        growRecords(count);
        move(records, count);
        bodyBytes -= count;
        if (bodyBytes > 0) {
            return null;
        }
        head.clear();
        if (records.position() < recordsBytes) {
            return null;
        }
        records.flip();
        Frame whole = unfinished;
        unfinished = null;
        return whole;
    }

    private @Nullable Frame readBody() throws BadFrameException {
        ByteBuffer body = body();
        if (body == null) {
            return null;
        }
        head.clear();
        Frame frame = FrameCodec.decode(type, body);
        if (!(frame instanceof Frame.RaftMessage raft)) {
            return frame;
        }
        if (unfinished != null) {
            throw new BadFrameException("a message arrived before all records of the previous one");
        }
        if (raft.recordsBytes() == 0) {
            return frame;
        }
        if (raft.recordsBytes() < 0 || raft.recordsBytes() > recordsMax) {
            throw new BadFrameException("records bytes=" + raft.recordsBytes() + " limit=" + recordsMax);
        }
        unfinished = raft;
        recordsBytes = raft.recordsBytes();
        records = ByteBuffer.allocate((int) Math.min(recordsBytes, Math.max(FIRST_RECORDS, receivedBytes)));
        return null;
    }

    private void growRecords(int count) {
        if (records.remaining() < count) {
            int capacity = (int) Math.min(recordsBytes, 2L * (records.position() + count));
            records = ByteBuffer.wrap(Arrays.copyOf(records.array(), capacity)).position(records.position());
        }
    }

    private @Nullable ByteBuffer body() {
        if (partialBody.position() == 0 && chunk.remaining() >= bodyBytes) {
            ByteBuffer body = chunk.slice(chunk.position(), bodyBytes);
            chunk.position(chunk.position() + bodyBytes);
            return body;
        }
        int count = Math.min(bodyBytes - partialBody.position(), chunk.remaining());
        if (partialBody.remaining() < count) {
            int capacity = (int) Math.min(bodyBytes, 2L * (partialBody.position() + count));
            partialBody = ByteBuffer.wrap(Arrays.copyOf(partialBody.array(), capacity))
                    .position(partialBody.position());
        }
        move(partialBody, count);
        if (partialBody.position() < bodyBytes) {
            return null;
        }
        ByteBuffer body = partialBody.flip();
        partialBody = NOTHING;
        return body;
    }

    private void move(ByteBuffer to, int count) {
        to.put(chunk.slice(chunk.position(), count));
        chunk.position(chunk.position() + count);
    }
}
