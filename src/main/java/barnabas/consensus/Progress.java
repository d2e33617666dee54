package barnabas.consensus;

import barnabas.model.Starts;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * What a leader knows of one follower, like etcd's {@code Progress}.
 *
 * <ul>
 *   <li>Probing: the leader sends one empty append at a time, until the follower reports where the logs match.
 *   <li>Streaming: several appends are under way (rule A7).
 *   <li>Resetting: the follower discards its log and begins at the leader's log start.
 * </ul>
 */
final class Progress {
    enum Mode {
        PROBING,
        STREAMING,
        RESETTING
    }

    private record Inflight(long endOffset, int bytes) {}

    static final long UNKNOWN = -1;
    static final long NO_SESSION = Long.MIN_VALUE;

    private final ReplicaId replica;
    private final Deque<Inflight> inflight = new ArrayDeque<>();
    private Mode mode = Mode.PROBING;
    private long next;
    private long match = UNKNOWN;
    private long inflightBytes;
    private boolean readingBatches;
    private boolean awaitsReply;
    private int unansweredRepetitions;
    private boolean sound;
    private long sentMs;
    private long readBeganMs;
    private long session = NO_SESSION;
    private long followsSession = NO_SESSION;
    private long sentCommit = UNKNOWN;
    private Starts recordedStarts = Starts.ZERO;
    private Starts sentStarts = Starts.ZERO;
    private long highWatermark;
    private long resetBelow;

    /** The follower may hold batches of this leader's log up to here: it has matched them, or they were sent to it. */
    private long heldTo;

    Progress(ReplicaId replica, long next) {
        this.replica = replica;
        this.next = next;
    }

    /**
     * Takes note of the current session. If it is a new one, the appends under way are lost. The follower may also have
     * lost what it acknowledged (rule M5), so the leader asks again.
     *
     * @return whether the session is a new one
     */
    boolean updateSession(long newest) {
        boolean isNew = newest != session;
        if (isNew) {
            session = newest;
            match = UNKNOWN;
            highWatermark = 0;
            unansweredRepetitions = 0;
            probeAt(next);
        }
        return isNew;
    }

    void probeAt(long offset) {
        mode = Mode.PROBING;
        next = offset;
        forgetPendingBatches();
        awaitsReply = false;
        sentCommit = UNKNOWN;
    }

    private void forgetPendingBatches() {
        inflight.clear();
        inflightBytes = 0;
        readingBatches = false;
    }

    /** No answer has come. The leader asks again, beginning with what the follower is known to have. */
    void onReplyTimeout() {
        unansweredRepetitions++;
        probeAt(match == UNKNOWN ? next : match);
    }

    void sentEmptyAppend(long nowMs, long commit, Starts starts) {
        awaitsReply = true;
        sentMs = nowMs;
        sentCommit = commit;
        sentStarts = starts;
    }

    void sentReset(long nowMs) {
        forgetPendingBatches();
        match = UNKNOWN; // the follower will discard what it has acknowledged
        mode = Mode.RESETTING;
        awaitsReply = true;
        sentMs = nowMs;
    }

    /** The follower has answered a reset, and has kept its log. The leader waits before it tries again. */
    void onResetRefused() {
        mode = Mode.RESETTING;
        awaitsReply = true;
    }

    /**
     * The follower held nothing when the tombstones below this offset were removed. So nothing that it gets needs them
     * (rule M7).
     */
    void skipTombstonesBelow(long tombstonesBelow) {
        resetBelow = Math.max(resetBelow, tombstonesBelow);
    }

    /** Whether the follower may hold records, flushed or not, that are not below the leader's local start. */
    boolean hasRecords(long leaderStart) {
        return heldTo > Math.max(leaderStart, recordedStarts.localStart());
    }

    /** What the follower has acknowledged does not count any more, because it may discard that at any time. */
    void forgetMatch() {
        match = UNKNOWN;
    }

