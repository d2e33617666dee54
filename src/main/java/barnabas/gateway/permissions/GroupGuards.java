package barnabas.gateway.permissions;

import static org.apache.kafka.common.protocol.ApiKeys.CONSUMER_GROUP_HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.FIND_COORDINATOR;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_DELETE;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FETCH;

import barnabas.access.Permissions;
import barnabas.gateway.Admission;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Guard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartitionCollection;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** The rules for requests about consumer groups that also concern topics, or several groups. */
final class GroupGuards {
    private static final short SEVERAL_COORDINATORS_SINCE = 4;
    private static final short SEVERAL_GROUPS_SINCE = 8;

    private final PermissionTable table;
    private final PartsGuard<
                    OffsetCommitRequestData,
                    OffsetCommitResponseData,
                    OffsetCommitRequestTopic,
                    OffsetCommitResponseTopic>
            commit;
    private final PartsGuard<FindCoordinatorRequestData, FindCoordinatorResponseData, String, Coordinator> coordinators;

    GroupGuards(PermissionTable table) {
        this.table = table;
        this.commit = new PartsGuard<>(
                OFFSET_COMMIT,
                OffsetCommitRequestData::topics,
                OffsetCommitResponseData::topics,
                (response, refused) -> response.setTopics(PermissionTable.concat(response.topics(), refused)),
                (request, topic) ->
                        table.authorizeTopic(request, OFFSET_COMMIT, AclOperation.READ, topic.name(), topic.topicId()));
        this.coordinators = new PartsGuard<>(
                FIND_COORDINATOR,
                FindCoordinatorRequestData::coordinatorKeys,
                FindCoordinatorResponseData::coordinators,
                (response, refused) ->
                        response.setCoordinators(PermissionTable.concat(response.coordinators(), refused)),
                GroupGuards::authorizeCoordinator);
    }

    List<Guard<?, ?>> all() {
        return List.of(
                new Check<>(OFFSET_COMMIT, this::commit),
                new Check<>(OFFSET_FETCH, this::fetch),
                new Check<>(OFFSET_DELETE, GroupGuards::delete),
                new Check<>(FIND_COORDINATOR, this::findCoordinator),
                new Check<>(CONSUMER_GROUP_HEARTBEAT, GroupGuards::heartbeat),
                new Check<>(LIST_GROUPS, GroupGuards::list));
    }

    // members

    private static Admission<ConsumerGroupHeartbeatResponseData> heartbeat(
            ApiRequest<ConsumerGroupHeartbeatRequestData> request) {
        ConsumerGroupHeartbeatRequestData body = request.body();
        return member(request, CONSUMER_GROUP_HEARTBEAT, body.groupId(), body.subscribedTopicNames());
    }

    /** @param topics null if the member's subscription has not changed */
    static <A extends ApiMessage> Admission<A> member(
            ApiRequest<?> request, ApiKeys api, String group, @Nullable List<String> topics) {
        Errors error = PermissionTable.authorizeGroup(request, api, AclOperation.READ, group);
        if (error == Errors.NONE && topics != null) {
            error = topics.stream()
                    .map(topic -> PermissionTable.authorizeTopic(request, api, AclOperation.DESCRIBE, topic))
                    .filter(refused -> refused != Errors.NONE)
                    .findFirst()
                    .orElse(Errors.NONE);
        }
        return PermissionTable.admitUnless(error);
    }

    private Admission<FindCoordinatorResponseData> findCoordinator(ApiRequest<FindCoordinatorRequestData> request) {
        return request.version() < SEVERAL_COORDINATORS_SINCE
                ? PermissionTable.admitUnless(
                        authorizeCoordinator(request, request.body().key()))
                : coordinators.admit(request);
    }

