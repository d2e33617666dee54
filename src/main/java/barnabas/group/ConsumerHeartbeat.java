package barnabas.group;

import barnabas.model.TopicIdPartition;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles one ConsumerGroupHeartbeat of a member that joins a group or stays in it (KIP-848). */
final class ConsumerHeartbeat {
    private final Group group;
    private final ConsumerDraft draft;
    private final Caller caller;
    private final ConsumerGroupHeartbeatRequestData body;
    private final String memberId;
    private final StepBuilder out;

    /** The known state of the member, with its new id if that has changed. Null if the member is unknown. */
    private @Nullable ConsumerMember before;

    private CurrentAssignment from = CurrentAssignment.NONE;

    /**
     * @param draft a draft of the group, or of the consumer group that a classic group becomes when this member joins
     */
    ConsumerHeartbeat(
            Group group,
            ConsumerDraft draft,
            Caller caller,
            ConsumerGroupHeartbeatRequestData body,
            Supplier<String> uniqueIds,
            StepBuilder out) {
        this.group = group;
        this.draft = draft;
        this.caller = caller;
        this.body = body;
        this.memberId = body.memberId().isEmpty() ? uniqueIds.get() : body.memberId();
        this.out = out;
    }

    void decide() {
        boolean isNew = draft.state().member(memberId) == null;
        boolean differs = group.consumer == null || group.consumer.mayDifferFrom(draft.topics(), draft.nowMs());
        Refusal refusal = resolveMember();
        if (refusal != null) {
            out.answer(caller.ticket(), refused(body.memberId(), refusal));
            return;
        }
        ConsumerMember member = updatedMember();
        int epochBefore = draft.state().epoch();
        Set<TopicIdPartition> hadBefore = from.assigned().keySet();
        draft.applyHeartbeat(before, member, from, owned(), differs, caller.mayKnow());
        if (group.consumer != null && !isNew) {
            group.consumer.renewSession(memberId, draft.nowMs());
        }
        if (differs && draft.state().epoch() == epochBefore && group.consumer != null) {
            group.consumer.markCompared(draft.topics(), draft.nowMs());
        }
        Answer answer = new Answer(caller.ticket(), response(hadBefore));
        group.write(draft, rebalanceReason(member, isNew), memberId, answer, out);
    }

    private ConsumerGroupHeartbeatResponseData response(Set<TopicIdPartition> hadBefore) {
        CurrentAssignment now = draft.state().current(memberId);
        int members = draft.state().members().size();
        ConsumerGroupHeartbeatResponseData response = new ConsumerGroupHeartbeatResponseData()
                .setMemberId(memberId)
                .setMemberEpoch(now.epoch())
                .setHeartbeatIntervalMs((int) group.consumerSettings
                        .apply(draft.type())
                        .heartbeatInterval(members)
                        .toMillis());
        // A member of a share group does not say what it has. An old epoch shows that it has missed a response.
        boolean hasMissed = draft.type() == GroupType.SHARE && body.memberEpoch() != from.epoch();
        if (HeartbeatValidation.isFullRequest(body)
                || hasMissed
                || !now.assigned().keySet().equals(hadBefore)) {
            response.setAssignment(new ConsumerGroupHeartbeatResponseData.Assignment()
                    .setTopicPartitions(TopicIdPartition.byTopic(
                            now.assigned().keySet(),
                            (topic, partitions) -> new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                                    .setTopicId(topic)
                                    .setPartitions(partitions))));
        }
        return response;
    }

    private String rebalanceReason(ConsumerMember member, boolean isNew) {
        if (isNew) {
            return "member " + memberId + " joined";
        }
        return before == null || member.subscribesLike(before)
                ? "topics that the group subscribes to have changed"
                : "member " + memberId + " subscribes to other topics";
    }

