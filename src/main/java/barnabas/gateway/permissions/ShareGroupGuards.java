package barnabas.gateway.permissions;

import static org.apache.kafka.common.protocol.ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_GROUP_DESCRIBE;
import static org.apache.kafka.common.protocol.ApiKeys.SHARE_GROUP_HEARTBEAT;

import barnabas.access.Permissions;
import barnabas.gateway.Admission;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Guard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/** The rules for the requests of share groups. */
final class ShareGroupGuards {
    private static final Errors HIDDEN = Errors.TOPIC_AUTHORIZATION_FAILED;

    private ShareGroupGuards() {}

    static List<Guard<?, ?>> all() {
        return List.of(
                new Check<>(SHARE_GROUP_HEARTBEAT, ShareGroupGuards::heartbeat),
                new Check<>(SHARE_GROUP_DESCRIBE, ShareGroupGuards::describe),
                // Their topics are checked when they are read, because a session does not repeat them.
                PermissionTable.ofGroup(
                        ApiKeys.SHARE_FETCH,
                        (ShareFetchRequestData body) -> Objects.requireNonNullElse(body.groupId(), "")),
                PermissionTable.ofGroup(
                        ApiKeys.SHARE_ACKNOWLEDGE,
                        (ShareAcknowledgeRequestData body) -> Objects.requireNonNullElse(body.groupId(), "")),
                new Check<>(DESCRIBE_SHARE_GROUP_OFFSETS, ShareGroupGuards::describeOffsets),
                new Check<>(ALTER_SHARE_GROUP_OFFSETS, ShareGroupGuards::alterOffsets),
                new Check<>(DELETE_SHARE_GROUP_OFFSETS, ShareGroupGuards::deleteOffsets));
    }

    private static Admission<ShareGroupHeartbeatResponseData> heartbeat(
            ApiRequest<ShareGroupHeartbeatRequestData> request) {
        ShareGroupHeartbeatRequestData body = request.body();
        return GroupGuards.member(request, SHARE_GROUP_HEARTBEAT, body.groupId(), body.subscribedTopicNames());
    }

    /** As in Kafka, a client learns nothing of a group whose members are assigned a topic that it may not know. */
    private static Admission<ShareGroupDescribeResponseData> describe(
            ApiRequest<ShareGroupDescribeRequestData> request) {
        Permissions may = request.permissions();
        List<DescribedGroup> refused = new ArrayList<>();
        request.body().groupIds().removeIf(group -> {
            Errors error = PermissionTable.authorizeGroup(request, SHARE_GROUP_DESCRIBE, AclOperation.DESCRIBE, group);
            if (error != Errors.NONE) {
                refused.add(new DescribedGroup().setGroupId(group).setErrorCode(error.code()));
            }
            return error != Errors.NONE;
        });
        return new Admission.Amended<>(response -> response.setGroups(PermissionTable.concat(
                response.groups().stream().map(group -> shown(group, may)).toList(), refused)));
    }

