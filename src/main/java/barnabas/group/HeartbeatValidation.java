package barnabas.group;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Validates the fields of a ConsumerGroupHeartbeat, before its group is looked up (KIP-848). */
final class HeartbeatValidation {
    static final int JOIN_EPOCH = 0;

    /** Since this version, the client creates the member id (KIP-1082). */
    private static final short OWN_ID_SINCE = 1;

    private static final int NOT_SET = -1;

    /** Share sessions accept no longer id (rule Q2). */
    private static final int SHARE_MEMBER_ID_MAX = 36;

    private HeartbeatValidation() {}

    /** Null if the request is valid. */
    static @Nullable Refusal validate(
            GroupRequest.ConsumerHeartbeat heartbeat, short version, ConsumerSettings settings) {
        ConsumerGroupHeartbeatRequestData body = heartbeat.body();
        String problem = heartbeat.isForShareGroup() ? validateShare(body) : validate(body, version);
        if (!problem.isEmpty()) {
            return new Refusal(Errors.INVALID_REQUEST, problem);
        }
        String assignor = body.serverAssignor();
        if (assignor != null && !settings.assignors().contains(assignor)) {
            return new Refusal(
                    Errors.UNSUPPORTED_ASSIGNOR,
                    "There is no assignor '" + assignor + "'. Use one of " + String.join(", ", settings.assignors())
                            + ".");
        }
        String regex = body.subscribedTopicRegex();
        String badRegex = regex == null || regex.isEmpty() ? "" : TopicRegex.validate(regex);
        return badRegex.isEmpty() ? null : new Refusal(Errors.INVALID_REGULAR_EXPRESSION, badRegex);
    }

    private static String validate(ConsumerGroupHeartbeatRequestData body, short version) {
        int epoch = body.memberEpoch();
        if (isBlank(body.instanceId())) {
            return "The instance id is blank.";
        } else if (isBlank(body.rackId())) {
            return "The rack is blank.";
        } else if (isBlank(body.memberId()) && (epoch != JOIN_EPOCH || version >= OWN_ID_SINCE)) {
            return "The member id is blank.";
        } else if (isTooLong(body)) {
            return "An id or a name in the request is too long.";
        }
        return switch (epoch) {
            case JOIN_EPOCH -> validateJoin(body);
            case CurrentAssignment.LEFT_TEMPORARILY_EPOCH ->
                body.instanceId() == null ? "Only a member with an instance id can leave for a while." : "";
            default ->
                epoch < CurrentAssignment.LEFT_TEMPORARILY_EPOCH ? "A member cannot have the epoch " + epoch + "." : "";
        };
    }

    private static String validateShare(ConsumerGroupHeartbeatRequestData body) {
        List<String> topics = body.subscribedTopicNames();
        if (GroupChecks.isTooLongForShareGroup(body.groupId())) {
            return "The name of a share group may have " + GroupChecks.SHARE_NAME_BYTES_MAX + " bytes at most.";
        } else if (body.memberId().length() > SHARE_MEMBER_ID_MAX) {
            return "The member id is longer than " + SHARE_MEMBER_ID_MAX + " characters.";
        } else if (body.memberEpoch() == CurrentAssignment.LEFT_TEMPORARILY_EPOCH) {
            return "A member of a share group cannot leave for a while.";
        } else if (body.memberEpoch() == JOIN_EPOCH && (topics == null || topics.isEmpty())) {
            return "A member that joins must subscribe to topics.";
        }
        return validate(body, OWN_ID_SINCE);
    }

    private static String validateJoin(ConsumerGroupHeartbeatRequestData body) {
        if (body.rebalanceTimeoutMs() <= NOT_SET) {
            return "A member that joins must send its rebalance timeout.";
        } else if (body.topicPartitions() == null || !body.topicPartitions().isEmpty()) {
            return "A member that joins must send an empty list of partitions.";
        } else if (body.subscribedTopicNames() == null && body.subscribedTopicRegex() == null) {
            return "A member that joins must subscribe to topics or to a pattern.";
        }
        return "";
    }

    private static boolean isBlank(@Nullable String text) {
        return text != null && text.isBlank();
    }

    private static boolean isTooLong(ConsumerGroupHeartbeatRequestData body) {
        List<String> topics = body.subscribedTopicNames() == null ? List.of() : body.subscribedTopicNames();
        return Stream.concat(Stream.of(body.memberId()), topics.stream()).anyMatch(GroupChecks::isTooLong)
                || GroupChecks.isTooLong(body.instanceId())
                || GroupChecks.isTooLong(body.rackId());
    }

    /** Whether the request has all fields. Members send them all if they are not sure what the coordinator knows. */
    static boolean isFullRequest(ConsumerGroupHeartbeatRequestData body) {
        return body.memberEpoch() == JOIN_EPOCH
                || (body.rebalanceTimeoutMs() != NOT_SET
                        && (body.subscribedTopicNames() != null || body.subscribedTopicRegex() != null)
                        && body.topicPartitions() != null);
    }
}