    static ConsumerGroupHeartbeatResponseData refused(String memberId, Refusal refusal) {
        return new ConsumerGroupHeartbeatResponseData()
                .setMemberId(memberId)
                .setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.message());
    }

    /**
     * The error for a member that does not join, if there is no such consumer group. Kafka returns GROUP_ID_NOT_FOUND
     * also to a member that was silent until its whole group was deleted. Its consumer then fails for good. With
     * UNKNOWN_MEMBER_ID, it joins again.
     */
    static Refusal withoutGroup(ConsumerGroupHeartbeatRequestData body) {
        return body.memberEpoch() < HeartbeatValidation.JOIN_EPOCH
                ? new Refusal(Errors.GROUP_ID_NOT_FOUND, "There is no group " + body.groupId() + ".")
                : unknown(body);
    }

    private static Refusal unknown(ConsumerGroupHeartbeatRequestData body) {
        return new Refusal(
                Errors.UNKNOWN_MEMBER_ID, "The group " + body.groupId() + " has no member " + body.memberId() + ".");
    }

    // Identity

    private @Nullable Refusal resolveMember() {
        ConsumerState state = draft.state();
        int most = group.settings().of(draft.type()).maxSize();
        if (state.members().size() >= most && state.member(memberId) == null) {
            return new Refusal(Errors.GROUP_MAX_SIZE_REACHED, "The group is full: it may have " + most + " members.");
        }
        return body.instanceId() == null ? resolveDynamicMember() : resolveStaticMember(body.instanceId());
    }

    private @Nullable Refusal resolveDynamicMember() {
        before = draft.state().member(memberId);
        if (before == null) {
            return body.memberEpoch() == HeartbeatValidation.JOIN_EPOCH ? null : unknown(body);
        }
        return checkEpoch();
    }

    private @Nullable Refusal resolveStaticMember(String instanceId) {
        ConsumerMember holder = draft.state().memberOfInstance(instanceId);
        if (body.memberEpoch() != HeartbeatValidation.JOIN_EPOCH) {
            Refusal refusal = validateInstanceOwner(holder, instanceId, memberId);
            before = holder;
            return refusal == null ? checkEpoch() : refusal;
        }
        if (holder == null || holder.id().equals(memberId)) {
            before = draft.state().member(memberId);
            return before == null ? null : checkEpoch();
        }
        if (holder.classic() == null
                && draft.state().current(holder.id()).epoch() != CurrentAssignment.LEFT_TEMPORARILY_EPOCH) {
            return new Refusal(
                    Errors.UNRELEASED_INSTANCE_ID,
                    "The instance id " + instanceId + " belongs to the member " + holder.id() + ", so " + memberId
                            + " cannot join with it.");
        }
        before = holder.renamed(memberId);
        draft.replace(holder, before);
        return null;
    }

    /** Null if the instance id belongs to the member. */
    static @Nullable Refusal validateInstanceOwner(
            @Nullable ConsumerMember holder, String instanceId, String memberId) {
        if (holder == null) {
            return new Refusal(Errors.UNKNOWN_MEMBER_ID, "No member has the instance id " + instanceId + ".");
        }
        return holder.id().equals(memberId)
                ? null
                : new Refusal(
                        Errors.FENCED_INSTANCE_ID,
                        "The member " + holder.id() + " has taken over the instance id " + instanceId + " from "
                                + memberId + ".");
    }

    /**
     * Checks the epoch of a known member. A member that joins again begins without partitions, whatever it had before.
     */
    private @Nullable Refusal checkEpoch() {
        if (body.memberEpoch() == HeartbeatValidation.JOIN_EPOCH) {
            return null;
        }
        if (before != null && before.classic() != null) {
            return new Refusal(
                    Errors.UNKNOWN_MEMBER_ID, "The member " + memberId + " has joined with the classic protocol.");
        }
        CurrentAssignment current = draft.state().current(memberId);
        int epoch = body.memberEpoch();
        Set<TopicIdPartition> owned = owned();
        boolean answerWasLost = epoch == current.previousEpoch()
                && owned != null
                && current.assigned().keySet().containsAll(owned);
        if (epoch != current.epoch() && !(epoch < current.epoch() && answerWasLost)) {
            return new Refusal(
                    Errors.FENCED_MEMBER_EPOCH,
                    "The member has sent epoch " + epoch + ", but its epoch is " + current.epoch()
                            + ". It has lost its partitions, and has to join again.");
        }
        from = current;
        return null;
    }

    // Content

    private @Nullable Set<TopicIdPartition> owned() {
        if (body.topicPartitions() == null) {
            return null;
        }
        Set<TopicIdPartition> owned = new HashSet<>();
        body.topicPartitions()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> owned.add(new TopicIdPartition(topic.topicId(), partition))));
        return owned;
    }

    /** Fields that the request leaves out keep their previous values. */
    private ConsumerMember updatedMember() {
        ConsumerMember known = before == null ? ConsumerMember.withIdOnly(memberId) : before;
        String regex = body.subscribedTopicRegex();
        return new ConsumerMember(
                memberId,
                body.instanceId() == null ? known.instanceId() : body.instanceId(),
                body.rackId() == null ? known.rackId() : body.rackId(),
                caller.clientId(),
                caller.clientHost(),
                body.subscribedTopicNames() == null ? known.topics() : Set.copyOf(body.subscribedTopicNames()),
                regex == null ? known.regex() : regex.isEmpty() ? null : regex,
                body.rebalanceTimeoutMs() < 0 ? known.rebalanceTimeoutMs() : body.rebalanceTimeoutMs(),
                body.serverAssignor() == null ? known.assignor() : body.serverAssignor(),
                null);
    }
}
