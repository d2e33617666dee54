package barnabas.group;

import java.time.Duration;
import java.util.Collection;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Delays the responses to the heartbeats of a classic group's members until a rebalance begins. So members learn of the
 * rebalance at once, and not with their next heartbeats. If none begins in time, the response has no error.
 */
final class HeldHeartbeats {
    private static final long NEVER = Long.MAX_VALUE;

    /** A member sends at least this many heartbeats in a session timeout. */
    private static final int PER_SESSION_MIN = 4;

    /**
     * Heartbeats that are due this soon are answered together, so that a large group is not searched for each of them.
     */
    private static final long COALESCE_MS = 250;

    private final Collection<ClassicMember> members;
    /** When the first heartbeat is due. It may have been answered already. */
    private long dueMs = NEVER;

    /** @param members a live view of all members of the group */
    HeldHeartbeats(Collection<ClassicMember> members) {
        this.members = members;
    }

    /**
     * Holds a heartbeat, or answers it at once if it may not wait. An earlier heartbeat of the same member is answered
     * in any case.
     */
    void hold(ClassicMember member, Caller caller, Duration most, long nowMs, StepBuilder out) {
        answer(member, Errors.NONE, out);
        long waitMs = Math.min(most.toMillis(), member.sessionTimeoutMs / PER_SESSION_MIN);
        member.heldHeartbeat = caller;
        member.heldHeartbeatUntilMs = nowMs + waitMs;
        if (waitMs <= 0) {
            answer(member, Errors.NONE, out);
        } else {
            dueMs = Math.min(dueMs, member.heldHeartbeatUntilMs);
        }
    }

    /** Answers the held heartbeat of a member, if there is one. */
    static void answer(ClassicMember member, Errors error, StepBuilder out) {
        Caller held = member.heldHeartbeat;
        if (held != null) {
            member.heldHeartbeat = null;
            out.answer(held.ticket(), new HeartbeatResponseData().setErrorCode(error.code()));
        }
    }

    void answerAll(Errors error, StepBuilder out) {
        members.forEach(member -> answer(member, error, out));
    }

    /** When {@link #answerDue} has to be called next. {@link Long#MAX_VALUE} if nothing is due. */
    long dueMs() {
        return dueMs;
    }

    void answerDue(long nowMs, StepBuilder out) {
        if (dueMs > nowMs) {
            return;
        }
        dueMs = NEVER;
        for (ClassicMember member : members) {
            if (member.heldHeartbeat != null && member.heldHeartbeatUntilMs <= nowMs + COALESCE_MS) {
                answer(member, Errors.NONE, out);
            } else if (member.heldHeartbeat != null) {
                dueMs = Math.min(dueMs, member.heldHeartbeatUntilMs);
            }
        }
    }
}
