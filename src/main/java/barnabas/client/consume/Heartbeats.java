package barnabas.client.consume;

import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The heartbeats of a kind of group. Those of a share group have some of the fields of KIP-848, with the same meaning
 * (rule Q5), so {@link GroupMember} serves both kinds.
 */
enum Heartbeats {
    CONSUMER(ApiKeys.CONSUMER_GROUP_HEARTBEAT),
    SHARE(ApiKeys.SHARE_GROUP_HEARTBEAT);

    final ApiKeys api;

    Heartbeats(ApiKeys api) {
        this.api = api;
    }

    ApiMessage request(ConsumerGroupHeartbeatRequestData heartbeat) {
        return this == CONSUMER
                ? heartbeat
                : new ShareGroupHeartbeatRequestData()
                        .setGroupId(heartbeat.groupId())
                        .setMemberId(heartbeat.memberId())
                        .setMemberEpoch(heartbeat.memberEpoch())
                        .setRackId(heartbeat.rackId())
                        .setSubscribedTopicNames(heartbeat.subscribedTopicNames());
    }

    ConsumerGroupHeartbeatResponseData response(ApiMessage response) {
        if (this == CONSUMER) {
            return (ConsumerGroupHeartbeatResponseData) response;
        }
        var share = (ShareGroupHeartbeatResponseData) response;
        var translated = new ConsumerGroupHeartbeatResponseData()
                .setErrorCode(share.errorCode())
                .setErrorMessage(share.errorMessage())
                .setMemberEpoch(share.memberEpoch())
                .setHeartbeatIntervalMs(share.heartbeatIntervalMs());
        if (share.assignment() != null) {
            translated.setAssignment(new ConsumerGroupHeartbeatResponseData.Assignment()
                    .setTopicPartitions(share.assignment().topicPartitions().stream()
                            .map(topic -> new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                                    .setTopicId(topic.topicId())
                                    .setPartitions(topic.partitions()))
                            .toList()));
        }
        return translated;
    }
}
