package barnabas.group;

import barnabas.group.ConsumerMember.ClassicPart;
import barnabas.group.CurrentAssignment.State;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests of members that still use the classic protocol in a consumer group (KIP-848). There is no group
 * leader, no member waits for the others, and a member's epoch serves as its generation.
 */
final class ClassicInConsumer {
    private final Group group;
    private final ConsumerGroup consumer;
    private final Topics topics;
    private final Caller caller;
    private final long nowMs;
    private final StepBuilder out;

    ClassicInConsumer(Group group, ConsumerGroup consumer, Topics topics, Caller caller, long nowMs, StepBuilder out) {
        this.group = group;
        this.consumer = consumer;
        this.topics = topics;
        this.caller = caller;
        this.nowMs = nowMs;
        this.out = out;
    }

    // JoinGroup

    void join(JoinGroupRequestData request, Supplier<String> uniqueIds) {
        ConsumerState state = consumer.state();
        boolean unknown = request.memberId().isEmpty();
        boolean isStatic = request.groupInstanceId() != null;
        String memberId = unknown
                ? (isStatic ? request.groupInstanceId() : caller.clientId()) + "-" + uniqueIds.get()
                : request.memberId();
        ConsumerProtocolSubscription subscription = subscription(request);
        Errors error = Errors.NONE;
        if (state.members().size() >= group.settings().consumer().maxSize() && state.member(memberId) == null) {
            error = Errors.GROUP_MAX_SIZE_REACHED;
        } else if (subscription == null || !isSupported(request)) {
            error = Errors.INCONSISTENT_GROUP_PROTOCOL;
        } else if (unknown && !isStatic && caller.version() >= ClassicJoin.MEMBER_ID_REQUIRED_SINCE) {
            error = Errors.MEMBER_ID_REQUIRED;
        } else if (!unknown) {
            error = validateJoin(memberId, request.groupInstanceId());
        }
        if (error != Errors.NONE || subscription == null) {
            out.answer(
                    caller.ticket(),
                    new JoinGroupResponseData().setErrorCode(error.code()).setMemberId(memberId));
            return;
        }
        admit(memberId, request, subscription);
    }

    /**
     * A member may join with an id that is not in use yet, or with its own. It may not use the id of a member that uses
     * the consumer protocol.
     */
    private Errors validateJoin(String memberId, @Nullable String instanceId) {
        Errors memberError = instanceId == null ? Errors.NONE : validateMember(memberId, instanceId);
        ConsumerMember member = consumer.state().member(memberId);
        return memberError == Errors.NONE && member != null && member.classic() == null
                ? Errors.UNKNOWN_MEMBER_ID
                : memberError;
    }

    private @Nullable ConsumerProtocolSubscription subscription(JoinGroupRequestData request) {
        JoinGroupRequestProtocol preferred =
                request.protocols().stream().findFirst().orElse(null);
        return preferred == null ? null : Subscriptions.read(preferred.metadata());
    }

    /** Whether all other classic members support one of its protocols. */
    private boolean isSupported(JoinGroupRequestData request) {
        Map<String, Long> support = Conversion.protocolCounts(consumer.state());
        long classic = consumer.state().members().stream()
                .filter(member -> member.classic() != null)
                .count();
        return Subscriptions.PROTOCOL_TYPE.equals(request.protocolType())
                && request.protocols().stream()
                        .anyMatch(protocol -> support.getOrDefault(protocol.name(), 0L) == classic);
    }