    /** An append matched at the requested position. The follower has flushed everything below {@code acked}. */
    void onMatch(Message.AppendReply reply, long ofSession) {
        recordReply(reply, ofSession);
        match = Math.max(match, reply.acked());
        heldTo = Math.max(heldTo, Math.max(match, reply.requestedOffset()));
        if (mode != Mode.STREAMING && reply.requestedOffset() == next) {
            mode = Mode.STREAMING;
        }
        while (!inflight.isEmpty() && inflight.getFirst().endOffset() <= match) {
            inflightBytes -= inflight.removeFirst().bytes();
        }
        if (match > next) {
            // A late acknowledgement has overtaken the read under way, whose result will be ignored.
            readingBatches = false;
            next = match;
        }
        // A follower can match a probe before it has flushed that far, and its later acknowledgement can be lost.
        boolean owesAcknowledgement = mode == Mode.STREAMING && match < next;
        awaitsReply = !inflight.isEmpty() || owesAcknowledgement;
    }

    /**
     * The replica follows this leader, but its log differs from the leader's before the position that was asked for.
     */
    void onMismatch(Message.AppendReply reply, long tryAt, long ofSession) {
        recordReply(reply, ofSession);
        if (!reply.sound()) {
            match = UNKNOWN; // L8, M5: it may have lost what it acknowledged, even in this session
        }
        if (mode == Mode.RESETTING) {
            heldTo = tryAt; // no batches have been sent since the reset
        }
        probeAt(Math.max(tryAt, match));
    }

    private void recordReply(Message.AppendReply reply, long ofSession) {
        followsSession = ofSession;
        unansweredRepetitions = 0;
        sound = reply.sound();
        recordedStarts = recordedStarts.max(reply.starts());
        highWatermark = Math.max(highWatermark, reply.highWatermark());
    }

    void beganReadingBatches(long nowMs, long commit, Starts starts) {
        readingBatches = true;
        readBeganMs = nowMs;
        sentMs = nowMs;
        sentCommit = commit;
        sentStarts = starts;
    }

    boolean sentBatches(long fromOffset, long nextOffset, int bytes) {
        if (!readingBatches || fromOffset != next || mode != Mode.STREAMING) {
            return false;
        }
        readingBatches = false;
        if (nextOffset > next) {
            inflight.addLast(new Inflight(nextOffset, bytes));
            inflightBytes += bytes;
            next = nextOffset;
            heldTo = Math.max(heldTo, nextOffset);
            awaitsReply = true;
        }
        return true;
    }

    boolean canSendBatches(long readable, int windowBytes) {
        return mode == Mode.STREAMING && !readingBatches && next < readable && inflightBytes < windowBytes;
    }

    /** Whether the leader waits for an answer, or for batches that are being read for this follower. */
    boolean hasPendingAppend() {
        return awaitsReply || readingBatches;
    }

    /** The link session in which the replica last answered as a follower of this leader. */
    long followsSession() {
        return followsSession;
    }

    boolean hasRepliedInSession(long newestSession) {
        return followsSession == newestSession;
    }

    /** Whether the leader has sent this high watermark and these starts. They may not have arrived. */
    boolean wasSentCommit(long commit, Starts starts) {
        return sentCommit >= commit && sentStarts.covers(starts);
    }

    /** Whether the follower has confirmed that it has this high watermark and these starts. */
    boolean hasConfirmedCommit(long commit, Starts starts) {
        return highWatermark >= commit && recordedStarts.covers(starts);
    }

    ReplicaId replica() {
        return replica;
    }

    /** Whether the follower is sound: its disk holds what it has acknowledged (rules L8, M5). */
    boolean sound() {
        return sound;
    }

    Mode mode() {
        return mode;
    }

    long next() {
        return next;
    }

    long match() {
        return match;
    }

    /** The highest that the follower has reported in this session. */
    long highWatermark() {
        return highWatermark;
    }

    long sentMs() {
        return sentMs;
    }

    /**
     * When the leader stops waiting for the follower, and asks again (rule A7). A link hardly ever loses what it has
     * accepted for a follower that is streaming, so such a follower is probably only busy.
     */
    long resendAtMs(Settings settings) {
        if (readingBatches) {
            // Empty appends do not prolong this wait. On a busy partition, a lost read would never be repeated.
            return readBeganMs + settings.resendMs();
        }
        return sentMs
                + (mode == Mode.STREAMING ? settings.resendMaxMs() : settings.resendAfterMs(unansweredRepetitions));
    }

    /** The follower's log was empty when the tombstones below this offset had been removed (rule M7). */
    long resetBelow() {
        return resetBelow;
    }

    Starts recordedStarts() {
        return recordedStarts;
    }
}