    private static Errors authorizeCoordinator(ApiRequest<FindCoordinatorRequestData> request, String key) {
        byte type = request.body().keyType();
        if (type == CoordinatorType.GROUP.id()) {
            return PermissionTable.authorizeGroup(request, FIND_COORDINATOR, AclOperation.DESCRIBE, key);
        }
        if (type == CoordinatorType.TRANSACTION.id()) {
            return request.permissions()
                            .allow(FIND_COORDINATOR.name, AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, key)
                    ? Errors.NONE
                    : Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        return type == CoordinatorType.SHARE.id()
                ? PermissionTable.authorizeCluster(request, FIND_COORDINATOR, AclOperation.CLUSTER_ACTION)
                : Errors.NONE;
    }

    // offsets

    private Admission<OffsetCommitResponseData> commit(ApiRequest<OffsetCommitRequestData> request) {
        Errors group = PermissionTable.authorizeGroup(
                request, OFFSET_COMMIT, AclOperation.READ, request.body().groupId());
        return group == Errors.NONE ? commit.admit(request) : new Admission.Refused<>(group);
    }

    private static Admission<OffsetDeleteResponseData> delete(ApiRequest<OffsetDeleteRequestData> request) {
        Errors group = PermissionTable.authorizeGroup(
                request, OFFSET_DELETE, AclOperation.DELETE, request.body().groupId());
        if (group != Errors.NONE) {
            return new Admission.Refused<>(group);
        }
        List<OffsetDeleteResponseTopic> refused = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : List.copyOf(request.body().topics())) {
            if (PermissionTable.authorizeTopic(request, OFFSET_DELETE, AclOperation.READ, topic.name())
                    != Errors.NONE) {
                request.body().topics().remove(topic);
                OffsetDeleteResponsePartitionCollection partitions = new OffsetDeleteResponsePartitionCollection();
                topic.partitions()
                        .forEach(partition -> partitions.add(new OffsetDeleteResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())));
                refused.add(
                        new OffsetDeleteResponseTopic().setName(topic.name()).setPartitions(partitions));
            }
        }
        return refused.isEmpty()
                ? new Admission.Granted<>()
                : new Admission.Amended<>(response -> response.topics().addAll(refused));
    }

    private Admission<OffsetFetchResponseData> fetch(ApiRequest<OffsetFetchRequestData> request) {
        return request.version() < SEVERAL_GROUPS_SINCE ? fetchOne(request) : fetchSeveral(request);
    }

    private static Admission<OffsetFetchResponseData> fetchOne(ApiRequest<OffsetFetchRequestData> request) {
        OffsetFetchRequestData body = request.body();
        Errors group = PermissionTable.authorizeGroup(request, OFFSET_FETCH, AclOperation.DESCRIBE, body.groupId());
        if (group != Errors.NONE) {
            return new Admission.Refused<>(group);
        }
        Permissions may = request.permissions();
        List<OffsetFetchRequestTopic> topics = body.topics();
        if (topics == null) {
            return new Admission.Amended<>(response -> response.setTopics(response.topics().stream()
                    .filter(topic -> may.mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name()))
                    .toList()));
        }
        List<OffsetFetchResponseTopic> refused = new ArrayList<>();
        topics.removeIf(topic -> {
            boolean allowed = PermissionTable.authorizeTopic(request, OFFSET_FETCH, AclOperation.DESCRIBE, topic.name())
                    == Errors.NONE;
            if (!allowed) {
                refused.add(new OffsetFetchResponseTopic()
                        .setName(topic.name())
                        .setPartitions(topic.partitionIndexes().stream()
                                .map(index -> new OffsetFetchResponsePartition()
                                        .setPartitionIndex(index)
                                        .setCommittedOffset(-1)
                                        .setMetadata("")
                                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()))
                                .toList()));
            }
            return !allowed;
        });
        return refused.isEmpty()
                ? new Admission.Granted<>()
                : new Admission.Amended<>(
                        response -> response.setTopics(PermissionTable.concat(response.topics(), refused)));
    }

    private Admission<OffsetFetchResponseData> fetchSeveral(ApiRequest<OffsetFetchRequestData> request) {
        Permissions may = request.permissions();
        List<OffsetFetchResponseGroup> refused = new ArrayList<>();
        Map<String, List<OffsetFetchResponseTopics>> refusedTopics = new HashMap<>();
        request.body().groups().removeIf(group -> {
            Errors error =
                    PermissionTable.authorizeGroup(request, OFFSET_FETCH, AclOperation.DESCRIBE, group.groupId());
            if (error == Errors.NONE) {
                refusedTopics.put(group.groupId(), refuseTopics(request, group));
            } else {
                refused.add(new OffsetFetchResponseGroup()
                        .setGroupId(group.groupId())
                        .setErrorCode(error.code()));
            }
            return error != Errors.NONE;
        });
        return new Admission.Amended<>(response -> {
            for (OffsetFetchResponseGroup group : response.groups()) {
                Stream<OffsetFetchResponseTopics> seen = group.topics().stream().filter(topic -> {
                    String name = topic.topicId().equals(Uuid.ZERO_UUID) ? topic.name() : table.nameOf(topic.topicId());
                    return name == null || may.mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, name);
                });
                group.setTopics(Stream.concat(seen, refusedTopics.getOrDefault(group.groupId(), List.of()).stream())
                        .toList());
            }
            response.setGroups(PermissionTable.concat(response.groups(), refused));
        });
    }

    private List<OffsetFetchResponseTopics> refuseTopics(
            ApiRequest<OffsetFetchRequestData> request, OffsetFetchRequestGroup group) {
        List<OffsetFetchResponseTopics> refused = new ArrayList<>();
        List<OffsetFetchRequestTopics> topics = group.topics();
        if (topics != null) {
            topics.removeIf(topic -> {
                Errors error = table.authorizeTopic(
                        request, OFFSET_FETCH, AclOperation.DESCRIBE, topic.name(), topic.topicId());
                if (error != Errors.NONE) {
                    refused.add(new OffsetFetchResponseTopics()
                            .setName(topic.name())
                            .setTopicId(topic.topicId())
                            .setPartitions(topic.partitionIndexes().stream()
                                    .map(index -> new OffsetFetchResponsePartitions()
                                            .setPartitionIndex(index)
                                            .setCommittedOffset(-1)
                                            .setMetadata("")
                                            .setErrorCode(error.code()))
                                    .toList()));
                }
                return error != Errors.NONE;
            });
        }
        return refused;
    }

    // lists

    private static Admission<ListGroupsResponseData> list(ApiRequest<ListGroupsRequestData> request) {
        Permissions may = request.permissions();
        return may.mayKnowOf(AclOperation.DESCRIBE, ResourceType.CLUSTER, Permissions.CLUSTER)
                ? new Admission.Granted<>()
                : new Admission.Amended<>(response -> response.setGroups(response.groups().stream()
                        .filter(group -> may.mayKnowOf(AclOperation.DESCRIBE, ResourceType.GROUP, group.groupId()))
                        .toList()));
    }
}
