package barnabas.group;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/** Checks a request before its group is looked up, and creates the response if there is no such group. */
final class GroupChecks {
    /** Kafka stores the length of a string in two bytes. */
    private static final int STRING_BYTES_MAX = Short.MAX_VALUE;

    /** Length of the suffix that makes a member id unique: a dash and a UUID. */
    private static final int UNIQUE_BYTES = 37;

    /** The name of a share group has to fit into a request between brokers, beside the largest save (rule Q34). */
    static final int SHARE_NAME_BYTES_MAX = 1024;

    private GroupChecks() {}

    /** Checks the request itself, without its group. */
    static Errors validate(Caller caller, GroupRequest request, GroupSettings settings) {
        if (request instanceof GroupRequest.ConsumerHeartbeat heartbeat) {
            boolean named = !heartbeat.group().isBlank() && !isTooLong(heartbeat.group());
            return named ? Errors.NONE : Errors.INVALID_REQUEST;
        }
        if (isTooLong(request.group()) || (request.group().isEmpty() && !mayBeNameless(request))) {
            return Errors.INVALID_GROUP_ID;
        }
        if (request instanceof GroupRequest.AlterShareOffsets && isTooLongForShareGroup(request.group())) {
            return Errors.INVALID_GROUP_ID;
        }
        if (request instanceof GroupRequest.Join join) {
            int session = join.body().sessionTimeoutMs();
            if (hasLongNames(caller, join.body())) {
                return Errors.INVALID_REQUEST;
            }
            return session < settings.sessionTimeoutMin().toMillis()
                            || session > settings.sessionTimeoutMax().toMillis()
                    ? Errors.INVALID_SESSION_TIMEOUT
                    : Errors.NONE;
        }
        return Errors.NONE;
    }

    private static boolean hasLongNames(Caller caller, JoinGroupRequestData join) {
        String instanceId = join.groupInstanceId();
        boolean longId = join.memberId().isEmpty()
                ? isLonger(instanceId == null ? caller.clientId() : instanceId, STRING_BYTES_MAX - UNIQUE_BYTES)
                : isTooLong(join.memberId()) || isTooLong(instanceId);
        return longId
                || isTooLong(join.protocolType())
                || join.protocols().stream().anyMatch(protocol -> isTooLong(protocol.name()));
    }

    /** Old consumers without a group store offsets under the empty name. Kafka permits that. */
    private static boolean mayBeNameless(GroupRequest request) {
        return request instanceof GroupRequest.CommitOffsets
                || request instanceof GroupRequest.CopyOffsets
                || request instanceof GroupRequest.FetchOffsets
                || request instanceof GroupRequest.Describe
                || request instanceof GroupRequest.DescribeConsumer
                || request instanceof GroupRequest.DescribeShare
                || request instanceof GroupRequest.Delete
                || request instanceof GroupRequest.DeleteOffsets
                || request instanceof GroupRequest.ForgetTopic;
    }

    static boolean isTooLong(@Nullable String text) {
        return text != null && isLonger(text, STRING_BYTES_MAX);
    }

    static boolean isTooLongForShareGroup(String name) {
        return isLonger(name, SHARE_NAME_BYTES_MAX);
    }

    private static boolean isLonger(String text, int bytes) {
        return text.length() > bytes / 3 && text.getBytes(StandardCharsets.UTF_8).length > bytes;
    }

    /** Whether the request may create a group. */
    static boolean mayCreateGroup(GroupRequest request) {
        if (request instanceof GroupRequest.AlterShareOffsets || request instanceof GroupRequest.CopyOffsets) {
            return true;
        }
        if (request instanceof GroupRequest.Join join) {
            return join.body().memberId().isEmpty();
        }
        if (request instanceof GroupRequest.ConsumerHeartbeat heartbeat) {
            return heartbeat.body().memberEpoch() == HeartbeatValidation.JOIN_EPOCH;
        }
        if (request instanceof GroupRequest.CommitTransactionalOffsets commit) {
            return commit.body().generationIdOrMemberEpoch() < 0;
        }
        return request instanceof GroupRequest.CommitOffsets commit
                && commit.body().generationIdOrMemberEpoch() < 0;
    }

    /** The response to a request whose group does not exist. */
    static Message ofNoGroup(GroupRequest request) {
        if (request instanceof GroupRequest.CommitOffsets commit) {
            OffsetCommitRequestData body = commit.body();
            return commit.refused(body.generationIdOrMemberEpoch() < 0 ? Errors.NONE : Errors.ILLEGAL_GENERATION);
        }
        if (request instanceof GroupRequest.CommitTransactionalOffsets) {
            return request.refused(Errors.ILLEGAL_GENERATION);
        }
        if (request instanceof GroupRequest.FetchOffsets fetch) {
            return OffsetAnswers.fetchResponse(fetch.body(), Map.of(), Set.of(), name -> Uuid.ZERO_UUID);
        }
        if (request instanceof GroupRequest.Leave leave) {
            return new LeaveGroupResponseData()
                    .setMembers(leave.body().members().stream()
                            .map(GroupChecks::unknown)
                            .toList());
        }
        if (request instanceof GroupRequest.Describe describe) {
            return dead(describe.group(), "There is no group " + describe.group() + ".");
        }
        if (request instanceof GroupRequest.DescribeConsumer describe) {
            return notAConsumerGroup(describe);
        }
        if (request instanceof GroupRequest.ConsumerHeartbeat heartbeat) {
            return ConsumerHeartbeat.refused(
                    heartbeat.body().memberId(), ConsumerHeartbeat.withoutGroup(heartbeat.body()));
        }
        if (request instanceof GroupRequest.DescribeShare describe) {
            return describe.refused(Errors.GROUP_ID_NOT_FOUND)
                    .setErrorMessage("There is no share group " + describe.group() + ".");
        }
        if (request instanceof GroupRequest.Delete
                || request instanceof GroupRequest.DeleteOffsets
                || request instanceof GroupRequest.DeleteShareOffsets) {
            return request.refused(Errors.GROUP_ID_NOT_FOUND);
        }
        return request.refused(Errors.UNKNOWN_MEMBER_ID);
    }

    /** The response of DescribeGroups if there is no such classic group. */
    static DescribedGroup dead(String group, String reason) {
        return new DescribedGroup()
                .setGroupId(group)
                .setGroupState("Dead")
                .setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                .setErrorMessage(reason)
                .setMembers(List.of());
    }

    static ConsumerGroupDescribeResponseData.DescribedGroup notAConsumerGroup(GroupRequest.DescribeConsumer describe) {
        return describe.refused(Errors.GROUP_ID_NOT_FOUND)
                .setErrorMessage("The group " + describe.group() + " does not use the consumer protocol.");
    }

    private static MemberResponse unknown(MemberIdentity identity) {
        return new MemberResponse()
                .setMemberId(identity.memberId())
                .setGroupInstanceId(identity.groupInstanceId())
                .setErrorCode(Errors.UNKNOWN_MEMBER_ID.code());
    }
}
