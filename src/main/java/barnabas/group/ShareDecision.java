package barnabas.group;

import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** Handles what concerns share groups, and keeps the two kinds of groups apart: a name has one kind (rule Q5). */
final class ShareDecision {
    private ShareDecision() {}

    /** Returns false for requests that {@link Decision} has to handle: heartbeats, and those of other groups. */
    static boolean tryHandle(
            Group group,
            Caller caller,
            GroupRequest request,
            Topics topics,
            LongSupplier tokens,
            long nowMs,
            StepBuilder out) {
        ConsumerGroup members = group.shareMembers();
        if (members == null && !request.isForShareGroup()) {
            return false;
        }
        long ticket = caller.ticket();
        if (members == null && !(group.isUnused() && GroupChecks.mayCreateGroup(request))) {
            out.answer(ticket, group.isUnused() ? GroupChecks.ofNoGroup(request) : ofOtherKind(request));
        } else if (request instanceof GroupRequest.ConsumerHeartbeat && request.isForShareGroup()) {
            return false;
        } else if (request instanceof GroupRequest.DescribeShare && members != null) {
            out.answer(ticket, ConsumerDescriptions.asShare(members, topics));
        } else if (request instanceof GroupRequest.AlterShareOffsets alter) {
            new ShareResets(group, ticket, topics, nowMs, out).alter(alter, tokens);
        } else if (request instanceof GroupRequest.DeleteShareOffsets delete) {
            new ShareResets(group, ticket, topics, nowMs, out).deleteOffsets(delete);
        } else if (request instanceof GroupRequest.Delete delete) {
            new ShareResets(group, ticket, topics, nowMs, out).deleteGroup(delete);
        } else if (request instanceof GroupRequest.ForgetTopic forget) {
            new ShareResets(group, ticket, topics, nowMs, out).forgetTopic(forget.topicId());
        } else {
            out.answer(ticket, ofOtherKind(request));
        }
        return true;
    }

    private static Message ofOtherKind(GroupRequest request) {
        String reason = "The group " + request.group()
                + (request.isForShareGroup() ? " is a consumer group, not a share group." : " is a share group.");
        Refusal refusal = new Refusal(Errors.GROUP_ID_NOT_FOUND, reason);
        return switch (request) {
            case GroupRequest.ConsumerHeartbeat heartbeat ->
                ConsumerHeartbeat.refused(heartbeat.body().memberId(), refusal);
            case GroupRequest.DescribeShare describe ->
                describe.refused(refusal.error()).setErrorMessage(reason);
            case GroupRequest.AlterShareOffsets alter ->
                alter.refused(refusal.error()).setErrorMessage(reason);
            case GroupRequest.DeleteShareOffsets delete ->
                delete.refused(refusal.error()).setErrorMessage(reason);
            case GroupRequest.Describe _ -> GroupChecks.dead(request.group(), reason);
            case GroupRequest.Join _ -> request.refused(Errors.INCONSISTENT_GROUP_PROTOCOL);
            case GroupRequest.CommitOffsets _, GroupRequest.CommitTransactionalOffsets _ ->
                request.refused(refusal.error());
            // As in Kafka, a classic member is unknown and joins again, and OffsetFetch finds no offsets.
            default -> GroupChecks.ofNoGroup(request);
        };
    }

    /** Decides on the request of a leader (rule Q7). */
    static void on(
            @Nullable Group group,
            long ticket,
            ShareStateRequest request,
            Supplier<Topics> topics,
            LongSupplier tokens,
            StepBuilder out) {
        ConsumerGroup members = group == null ? null : group.shareMembers();
        if (group == null || members == null) {
            boolean isSave = request instanceof ShareStateRequest.Save;
            out.answer(ticket, request.refused(isSave ? Errors.FENCED_STATE_EPOCH : Errors.GROUP_ID_NOT_FOUND));
        } else if (request instanceof ShareStateRequest.Save save) {
            group.shares.save(ticket, save, out);
        } else if (request instanceof ShareStateRequest.Open open) {
            Errors error = group.shares.has(open.partition()) ? Errors.NONE : mayBegin(members, open, topics.get());
            if (error == Errors.NONE) {
                long start = group.partitionCounts.wasAdded(open.partition()) ? 0 : open.initialOffset();
                group.shares.open(
                        ticket,
                        new ShareStateRequest.Open(open.group(), open.partition(), start),
                        tokens.getAsLong(),
                        out);
            } else {
                out.answer(ticket, open.refused(error));
            }
        }
    }

    /**
     * A late request must not bring back the state of a partition that an operator or the deletion of a topic removed.
     */
    private static Errors mayBegin(ConsumerGroup members, ShareStateRequest.Open open, Topics topics) {
        if (!members.state().isAssigned(open.partition())) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        return topics.of(open.partition().topicId()) == null ? Errors.UNKNOWN_TOPIC_ID : Errors.NONE;
    }
}
