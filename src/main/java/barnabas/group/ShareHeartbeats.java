package barnabas.group;

import java.util.List;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;

/**
 * Translates ShareGroupHeartbeat. It is decided as a heartbeat of KIP-848 from a member that owns nothing (rule Q5).
 */
public final class ShareHeartbeats {
    private ShareHeartbeats() {}

    /** If the member names its topics, the result has all fields. So the member gets its whole assignment. */
    public static GroupRequest.ConsumerHeartbeat request(ShareGroupHeartbeatRequestData body) {
        return new GroupRequest.ConsumerHeartbeat(
                GroupType.SHARE,
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(body.groupId())
                        .setMemberId(body.memberId())
                        .setMemberEpoch(body.memberEpoch())
                        .setRackId(body.rackId())
                        .setSubscribedTopicNames(body.subscribedTopicNames())
                        .setRebalanceTimeoutMs(0)
                        .setTopicPartitions(List.of()));
    }

    public static ShareGroupHeartbeatResponseData response(ConsumerGroupHeartbeatResponseData answer) {
        ShareGroupHeartbeatResponseData response = new ShareGroupHeartbeatResponseData()
                .setErrorCode(answer.errorCode())
                .setErrorMessage(answer.errorMessage())
                .setMemberId(answer.memberId())
                .setMemberEpoch(answer.memberEpoch())
                .setHeartbeatIntervalMs(answer.heartbeatIntervalMs());
        return answer.assignment() == null
                ? response
                : response.setAssignment(new ShareGroupHeartbeatResponseData.Assignment()
                        .setTopicPartitions(answer.assignment().topicPartitions().stream()
                                .map(topic -> new ShareGroupHeartbeatResponseData.TopicPartitions()
                                        .setTopicId(topic.topicId())
                                        .setPartitions(topic.partitions()))
                                .toList()));
    }
}
