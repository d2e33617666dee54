package barnabas.consensus;

import barnabas.model.Position;
import java.util.Collection;
import java.util.List;

/**
 * Sends a leader's log to its followers: probes, appends with batches, high watermarks and resets (rules A1, A6, A7,
 * M6, M7).
 */
final class Replication {
    private final ReplicaState state;

    /** The end of the leader's log at its election. */
    private final long electedEnd;

    Replication(ReplicaState state, long electedEnd) {
        this.state = state;
        this.electedEnd = electedEnd;
    }

    void onAppendReply(Progress follower, Message.AppendReply reply) {
        long session = state.links().session(follower.replica().broker());
        boolean wasResetting = follower.mode() == Progress.Mode.RESETTING;
        if (!reply.matched() && follower.match() < state.tombstonesRemovedBelow()) {
            follower.forgetMatch(); // M7: a reset may have arrived after this acknowledgement
        }
        if (reply.matched()) {
            follower.onMatch(reply, session);
        } else if (follower.mode() == Progress.Mode.RESETTING
                || follower.mode() == Progress.Mode.STREAMING
                || reply.requestedOffset() == follower.next()
                || reply.requestedOffset() == reply.hint().endOffset()) {
            follower.onMismatch(reply, Math.max(estimateMatch(reply.hint()), lowestProbe(reply)), session);
        }
        if (needsBatchesBelowStart(follower, reply)) {
            sendReset(follower);
        } else if (!reply.matched() && hasRecords(reply) && missesTombstones(follower)) {
            if (wasResetting) {
                follower.onResetRefused();
            } else {
                sendReset(follower);
            }
        }
    }

    /**
     * A1: a follower cannot compare anything below its local start. If the logs differ there already, as after a
     * majority has lost committed records, only a probe at this start shows it the contradiction.
     */
    private long lowestProbe(Message.AppendReply reply) {
        return Math.min(reply.starts().localStart(), state.log.written());
    }

    /** The offset up to which both logs may agree, according to the follower's own estimate (KIP-595). */
    private long estimateMatch(Position hint) {
        ReplicaLog log = state.log;
        if (hint.endOffset() <= log.written()
                && log.epochs().positionAt(hint.endOffset()).equals(hint)) {
            return hint.endOffset();
        }
        Position known = log.epochs().endOfEpoch(hint.epoch(), log.written());
        return Math.min(hint.endOffset(), known.endOffset());
    }

    private boolean needsBatchesBelowStart(Progress follower, Message.AppendReply reply) {
        Position start = state.log.epochs().positionAt(state.log.start());
        boolean divergesBelowStart = !reply.matched()
                && reply.requestedOffset() == start.endOffset()
                && !reply.hint().equals(start);
        return follower.next() < start.endOffset() || (divergesBelowStart && follower.next() == start.endOffset());
    }

    private boolean hasRecords(Message.AppendReply reply) {
        return reply.hint().endOffset() > Math.max(reply.starts().localStart(), state.log.start());
    }

    /**
     * M7: whether compaction has removed tombstones that this follower may never have received. If it continued, it
     * would keep the deleted records for ever. That does not apply if its log was empty after the removal.
     */
    private boolean missesTombstones(Progress follower) {
        long below = state.tombstonesRemovedBelow();
        return follower.next() < below && follower.resetBelow() < below;
    }

    private void sendReset(Progress follower) {
        ReplicaLog log = state.log;
        follower.sentReset(state.nowMs());
        state.send(new Message.Reset(
                state.self,
                follower.replica(),
                state.term(),
                log.epochs().positionAt(log.start()),
                state.rules.membershipOfReset(log.membershipBefore(log.start()), state.membership()),
                state.tombstonesRemovedBelow(),
                log.starts().explicitLogStart()));
    }

    void replicateTo(Collection<Progress> followers) {
        for (Progress follower : followers) {
            if (state.links().isAlive(follower.replica().broker())) {
                replicateTo(follower);
            }
        }
    }