    private void admit(String memberId, JoinGroupRequestData request, ConsumerProtocolSubscription subscription) {
        ConsumerDraft draft = consumer.draft(topics, nowMs);
        boolean isNew = draft.state().member(memberId) == null;
        ConsumerMember before = draft.state().member(memberId);
        String instanceId = request.groupInstanceId();
        ConsumerMember holder = instanceId == null ? null : draft.state().memberOfInstance(instanceId);
        if (holder != null && !holder.id().equals(memberId)) {
            before = holder.renamed(memberId);
            draft.replace(holder, before);
        }
        ConsumerMember member = toMember(memberId, request, subscription, before);
        draft.applyHeartbeat(
                before,
                member,
                draft.state().current(memberId),
                Subscriptions.ownedOf(subscription, topics),
                consumer.mayDifferFrom(topics, nowMs),
                caller.mayKnow());
        int epoch = draft.state().current(memberId).epoch();
        if (Conversion.shouldDowngrade(draft.state(), group.settings())) {
            // A static member has come back with the classic protocol. It was the last one that used the consumer
            // protocol.
            Conversion.toClassic(draft, Set.of());
        } else if (!isNew) {
            consumer.renewSession(memberId, nowMs);
        }
        JoinGroupResponseData response = new JoinGroupResponseData()
                .setMemberId(memberId)
                .setGenerationId(epoch)
                .setProtocolType(Subscriptions.PROTOCOL_TYPE)
                .setProtocolName(protocolOf(member));
        consumer.awaitSync(member, nowMs);
        group.write(
                draft,
                isNew ? "member " + memberId + " joined" : "member " + memberId + " has changed its subscription",
                memberId,
                new Answer(caller.ticket(), response),
                out);
    }

    private ConsumerMember toMember(
            String memberId,
            JoinGroupRequestData request,
            ConsumerProtocolSubscription subscription,
            @Nullable ConsumerMember before) {
        int rebalanceMs = request.rebalanceTimeoutMs() < 0 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs();
        String rackBefore = before == null ? null : before.rackId();
        return new ConsumerMember(
                memberId,
                request.groupInstanceId(),
                subscription.rackId() == null ? rackBefore : subscription.rackId(),
                caller.clientId(),
                caller.clientHost(),
                Set.copyOf(subscription.topics()),
                null,
                rebalanceMs,
                null,
                new ClassicPart(
                        request.sessionTimeoutMs(), Conversion.protocolsOf(ClassicMember.protocolsOf(request))));
    }

    private static ClassicPart partOf(ConsumerMember member) {
        return Objects.requireNonNull(member.classic(), member.id());
    }

    private static String protocolOf(ConsumerMember member) {
        return partOf(member).protocols().get(0).name();
    }

    // SyncGroup and Heartbeat