    private static DescribedGroup shown(DescribedGroup group, Permissions may) {
        boolean allowed = group.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(ShareGroupDescribeResponseData.TopicPartitions::topicName)
                .distinct()
                .allMatch(topic ->
                        may.allow(SHARE_GROUP_DESCRIBE.name, AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        if (!allowed) {
            return new DescribedGroup()
                    .setGroupId(group.groupId())
                    .setErrorCode(HIDDEN.code())
                    .setErrorMessage(GroupDescriptions.HIDDEN_TOPICS);
        }
        group.members()
                .forEach(member -> member.setSubscribedTopicNames(member.subscribedTopicNames().stream()
                        .filter(GroupDescriptions.shownTo(may))
                        .toList()));
        return group.setAuthorizedOperations(
                TopicGuards.operations(may, group.authorizedOperations(), ResourceType.GROUP, group.groupId()));
    }

    private static Admission<DescribeShareGroupOffsetsResponseData> describeOffsets(
            ApiRequest<DescribeShareGroupOffsetsRequestData> request) {
        Predicate<String> shown = GroupDescriptions.shownTo(request.permissions());
        List<DescribeShareGroupOffsetsResponseGroup> refused = new ArrayList<>();
        Map<String, List<DescribeShareGroupOffsetsResponseTopic>> refusedTopics = new HashMap<>();
        request.body().groups().removeIf(group -> {
            Errors error = PermissionTable.authorizeGroup(
                    request, DESCRIBE_SHARE_GROUP_OFFSETS, AclOperation.DESCRIBE, group.groupId());
            if (error == Errors.NONE) {
                refusedTopics.put(group.groupId(), refuseTopics(request, group));
            } else {
                refused.add(new DescribeShareGroupOffsetsResponseGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(error.code()));
            }
            return error != Errors.NONE;
        });
        return new Admission.Amended<>(response -> {
            for (DescribeShareGroupOffsetsResponseGroup group : response.groups()) {
                if (group.errorCode() == Errors.NONE.code()) {
                    group.setTopics(PermissionTable.concat(
                            group.topics().stream()
                                    .filter(topic -> shown.test(topic.topicName()))
                                    .toList(),
                            refusedTopics.getOrDefault(group.groupId(), List.of())));
                }
            }
            response.setGroups(PermissionTable.concat(response.groups(), refused));
        });
    }

    private static List<DescribeShareGroupOffsetsResponseTopic> refuseTopics(
            ApiRequest<?> request, DescribeShareGroupOffsetsRequestGroup group) {
        List<DescribeShareGroupOffsetsResponseTopic> refused = new ArrayList<>();
        if (group.topics() != null) {
            group.topics().removeIf(topic -> {
                boolean hidden =
                        isRefused(request, DESCRIBE_SHARE_GROUP_OFFSETS, AclOperation.DESCRIBE, topic.topicName());
                if (hidden) {
                    refused.add(new DescribeShareGroupOffsetsResponseTopic()
                            .setTopicName(topic.topicName())
                            .setPartitions(topic.partitions().stream()
                                    .map(number -> new DescribeShareGroupOffsetsResponsePartition()
                                            .setPartitionIndex(number)
                                            .setStartOffset(-1)
                                            .setErrorCode(HIDDEN.code())
                                            .setErrorMessage(HIDDEN.message()))
                                    .toList()));
                }
                return hidden;
            });
        }
        return refused;
    }

    private static Admission<AlterShareGroupOffsetsResponseData> alterOffsets(
            ApiRequest<AlterShareGroupOffsetsRequestData> request) {
        Errors group = PermissionTable.authorizeGroup(
                request,
                ALTER_SHARE_GROUP_OFFSETS,
                AclOperation.READ,
                request.body().groupId());
        if (group != Errors.NONE) {
            return new Admission.Refused<>(group);
        }
        List<AlterShareGroupOffsetsResponseTopic> refused = new ArrayList<>();
        for (Iterator<AlterShareGroupOffsetsRequestTopic> topics =
                        request.body().topics().iterator();
                topics.hasNext(); ) {
            AlterShareGroupOffsetsRequestTopic topic = topics.next();
            if (isRefused(request, ALTER_SHARE_GROUP_OFFSETS, AclOperation.READ, topic.topicName())) {
                topics.remove();
                refused.add(new AlterShareGroupOffsetsResponseTopic()
                        .setTopicName(topic.topicName())
                        .setPartitions(topic.partitions().stream()
                                .map(partition -> new AlterShareGroupOffsetsResponsePartition()
                                        .setPartitionIndex(partition.partitionIndex())
                                        .setErrorCode(HIDDEN.code())
                                        .setErrorMessage(HIDDEN.message()))
                                .toList()));
            }
        }
        return new Admission.Amended<>(response -> {
            if (response.errorCode() == Errors.NONE.code()) {
                response.responses().addAll(refused);
            }
        });
    }

    private static Admission<DeleteShareGroupOffsetsResponseData> deleteOffsets(
            ApiRequest<DeleteShareGroupOffsetsRequestData> request) {
        Errors group = PermissionTable.authorizeGroup(
                request,
                DELETE_SHARE_GROUP_OFFSETS,
                AclOperation.DELETE,
                request.body().groupId());
        if (group != Errors.NONE) {
            return new Admission.Refused<>(group);
        }
        List<DeleteShareGroupOffsetsResponseTopic> refused = new ArrayList<>();
        request.body().topics().removeIf(topic -> {
            boolean hidden = isRefused(request, DELETE_SHARE_GROUP_OFFSETS, AclOperation.READ, topic.topicName());
            if (hidden) {
                refused.add(new DeleteShareGroupOffsetsResponseTopic()
                        .setTopicName(topic.topicName())
                        .setErrorCode(HIDDEN.code())
                        .setErrorMessage(HIDDEN.message()));
            }
            return hidden;
        });
        return new Admission.Amended<>(response -> {
            if (response.errorCode() == Errors.NONE.code()) {
                response.setResponses(PermissionTable.concat(response.responses(), refused));
            }
        });
    }

    private static boolean isRefused(ApiRequest<?> request, ApiKeys api, AclOperation operation, String topic) {
        return PermissionTable.authorizeTopic(request, api, operation, topic) != Errors.NONE;
    }
}
