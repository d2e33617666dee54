package barnabas.group;

import barnabas.group.ClassicGroup.State;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles the requests of members after they have joined a classic group. */
final class ClassicRequests {
    private ClassicRequests() {}

    /**
     * Checks the identity of a member. Returns NONE, UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID if another member has
     * taken over its instance id.
     */
    static Errors validateMember(ClassicGroup group, String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            String now = group.memberOfInstance(instanceId);
            if (now == null) {
                return Errors.UNKNOWN_MEMBER_ID;
            }
            return now.equals(memberId) ? Errors.NONE : Errors.FENCED_INSTANCE_ID;
        }
        return group.members.containsKey(memberId) ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
    }

    private static Errors validateMember(
            ClassicGroup group, String memberId, @Nullable String instanceId, int generation) {
        Errors memberError = validateMember(group, memberId, instanceId);
        return memberError == Errors.NONE && generation != group.generation() ? Errors.ILLEGAL_GENERATION : memberError;
    }

    static void sync(ClassicGroup group, Caller caller, SyncGroupRequestData request, long nowMs, StepBuilder out) {
        Errors error = validateMember(group, request.memberId(), request.groupInstanceId(), request.generationId());
        if (error == Errors.NONE && isOfAnotherProtocol(group, request)) {
            error = Errors.INCONSISTENT_GROUP_PROTOCOL;
        }
        ClassicMember member = group.members.get(request.memberId());
        if (error == Errors.NONE && member == null) {
            error = Errors.UNKNOWN_MEMBER_ID;
        }
        if (error == Errors.NONE && group.state() == State.PREPARING) {
            error = Errors.REBALANCE_IN_PROGRESS;
        }
        if (error != Errors.NONE || member == null) {
            out.answer(caller.ticket(), new SyncGroupResponseData().setErrorCode(error.code()));
            return;
        }
        if (group.state() == State.STABLE) {
            member.renewSession(nowMs);
            out.answer(caller.ticket(), group.syncResponse(member));
            return;
        }
        if (member.pendingSync != null) {
            out.answer(
                    member.pendingSync.ticket(),
                    new SyncGroupResponseData().setErrorCode(Errors.REBALANCE_IN_PROGRESS.code()));
        }
        member.pendingSync = caller;
        if (group.isLeader(member)) {
            assign(group, request, out);
        }
    }

    private static boolean isOfAnotherProtocol(ClassicGroup group, SyncGroupRequestData request) {
        return (request.protocolType() != null && !request.protocolType().equals(group.protocolType()))
                || (request.protocolName() != null && !request.protocolName().equals(group.protocol()));
    }

    /** Members that the leader has left out get no partitions. Unknown members in its assignment are ignored. */
    private static void assign(ClassicGroup group, SyncGroupRequestData request, StepBuilder out) {
        Map<String, byte[]> assignments = new HashMap<>();
        for (SyncGroupRequestAssignment assignment : request.assignments()) {
            assignments.put(assignment.memberId(), assignment.assignment());
        }
        group.store(member -> assignments.getOrDefault(member.id, ClassicMember.NOTHING), List.of(), out);
    }

    static void heartbeat(
            ClassicGroup group, Caller caller, GroupRequest.Heartbeat heartbeat, long nowMs, StepBuilder out) {
        HeartbeatRequestData request = heartbeat.body();
        Errors error = validateMember(group, request.memberId(), request.groupInstanceId(), request.generationId());
        ClassicMember member = group.members.get(request.memberId());
        if (error == Errors.NONE && member != null) {
            member.renewSession(nowMs);
            if (group.state() == State.STABLE) {
                Duration most = heartbeat.mayWait() ? group.settings().heartbeatWait() : Duration.ZERO;
                group.heartbeats.hold(member, caller, most, nowMs, out);
                return;
            }
            error = group.state() == State.PREPARING ? Errors.REBALANCE_IN_PROGRESS : Errors.NONE;
        }
        out.answer(caller.ticket(), new HeartbeatResponseData().setErrorCode(error.code()));
    }

    /** Answers the member's held heartbeat, because the response to another request has to wait for it. */
    static void answerHeartbeat(ClassicGroup group, String memberId, StepBuilder out) {
        ClassicMember member = group.members.get(memberId);
        if (member != null) {
            HeldHeartbeats.answer(member, Errors.NONE, out);
        }
    }

    static LeaveGroupResponseData leave(
            ClassicGroup group, LeaveGroupRequestData request, long nowMs, StepBuilder out) {
        LeaveGroupResponseData response = new LeaveGroupResponseData();
        for (MemberIdentity identity : request.members()) {
            response.members()
                    .add(new MemberResponse()
                            .setMemberId(identity.memberId())
                            .setGroupInstanceId(identity.groupInstanceId())
                            .setErrorCode(leave(group, identity, nowMs, out).code()));
        }
        return response;
    }

    private static Errors leave(ClassicGroup group, MemberIdentity identity, long nowMs, StepBuilder out) {
        String instanceId = identity.groupInstanceId();
        String memberId = identity.memberId();
        if (memberId.isEmpty() && instanceId != null) {
            String existing = group.memberOfInstance(instanceId);
            memberId = existing == null ? "" : existing;
        }
        if (group.pending.remove(memberId) != null) {
            group.completeIfAllJoined(nowMs, out);
            return Errors.NONE;
        }
        Errors memberError = validateMember(group, memberId, instanceId);
        ClassicMember member = group.members.get(memberId);
        if (memberError != Errors.NONE || member == null) {
            return memberError == Errors.NONE ? Errors.UNKNOWN_MEMBER_ID : memberError;
        }
        group.remove(member, Errors.UNKNOWN_MEMBER_ID, out);
        String reason = identity.reason() == null || identity.reason().isEmpty() ? "" : ": " + identity.reason();
        group.rebalance("member " + memberId + " left" + reason, memberId, nowMs, out);
        return Errors.NONE;
    }

    /**
     * Whether a member may commit offsets now. Returns NONE, or the error for each of the offsets. If the member may
     * commit, its session is extended.
     */
    static Errors validateAndRenew(ClassicGroup group, OffsetCommitRequestData request, long nowMs) {
        int generation = request.generationIdOrMemberEpoch();
        if (generation < 0 && group.state() == State.EMPTY) {
            // A consumer that assigns partitions to itself keeps its offsets here, or an administrator sets them.
            return Errors.NONE;
        }
        Errors error = validateMember(group, request.memberId(), request.groupInstanceId(), generation);
        ClassicMember member = group.members.get(request.memberId());
        if (error != Errors.NONE || member == null) {
            return error;
        }
        if (group.state() == State.COMPLETING) {
            // In the new generation, the member's partitions may belong to another one. It does not know its assignment
            // yet.
            return Errors.REBALANCE_IN_PROGRESS;
        }
        member.renewSession(nowMs);
        return Errors.NONE;
    }

    /**
     * The same for offsets that are part of a transaction. A rebalance is no reason to refuse them, and old clients name
     * no member (KIP-447, rule X40).
     */
    static Errors validateTxnCommit(ClassicGroup group, OffsetCommitRequestData request) {
        int generation = request.generationIdOrMemberEpoch();
        boolean namesNobody = request.memberId().isEmpty() && request.groupInstanceId() == null;
        return generation < 0 && (namesNobody || group.state() == State.EMPTY)
                ? Errors.NONE
                : validateMember(group, request.memberId(), request.groupInstanceId(), generation);
    }

    static DescribedGroup describe(ClassicGroup group) {
        String protocol = group.protocol();
        DescribedGroup description = new DescribedGroup()
                .setGroupId(group.id)
                .setGroupState(group.state().kafkaName)
                .setProtocolType(group.protocolType() == null ? "" : group.protocolType());
        boolean stable = group.state() == State.STABLE;
        description.setProtocolData(stable && protocol != null ? protocol : "");
        for (ClassicMember member : group.members.values()) {
            description
                    .members()
                    .add(new DescribedGroupMember()
                            .setMemberId(member.id)
                            .setGroupInstanceId(member.instanceId)
                            .setClientId(member.clientId)
                            .setClientHost(member.clientHost)
                            .setMemberMetadata(stable ? member.subscription(protocol) : ClassicMember.NOTHING)
                            .setMemberAssignment(stable ? member.assignment : ClassicMember.NOTHING));
        }
        return description;
    }
}