    private Errors validateMember(String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            Refusal refusal = ConsumerHeartbeat.validateInstanceOwner(
                    consumer.state().memberOfInstance(instanceId), instanceId, memberId);
            return refusal == null ? Errors.NONE : refusal.error();
        }
        return consumer.state().member(memberId) == null ? Errors.UNKNOWN_MEMBER_ID : Errors.NONE;
    }

    /** NONE if the member uses the classic protocol and is in this generation. */
    private Errors validateMember(String memberId, @Nullable String instanceId, int generation) {
        Errors memberError = validateMember(memberId, instanceId);
        ConsumerMember member = consumer.state().member(memberId);
        if (memberError != Errors.NONE || member == null || member.classic() == null) {
            return memberError == Errors.NONE ? Errors.UNKNOWN_MEMBER_ID : memberError;
        }
        return consumer.state().current(memberId).epoch() == generation ? Errors.NONE : Errors.ILLEGAL_GENERATION;
    }

    void sync(SyncGroupRequestData request) {
        Errors error = validateMember(request.memberId(), request.groupInstanceId(), request.generationId());
        ConsumerMember member = consumer.state().member(request.memberId());
        if (error == Errors.NONE && member != null) {
            error = validateSync(request, member);
        }
        if (error != Errors.NONE || member == null) {
            out.answer(caller.ticket(), new SyncGroupResponseData().setErrorCode(error.code()));
            return;
        }
        consumer.onSynced(member.id());
        consumer.renewSession(member.id(), nowMs);
        short version = Subscriptions.versionOf(
                Utils.toArray(partOf(member).protocols().get(0).metadata()));
        Set<TopicIdPartition> assigned =
                consumer.state().current(member.id()).assigned().keySet();
        out.answer(
                caller.ticket(),
                new SyncGroupResponseData()
                        .setProtocolType(request.protocolType())
                        .setProtocolName(request.protocolName())
                        .setAssignment(Subscriptions.assignment(assigned, topics, version)));
    }

    private Errors validateSync(SyncGroupRequestData request, ConsumerMember member) {
        boolean otherType =
                request.protocolType() != null && !request.protocolType().equals(Subscriptions.PROTOCOL_TYPE);
        if (otherType
                || (request.protocolName() != null && !request.protocolName().equals(protocolOf(member)))) {
            return Errors.INCONSISTENT_GROUP_PROTOCOL;
        }
        CurrentAssignment current = consumer.state().current(member.id());
        if (consumer.state().epoch() > current.epoch() && current.state() != State.UNREVOKED_PARTITIONS) {
            consumer.awaitJoin(member, nowMs);
            return Errors.REBALANCE_IN_PROGRESS;
        }
        return Errors.NONE;
    }

    void heartbeat(HeartbeatRequestData request) {
        Errors error = validateMember(request.memberId(), request.groupInstanceId(), request.generationId());
        ConsumerMember member = consumer.state().member(request.memberId());
        if (error == Errors.NONE && member != null) {
            consumer.renewSession(member.id(), nowMs);
            if (hasToJoin(member.id())) {
                consumer.awaitJoin(member, nowMs);
                error = Errors.REBALANCE_IN_PROGRESS;
            }
        }
        out.answer(caller.ticket(), new HeartbeatResponseData().setErrorCode(error.code()));
    }

    /**
     * Whether the member has to join again: to get another assignment, to revoke partitions, or to get partitions that
     * others have released.
     */
    private boolean hasToJoin(String memberId) {
        ConsumerState state = consumer.state();
        CurrentAssignment current = state.current(memberId);
        if (consumer.mayDifferFrom(topics, nowMs) && consumer.differsFrom(topics)) {
            return true;
        }
        return switch (current.state()) {
            case UNREVOKED_PARTITIONS -> true;
            case STABLE -> current.epoch() < state.epoch();
            case UNRELEASED_PARTITIONS ->
                current.epoch() < state.epoch()
                        || state.target(memberId).stream()
                                .filter(partition -> !current.has(partition))
                                .allMatch(partition -> state.isFreeFor(memberId, partition));
        };
    }

    // LeaveGroup

    void leave(LeaveGroupRequestData request) {
        LeaveGroupResponseData response = new LeaveGroupResponseData();
        List<String> leaving = new ArrayList<>();
        String reason = "";
        for (MemberIdentity identity : request.members()) {
            ConsumerMember member = findMember(identity);
            Errors error = validateLeave(identity, member);
            if (error == Errors.NONE && member != null && !leaving.contains(member.id())) {
                leaving.add(member.id());
                reason = identity.reason() == null || identity.reason().isEmpty() ? "" : ": " + identity.reason();
            }
            response.members()
                    .add(new MemberResponse()
                            // Return the ids as the request has them. Java's Admin looks for them, and the member id is
                            // empty if it named an instance.
                            .setMemberId(identity.memberId())
                            .setGroupInstanceId(identity.groupInstanceId())
                            .setErrorCode(error.code()));
        }
        if (leaving.isEmpty()) {
            out.answer(caller.ticket(), response);
        } else {
            new ConsumerRemoval(group, consumer, topics, nowMs, out)
                    .remove(
                            leaving,
                            "member " + leaving.get(0) + " left" + reason,
                            new Answer(caller.ticket(), response));
        }
    }

    private @Nullable ConsumerMember findMember(MemberIdentity identity) {
        return identity.groupInstanceId() == null
                ? consumer.state().member(identity.memberId())
                : consumer.state().memberOfInstance(identity.groupInstanceId());
    }

    private static Errors validateLeave(MemberIdentity identity, @Nullable ConsumerMember member) {
        if (member == null) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        if (!identity.memberId().isEmpty() && !identity.memberId().equals(member.id())) {
            return Errors.FENCED_INSTANCE_ID;
        }
        // An administrator may remove members of both protocols.
        return Errors.NONE;
    }
}