    private void replicateTo(Progress follower) {
        long resendAt = follower.resendAtMs(state.settings);
        if (follower.hasPendingAppend() && state.nowMs() >= resendAt) {
            if (follower.mode() == Progress.Mode.RESETTING) {
                repeatReset(follower);
            } else {
                follower.onReplyTimeout();
            }
        }
        if (follower.mode() == Progress.Mode.RESETTING && !follower.hasPendingAppend()) {
            // The follower ignored the reset because it was writing. With what it has written, it may not need the
            // reset any more.
            follower.onReplyTimeout();
        }
        if (follower.mode() == Progress.Mode.STREAMING && missesTombstones(follower)) {
            if (follower.hasRecords(state.log.start())) {
                sendReset(follower);
            } else {
                follower.skipTombstonesBelow(state.tombstonesRemovedBelow());
            }
        }
        if (follower.mode() != Progress.Mode.RESETTING && follower.next() < state.log.start()) {
            // M6: not even an empty append is possible, because the epochs below the log start are forgotten.
            sendReset(follower);
        } else if (follower.mode() == Progress.Mode.PROBING && !follower.hasPendingAppend()) {
            sendEmptyAppend(follower);
        } else if (follower.canSendBatches(sendableEnd(follower), state.settings.windowBytes())) {
            follower.beganReadingBatches(state.nowMs(), state.log.highWatermark(), state.log.starts());
            state.sendBatches(new Output.SendBatches(
                    emptyAppend(follower),
                    sendableEnd(follower),
                    state.settings.appendBytes(),
                    state.tombstonesRemovedBelow()));
        } else if (follower.mode() == Progress.Mode.STREAMING && needsEmptyAppend(follower, resendAt)) {
            sendEmptyAppend(follower);
        }
        if (follower.hasPendingAppend() || !hasConfirmedCommit(follower)) {
            state.wakeAt(Math.max(follower.resendAtMs(state.settings), state.nowMs() + 1));
        }
    }

    /**
     * M7: a follower keeps a log that reaches beyond the tombstones, unless it knows that this part is not the leader's. A
     * probe there shows it, and the answer leads to the next reset if one is still needed.
     */
    private void repeatReset(Progress follower) {
        if (follower.next() >= state.log.start() && missesTombstones(follower)) {
            follower.probeAt(Math.min(state.tombstonesRemovedBelow(), state.log.written()));
        } else {
            sendReset(follower);
        }
    }

    /** M3: a leader that has just become the only voter must flush that change before the former voter gets it. */
    private long sendableEnd(Progress follower) {
        if (state.isInMirroredEpoch() && !state.membership().contains(follower.replica())) {
            // Y4: only voters have a tail. Until that is committed, the high watermark can lie within a batch.
            return state.log.highWatermark() < electedEnd
                    ? 0
                    : state.rules.sendableToLearner(state.log.highWatermark(), state.log.written());
        }
        return state.isOnlyVoter() && !state.log.membershipCommitted() ? state.log.flushed() : state.log.written();
    }

    /**
     * A6: whether the high watermark and the log start have to be sent without batches. The next append would carry
     * them, so the leader waits a moment.
     */
    private boolean needsEmptyAppend(Progress follower, long resendAt) {
        if (!state.rules.sendsCommitAlone() || hasConfirmedCommit(follower)) {
            return false;
        }
        if (follower.wasSentCommit(state.log.highWatermark(), state.log.starts())) {
            return state.nowMs() >= resendAt;
        }
        long sendAt = follower.sentMs() + state.settings.commitMs();
        if (state.nowMs() < sendAt) {
            state.wakeAt(sendAt);
            return false;
        }
        return true;
    }

    private boolean hasConfirmedCommit(Progress follower) {
        return follower.hasConfirmedCommit(state.log.highWatermark(), state.log.starts());
    }

    /** Sends an append without batches. */
    private void sendEmptyAppend(Progress follower) {
        follower.sentEmptyAppend(state.nowMs(), state.log.highWatermark(), state.log.starts());
        state.send(emptyAppend(follower));
    }

    private Message.Append emptyAppend(Progress follower) {
        ReplicaLog log = state.log;
        return new Message.Append(
                state.self,
                follower.replica(),
                state.term(),
                log.epochs().positionAt(follower.next()),
                List.of(),
                log.highWatermark(),
                log.end(),
                log.starts());
    }
}
