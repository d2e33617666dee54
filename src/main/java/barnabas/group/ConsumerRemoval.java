package barnabas.group;

import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Removes members from a consumer group, because they leave or have missed a deadline. */
final class ConsumerRemoval {
    private final Group group;
    private final ConsumerGroup consumer;
    private final Topics topics;
    private final long nowMs;
    private final StepBuilder out;

    ConsumerRemoval(Group group, ConsumerGroup consumer, Topics topics, long nowMs, StepBuilder out) {
        this.group = group;
        this.consumer = consumer;
        this.topics = topics;
        this.nowMs = nowMs;
        this.out = out;
    }

    /** Handles a heartbeat with epoch -1, or with -2 for a static member that will return. */
    void leave(Caller caller, ConsumerGroupHeartbeatRequestData body) {
        String memberId = body.memberId();
        Refusal refusal = validateMembership(memberId, body.instanceId());
        if (refusal != null) {
            out.answer(caller.ticket(), ConsumerHeartbeat.refused(memberId, refusal));
            return;
        }
        Answer left = new Answer(
                caller.ticket(),
                new ConsumerGroupHeartbeatResponseData().setMemberId(memberId).setMemberEpoch(body.memberEpoch()));
        if (body.memberEpoch() == CurrentAssignment.LEFT_TEMPORARILY_EPOCH) {
            ConsumerDraft draft = consumer.draft(topics, nowMs);
            draft.add(new ConsumerGroupRecord.MemberReconciled(
                    group.id, memberId, draft.state().current(memberId).leftTemporarily()));
            consumer.renewSession(memberId, nowMs);
            group.write(draft, "", "", left, out);
        } else {
            remove(List.of(memberId), "member " + memberId + " left", left);
        }
    }

    private @Nullable Refusal validateMembership(String memberId, @Nullable String instanceId) {
        if (instanceId != null) {
            return ConsumerHeartbeat.validateInstanceOwner(
                    consumer.state().memberOfInstance(instanceId), instanceId, memberId);
        }
        return consumer.state().member(memberId) != null
                ? null
                : new Refusal(Errors.UNKNOWN_MEMBER_ID, "The group " + group.id + " has no member " + memberId + ".");
    }

    /** Removes the first member that has missed a deadline. */
    void onTime() {
        ConsumerGroup.Overdue overdue = consumer.overdue(nowMs);
        if (overdue != null) {
            remove(List.of(overdue.memberId()), overdue.cause(), null);
        }
    }

    /** @param answer sent when the members have been removed; null if nobody waits for it */
    void remove(List<String> memberIds, String cause, @Nullable Answer answer) {
        ConsumerDraft draft = consumer.draft(topics, nowMs);
        draft.remove(memberIds);
        if (Conversion.shouldDowngrade(draft.state(), group.settings())) {
            draft = consumer.draft(topics, nowMs);
            Conversion.toClassic(draft, memberIds);
        }
        group.write(draft, cause, memberIds.get(0), answer, out);
    }
}
