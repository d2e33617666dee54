package barnabas.group;

import barnabas.group.ClassicGroup.State;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles one JoinGroup request in a classic group. */
final class ClassicJoin {
    static final short MEMBER_ID_REQUIRED_SINCE = 4; // KIP-394
    private static final short SKIPS_ASSIGNMENT_SINCE = 9; // KIP-814

    private final ClassicGroup group;
    private final Caller caller;
    private final JoinGroupRequestData request;
    private final Supplier<String> uniqueIds;
    private final long nowMs;
    private final StepBuilder out;

    ClassicJoin(
            ClassicGroup group,
            Caller caller,
            JoinGroupRequestData request,
            Supplier<String> uniqueIds,
            long nowMs,
            StepBuilder out) {
        this.group = group;
        this.caller = caller;
        this.request = request;
        this.uniqueIds = uniqueIds;
        this.nowMs = nowMs;
        this.out = out;
    }

    void decide() {
        List<String> protocols =
                request.protocols().stream().map(JoinGroupRequestProtocol::name).toList();
        if (isFull()) {
            group.pending.remove(request.memberId());
            refuse(Errors.GROUP_MAX_SIZE_REACHED);
        } else if (!group.supportsProtocols(request.protocolType(), protocols)) {
            refuse(Errors.INCONSISTENT_GROUP_PROTOCOL);
        } else if (request.memberId().isEmpty()) {
            joinNew();
        } else {
            joinKnown();
        }
    }

    private boolean isFull() {
        int most = group.settings().maxSize();
        ClassicMember member = group.members.get(request.memberId());
        return switch (group.state()) {
            case EMPTY -> false;
            case PREPARING ->
                (member == null || member.pendingJoin == null)
                        && group.members.values().stream()
                                        .filter(other -> other.pendingJoin != null)
                                        .count()
                                >= most;
            case COMPLETING, STABLE -> member == null && group.members.size() >= most;
        };
    }

    private void joinNew() {
        String instanceId = request.groupInstanceId();
        if (instanceId != null) {
            String memberId = instanceId + "-" + uniqueIds.get();
            String former = group.memberOfInstance(instanceId);
            ClassicMember existing = former == null ? null : group.members.get(former);
            if (existing == null) {
                add(memberId);
            } else {
                replace(existing, memberId);
            }
            return;
        }
        String memberId = caller.clientId() + "-" + uniqueIds.get();
        if (caller.version() >= MEMBER_ID_REQUIRED_SINCE) {
            group.pending.put(memberId, nowMs + request.sessionTimeoutMs());
            out.answer(
                    caller.ticket(),
                    new JoinGroupResponseData()
                            .setErrorCode(Errors.MEMBER_ID_REQUIRED.code())
                            .setMemberId(memberId));
        } else {
            add(memberId);
        }
    }

    private void joinKnown() {
        String memberId = request.memberId();
        if (group.pending.containsKey(memberId)) {
            if (request.groupInstanceId() != null) {
                // Only dynamic members are given an id before they join.
                refuse(Errors.UNKNOWN_MEMBER_ID);
            } else {
                add(memberId);
            }
            return;
        }
        Errors memberError = ClassicRequests.validateMember(group, memberId, request.groupInstanceId());
        ClassicMember member = group.members.get(memberId);
        if (memberError != Errors.NONE || member == null) {
            refuse(memberError != Errors.NONE ? memberError : Errors.UNKNOWN_MEMBER_ID);
            return;
        }
        switch (group.state()) {
            case PREPARING -> rejoin(member, "");
            case COMPLETING -> {
                if (member.hasSameProtocols(request)) {
                    // The member has not received the response to its previous request.
                    out.answer(caller.ticket(), group.joinResponse(member));
                } else {
                    rejoin(member, "member " + memberId + " has changed its subscription");
                }
            }
            case STABLE -> joinStable(member);
            case EMPTY -> refuse(Errors.UNKNOWN_MEMBER_ID);
        }
    }

    private void joinStable(ClassicMember member) {
        String reason = request.reason() == null || request.reason().isEmpty() ? "" : ": " + request.reason();
        if (!member.hasSameProtocols(request)) {
            rejoin(member, "member " + member.id + " has changed its subscription" + reason);
        } else if (group.isLeader(member)) {
            rejoin(member, "the leader " + member.id + " requested a rebalance" + reason);
        } else {
            out.answer(caller.ticket(), group.joinResponse(member));
        }
    }

    private void add(String memberId) {
        ClassicMember member = ClassicMember.of(memberId, caller, request);
        member.fresh = true;
        member.pendingJoin = caller;
        member.sessionEndsMs = nowMs + ClassicGroup.NEW_MEMBER_TIMEOUT_MS;
        group.add(member, request.protocolType());
        group.extendInitialDelay(nowMs);
        String reason = request.reason() == null || request.reason().isEmpty() ? "" : ": " + request.reason();
        group.rebalance("member " + memberId + " joined" + reason, memberId, nowMs, out);
    }

    private void rejoin(ClassicMember member, String cause) {
        refuseFormer(member);
        member.update(caller, request);
        member.pendingJoin = caller;
        group.rebalance(cause, member.id, nowMs, out);
    }

    /** The member has lost its connection and sent the request again on another one. Answers the old request. */
    private void refuseFormer(ClassicMember member) {
        Caller former = member.pendingJoin;
        if (former != null) {
            out.answer(
                    former.ticket(),
                    new JoinGroupResponseData()
                            .setErrorCode(Errors.REBALANCE_IN_PROGRESS.code())
                            .setMemberId(member.id));
        }
    }

    /** A static member has restarted, and takes over its former place (KIP-345). */
    private void replace(ClassicMember former, String memberId) {
        String before = group.protocol();
        ClassicMember renamed = former.renamed(memberId);
        group.replace(former, renamed, out);
        renamed.update(caller, request);
        renamed.renewSession(nowMs);
        if (group.state() == State.STABLE && sameProtocol(before)) {
            boolean isLeader = group.isLeader(renamed);
            JoinGroupResponseData response = isLeader && caller.version() < SKIPS_ASSIGNMENT_SINCE
                    // An old client computes a new assignment if it is the leader, so name its former id instead.
                    ? group.joinResponse(renamed).setMembers(List.of()).setLeader(former.id)
                    : group.joinResponse(renamed).setSkipAssignment(isLeader);
            group.store(List.of(new Answer(caller.ticket(), response)), out);
            return;
        }
        renamed.pendingJoin = caller;
        group.rebalance("static member " + former.instanceId + " restarted", memberId, nowMs, out);
    }

    private boolean sameProtocol(@Nullable String before) {
        String after = group.selectedProtocol();
        return after != null && after.equals(before);
    }

    private void refuse(Errors error) {
        out.answer(
                caller.ticket(),
                new JoinGroupResponseData().setErrorCode(error.code()).setMemberId(request.memberId()));
    }
}
