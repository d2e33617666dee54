package barnabas.replication;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The send queue of a connection. Frames leave in the order in which they were queued. Once the session has begun,
 * pings, echoes and credits overtake the rest. The queue is limited by a {@link LinkBudget}. Replicas' messages also
 * wait until the other side has processed enough of the earlier ones, which it reports as credits. Requests and
 * responses between brokers overtake replicas' messages, need no credit, and have a limit of their own. Thread-safe,
 * but only one thread, the taker, may take from it.
 */
final class Outbox {
    /** How much the socket gets at a time. A ping waits for no more than that. */
    static final int WRITE_MAX = 256 << 10;
    /** A write with less room than this counts as full. */
    private static final int FREE_BYTES_MIN = 2 << 10;

    /**
     * Messages without records may exceed the limit by {@code 1 / RESERVE_DIVISOR} of it, because elections depend on
     * them.
     */
    private static final int RESERVE_DIVISOR = 4;

    /** They get this much however little the other links have left of the budget. */
    private static final int RESERVE_MIN = 256 << 10;

    /** Limit for the requests and responses in the queue, in bytes. */
    static final int REQUEST_BYTES_MAX = 2 * RequestBudget.BYTES_MAX;
    /** Requests and responses get only the first part of each write, so that the replicas' messages always proceed. */
    private static final int REQUESTS_WRITE_MAX = WRITE_MAX / 2;

    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    /** The result of offering a message. */
    enum Offer {
        /** The message is queued, and the taker is at work. */
        QUEUED,
        /** The message is queued, and the taker has to be woken. */
        WAKE,
        /** There is no room for the message. */
        FULL,
        /** The connection is closed. */
        CLOSED
    }

    private record Outgoing(ByteBuffer frame, ByteBuffer records, boolean message, boolean beginsSession) {
        int bytes() {
            return frame.remaining() + records.remaining();
        }

        boolean isShortMessage() {
            return message && !records.hasRemaining();
        }

        int heldBytes() {
            return Frame.RaftMessage.heldBytes(records.remaining());
        }
    }

    /** Counts the bytes of the queue. */
    private final LinkBudget.Account queued;

    private final ArrayDeque<Outgoing> queue = new ArrayDeque<>();
    /** Requests and responses. */
    private final ArrayDeque<ByteBuffer> requests = new ArrayDeque<>();

    private long requestBytes;
    /**
     * The buffer for one write, which is used again after each. It is allocated for the first one, so a connection that
     * is refused costs no memory.
     */
    private ByteBuffer writeBuffer = NO_RECORDS;

    /** How many bytes of the queue are messages without records. */
    private long shortMessageBytes;
    /** How many bytes of the queue are in the current write. */
    private long takenBytes;
    /** Records that still have to be written. Their message has already been taken. */
    private ByteBuffer remainingRecords = NO_RECORDS;

    private long window;
    private long sentBytes;
    private long creditedBytes;

    /** Whether the list has been taken with which the session begins. */
    private boolean begun;

    private boolean pingDue;

    /** When the last ping was taken. */
    private long pingedMs = Long.MIN_VALUE / 2;

    private volatile long lastMessageMs = Long.MIN_VALUE / 2;

    private @Nullable Long echo;
    private @Nullable Long credit;
    /** Whether the taker is at work, or was woken. */
    private boolean awake = true;

    private boolean closed;

    Outbox(LinkBudget budget) {
        this.queued = budget.newAccount();
    }

    /**
     * Queues a frame that is not a replica's message. It is never refused, and needs no credit.
     *
     * @return whether the taker has to be woken
     */
    synchronized boolean offerControl(Frame frame) {
        if (closed) {
            return false;
        }
        boolean beginsSession = frame instanceof Frame.LeaderList list && list.last();
        add(new Outgoing(FrameCodec.encode(frame), NO_RECORDS, false, beginsSession));
        return markAwake();
    }

    /** Queues a replica's message. {@code frame} announces the records. */
    synchronized Offer offer(ByteBuffer frame, ByteBuffer records) {
        Outgoing message = new Outgoing(frame, records, true, false);
        if (closed) {
            return Offer.CLOSED;
        }
        if (!hasRoomFor(message)) {
            return Offer.FULL;
        }
        add(message);
        return markAwake() ? Offer.WAKE : Offer.QUEUED;
    }

    private boolean hasRoomFor(Outgoing message) {
        long limit = queued.limit();
        long after = queued.usedBytes() + message.bytes();
        if (after <= limit || queued.usedBytes() == 0) {
            return true;
        }
        long reserve = Math.max(RESERVE_MIN, limit / RESERVE_DIVISOR);
        return message.isShortMessage() && (after <= limit + reserve || shortMessageBytes < reserve);
    }

    /** Queues a request or a response. */
    synchronized Offer offerRequestOrResponse(ByteBuffer frame) {
        if (closed) {
            return Offer.CLOSED;
        }
        if (requestBytes + frame.remaining() > REQUEST_BYTES_MAX) {
            return Offer.FULL;
        }
        requests.addLast(frame);
        requestBytes += frame.remaining();
        return markAwake() ? Offer.WAKE : Offer.QUEUED;
    }

    /**
     * Queues a ping. It gets its time when it is handed to the socket.
     *
     * @return whether the taker has to be woken
     */
    synchronized boolean ping() {
        pingDue = true;
        return markAwake();
    }

    /** The same, unless a ping was taken after this time. */
    synchronized boolean pingUnlessSentAfter(long sinceMs) {
        return pingedMs <= sinceMs && ping();
    }

