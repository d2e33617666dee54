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
    private static final int RECORDS_BYTES_MIN = 64 << 10;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final int recordsMax;
    private int bodyMax = FIRST_BODY_MAX;
    private ByteBuffer input = NOTHING;
    private final ByteBuffer header = ByteBuffer.allocate(FrameCodec.HEAD_BYTES);
    private int bodyBytes;
    private byte type;
    private ByteBuffer partialBody = NOTHING;
    /** A message whose records have not all arrived yet. */
    private Frame.@Nullable RaftMessage unfinished;

    private ByteBuffer recordsBuffer = NOTHING;
    private int recordsBytes;
    /** How many bytes have arrived on this connection. */
    private long receivedBytes;

    FrameReader(int recordsMax) {
        this.recordsMax = recordsMax;
    }

    /** Takes over {@code received}. Call this only after {@link #next} has returned null. */
    void add(ByteBuffer received) {
        input = received;
        receivedBytes += received.remaining();
    }

    /**
     * The next frame, or null if more bytes are needed. A message is returned when its records have arrived, see
     * {@link #takeRecords}.
     */
    @Nullable Frame next() throws BadFrameException {
        while (readHeader()) {
            Frame frame = type == FrameCodec.RECORDS ? readRecords() : readBody();
            if (frame != null) {
                bodyMax = BODY_MAX;
                return frame;
            }
            if (header.hasRemaining() && input.hasRemaining()) {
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
    ByteBuffer takeRecords() {
        ByteBuffer taken = recordsBuffer;
        recordsBuffer = NOTHING;
        return taken;
    }

    /** Whether the bytes so far end within a frame, or before the end of a message's records. */
    boolean isMidFrame() {
        return header.position() > 0 || unfinished != null;
    }

    private boolean readHeader() throws BadFrameException {
        if (!header.hasRemaining()) {
            return true;
        }
        move(header, Math.min(header.remaining(), input.remaining()));
        if (header.hasRemaining()) {
            return false;
        }
        bodyBytes = header.getInt(0);
        type = header.get(Integer.BYTES);
        if (bodyBytes < 0 || bodyBytes > bodyMax) {
            throw new BadFrameException(
                    "frame type=" + type + " bytes=" + (bodyBytes & 0xffffffffL) + " limit=" + bodyMax);
        }
        if (type == FrameCodec.RECORDS && (unfinished == null || bodyBytes > recordsBytes - recordsBuffer.position())) {
            throw new BadFrameException("records bytes=" + bodyBytes + " were not announced by a message");
        }
        return true;
    }

    private @Nullable Frame readRecords() {
        int count = Math.min(bodyBytes, input.remaining());
        growRecords(count);
        move(recordsBuffer, count);
        bodyBytes -= count;
        if (bodyBytes > 0) {
            return null;
        }
        header.clear();
        if (recordsBuffer.position() < recordsBytes) {
            return null;
        }
        recordsBuffer.flip();
        Frame whole = unfinished;
        unfinished = null;
        return whole;
    }

    private @Nullable Frame readBody() throws BadFrameException {
        ByteBuffer body = collectBody();
        if (body == null) {
            return null;
        }
        header.clear();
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
        recordsBuffer = ByteBuffer.allocate((int) Math.min(recordsBytes, Math.max(RECORDS_BYTES_MIN, receivedBytes)));
        return null;
    }

    private void growRecords(int count) {
        if (recordsBuffer.remaining() < count) {
            int capacity = (int) Math.min(recordsBytes, 2L * (recordsBuffer.position() + count));
            recordsBuffer = ByteBuffer.wrap(Arrays.copyOf(recordsBuffer.array(), capacity))
                    .position(recordsBuffer.position());
        }
    }

    private @Nullable ByteBuffer collectBody() {
        if (partialBody.position() == 0 && input.remaining() >= bodyBytes) {
            ByteBuffer body = input.slice(input.position(), bodyBytes);
            input.position(input.position() + bodyBytes);
            return body;
        }
        int count = Math.min(bodyBytes - partialBody.position(), input.remaining());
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
        to.put(input.slice(input.position(), count));
        input.position(input.position() + count);
    }
}