    /**
     * Queues the echo of a ping. It replaces an older echo that has not been sent yet, because a newer one proves more.
     */
    synchronized boolean echo(long sentMs) {
        echo = sentMs;
        return markAwake();
    }

    /** Queues a credit: how many bytes this side has processed, in total. */
    synchronized boolean credit(long doneBytes) {
        credit = credit == null ? doneBytes : Long.valueOf(Math.max(credit, doneBytes));
        return markAwake();
    }

    /** Sets how many bytes the other side accepts before it credits some of them. */
    synchronized void setWindow(long bytes) {
        window = bytes;
    }

    /** The other side has processed this many bytes, in total. */
    synchronized boolean onCredit(long doneBytes) {
        creditedBytes = Math.max(creditedBytes, Math.min(doneBytes, sentBytes));
        return markAwake();
    }

    /**
     * Takes what may be written now. If that is nothing, the next offer has to wake the taker. The buffer belongs to
     * the taker until it calls {@link #onWritten}.
     */
    synchronized ByteBuffer take(long nowMs) {
        if (writeBuffer.capacity() == 0) {
            if (queue.isEmpty()) {
                awake = false;
                return writeBuffer;
            }
            // Outside the heap, because the socket would copy a buffer on the heap. The largest frame fits.
            writeBuffer = ByteBuffer.allocateDirect(FrameCodec.HEAD_BYTES + Math.max(WRITE_MAX, FrameReader.BODY_MAX));
        }
        writeBuffer.clear();
        if (begun) {
            takeUrgent(nowMs);
            takeRequests();
        }
        while (freeBytes() >= FREE_BYTES_MIN && (takeRecords() || takeNext(nowMs))) {
            // Repeat until there is no room, or nothing else that may be sent.
        }
        awake = writeBuffer.position() > 0;
        return writeBuffer.flip();
    }

    /** The bytes that were taken are written. */
    synchronized void onWritten() {
        queued.add(-takenBytes);
        takenBytes = 0;
    }

    /** When the last message of a replica was taken. */
    long lastMessageMs() {
        return lastMessageMs;
    }

    /** Whether everything is written. */
    synchronized boolean isIdle() {
        return queued.usedBytes() == 0 && requestBytes == 0;
    }

    synchronized void close() {
        closed = true;
        queue.clear();
        requests.clear();
        requestBytes = 0;
        remainingRecords = NO_RECORDS;
        queued.add(-queued.usedBytes());
        shortMessageBytes = 0;
        takenBytes = 0;
    }

    synchronized long queuedBytes() {
        return queued.usedBytes();
    }

    private void add(Outgoing outgoing) {
        queue.addLast(outgoing);
        queued.add(outgoing.bytes());
        shortMessageBytes += outgoing.isShortMessage() ? outgoing.bytes() : 0;
    }

    private boolean markAwake() {
        boolean asleep = !awake && !closed;
        awake |= asleep;
        return asleep;
    }

    private int freeBytes() {
        return WRITE_MAX - writeBuffer.position();
    }

    private void takeUrgent(long nowMs) {
        if (credit != null) {
            writeBuffer.put(FrameCodec.encode(new Frame.Credit(credit)));
            credit = null;
        }
        if (echo != null) {
            writeBuffer.put(FrameCodec.encode(new Frame.Echo(echo)));
            echo = null;
        }
        if (pingDue) {
            writeBuffer.put(FrameCodec.encode(new Frame.Ping(nowMs)));
            pingDue = false;
            pingedMs = nowMs;
        }
    }

    private void takeRequests() {
        while (!requests.isEmpty() && writeBuffer.position() < REQUESTS_WRITE_MAX) {
            ByteBuffer frame = requests.removeFirst();
            requestBytes -= frame.remaining();
            writeBuffer.put(frame);
        }
    }

    private boolean takeRecords() {
        if (!remainingRecords.hasRemaining()) {
            return false;
        }
        int count = Math.min(remainingRecords.remaining(), freeBytes() - FrameCodec.HEAD_BYTES);
        FrameCodec.putHead(writeBuffer, writeBuffer.position(), count, FrameCodec.RECORDS);
        writeBuffer.position(writeBuffer.position() + FrameCodec.HEAD_BYTES);
        writeBuffer.put(remainingRecords.slice(remainingRecords.position(), count));
        remainingRecords.position(remainingRecords.position() + count);
        takenBytes += count;
        return true;
    }

    private boolean takeNext(long nowMs) {
        Outgoing next = queue.peekFirst();
        if (next == null || !hasCreditFor(next) || !fits(next.frame())) {
            return false;
        }
        queue.removeFirst();
        if (next.message()) {
            sentBytes += next.heldBytes();
            lastMessageMs = nowMs;
        }
        shortMessageBytes -= next.isShortMessage() ? next.bytes() : 0;
        begun |= next.beginsSession();
        takenBytes += next.frame().remaining();
        remainingRecords = next.records().slice();
        writeBuffer.put(next.frame().duplicate());
        return true;
    }

    private boolean fits(ByteBuffer frame) {
        return writeBuffer.position() == 0 || frame.remaining() <= freeBytes();
    }

    private boolean hasCreditFor(Outgoing next) {
        long held = sentBytes - creditedBytes;
        // The other side credits small amounts only with its next ping. A long message must not wait for that.
        return !next.message() || held <= window / ReceiveWindow.CREDIT_DIVISOR || held + next.heldBytes() <= window;
    }
}
