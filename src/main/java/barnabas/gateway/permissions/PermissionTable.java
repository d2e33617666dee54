package barnabas.gateway.permissions;

import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.protocol.ApiKeys.ADD_RAFT_VOTER;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_CLIENT_QUOTAS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_REPLICA_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_USER_SCRAM_CREDENTIALS;
import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.CREATE_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_GROUPS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_RECORDS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_ACLS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CLIENT_QUOTAS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_PRODUCERS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_QUORUM;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS;
import static org.apache.kafka.common.protocol.ApiKeys.ELECT_LEADERS;
import static org.apache.kafka.common.protocol.ApiKeys.FETCH;
import static org.apache.kafka.common.protocol.ApiKeys.HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.INCREMENTAL_ALTER_CONFIGS;
import static org.apache.kafka.common.protocol.ApiKeys.JOIN_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LEAVE_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_CONFIG_RESOURCES;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_OFFSETS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.OFFSET_FOR_LEADER_EPOCH;
import static org.apache.kafka.common.protocol.ApiKeys.REMOVE_RAFT_VOTER;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_AUTHENTICATE;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_HANDSHAKE;
import static org.apache.kafka.common.protocol.ApiKeys.SYNC_GROUP;
import static org.apache.kafka.common.protocol.ApiKeys.UNREGISTER_BROKER;
import static org.apache.kafka.common.protocol.ApiKeys.UPDATE_FEATURES;

import barnabas.access.Permissions;
import barnabas.gateway.Admission;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Guard;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * What each API requires of a client, as in Apache Kafka. Rules that need more than a line are in {@link TopicGuards},
 * {@link GroupGuards}, {@link GroupDescriptions}, {@link ShareGroupGuards} and {@link TransactionGuards}.
 */
public final class PermissionTable {
    private final Supplier<MetadataImage> image;

    private PermissionTable(Supplier<MetadataImage> image) {
        this.image = image;
    }

    /**
     * One guard for each API that Barnabas serves.
     *
     * @param autoCreate whether the broker creates a topic that a client asks for
     */
    public static List<Guard<?, ?>> create(Supplier<MetadataImage> image, boolean autoCreate) {
        PermissionTable table = new PermissionTable(image);
        List<Guard<?, ?>> guards = new ArrayList<>();
        guards.addAll(table.ofTopics());
        guards.addAll(new TopicGuards(table, autoCreate).all());
        guards.addAll(table.ofGroups());
        guards.addAll(new GroupGuards(table).all());
        guards.addAll(GroupDescriptions.all());
        guards.addAll(ShareGroupGuards.all());
        guards.addAll(TransactionGuards.all());
        guards.addAll(ofConfigs());
        guards.addAll(ofTheCluster());
        guards.addAll(ofEverybody());
        return guards;
    }

    private List<Guard<?, ?>> ofTopics() {
        return List.of(
                new PartsGuard<>(
                        LIST_OFFSETS,
                        ListOffsetsRequestData::topics,
                        ListOffsetsResponseData::topics,
                        (response, refused) -> response.setTopics(concat(response.topics(), refused)),
                        (request, topic) -> authorizeTopic(request, LIST_OFFSETS, DESCRIBE, topic.name())),
                new PartsGuard<>(
                        OFFSET_FOR_LEADER_EPOCH,
                        OffsetForLeaderEpochRequestData::topics,
                        OffsetForLeaderEpochResponseData::topics,
                        (response, refused) -> response.topics().addAll(refused),
                        (request, topic) -> authorizeTopic(request, OFFSET_FOR_LEADER_EPOCH, DESCRIBE, topic.topic())),
                new PartsGuard<>(
                        DESCRIBE_PRODUCERS,
                        DescribeProducersRequestData::topics,
                        DescribeProducersResponseData::topics,
                        (response, refused) -> response.setTopics(concat(response.topics(), refused)),
                        (request, topic) -> authorizeTopic(request, DESCRIBE_PRODUCERS, READ, topic.name())),
                new PartsGuard<>(
                        CREATE_PARTITIONS,
                        CreatePartitionsRequestData::topics,
                        CreatePartitionsResponseData::results,
                        (response, refused) -> response.setResults(concat(response.results(), refused)),
                        (request, topic) -> authorizeTopic(request, CREATE_PARTITIONS, ALTER, topic.name())),
                new PartsGuard<>(
                        DELETE_RECORDS,
                        DeleteRecordsRequestData::topics,
                        DeleteRecordsResponseData::topics,
                        (response, refused) -> response.topics().addAll(refused),
                        (request, topic) -> authorizeTopic(request, DELETE_RECORDS, DELETE, topic.name())));
    }

    private List<Guard<?, ?>> ofGroups() {
        return List.of(
                ofGroup(JOIN_GROUP, JoinGroupRequestData::groupId),
                ofGroup(SYNC_GROUP, SyncGroupRequestData::groupId),
                ofGroup(HEARTBEAT, HeartbeatRequestData::groupId),
                ofGroup(LEAVE_GROUP, LeaveGroupRequestData::groupId),
                new PartsGuard<>(
                        DELETE_GROUPS,
                        DeleteGroupsRequestData::groupsNames,
                        DeleteGroupsResponseData::results,
                        (response, refused) -> response.results().addAll(refused),
                        (request, group) -> authorizeGroup(request, DELETE_GROUPS, DELETE, group)));
    }

    static <Q extends ApiMessage> Guard<Q, ApiMessage> ofGroup(ApiKeys api, Function<Q, String> group) {
        return new Check<>(
                api, request -> admitUnless(authorizeGroup(request, api, READ, group.apply(request.body()))));
    }

    private static List<Guard<?, ?>> ofConfigs() {
        return List.of(
                new PartsGuard<>(
                        ApiKeys.DESCRIBE_CONFIGS,
                        DescribeConfigsRequestData::resources,
                        DescribeConfigsResponseData::results,
                        (response, refused) -> response.setResults(concat(response.results(), refused)),
                        (request, resource) -> authorizeConfigs(
                                request,
                                ApiKeys.DESCRIBE_CONFIGS,
                                DESCRIBE_CONFIGS,
                                resource.resourceType(),
                                resource.resourceName())),
                new PartsGuard<>(
                        ApiKeys.ALTER_CONFIGS,
                        AlterConfigsRequestData::resources,
                        AlterConfigsResponseData::responses,
                        (response, refused) -> response.setResponses(concat(response.responses(), refused)),
                        (request, resource) -> authorizeConfigs(
                                request,
                                ApiKeys.ALTER_CONFIGS,
                                ALTER_CONFIGS,
                                resource.resourceType(),
                                resource.resourceName())),
                new PartsGuard<>(
                        INCREMENTAL_ALTER_CONFIGS,
                        IncrementalAlterConfigsRequestData::resources,
                        IncrementalAlterConfigsResponseData::responses,
                        (response, refused) -> response.setResponses(concat(response.responses(), refused)),
                        (request, resource) -> authorizeConfigs(
                                request,
                                INCREMENTAL_ALTER_CONFIGS,
                                ALTER_CONFIGS,
                                resource.resourceType(),
                                resource.resourceName())));
    }

    /** Configs of brokers, loggers and client metrics belong to the cluster. */
    private static Errors authorizeConfigs(
            ApiRequest<?> request, ApiKeys api, AclOperation operation, byte type, String name) {
        if (type == ConfigResource.Type.TOPIC.id()) {
            return authorizeTopic(request, api, operation, name);
        }
        return type == ConfigResource.Type.GROUP.id()
                ? authorizeGroup(request, api, operation, name)
                : authorizeCluster(request, api, operation);
    }

    private static List<Guard<?, ?>> ofTheCluster() {
        List<Guard<?, ?>> guards = new ArrayList<>();
        for (ApiKeys api : List.of(
                DESCRIBE_LOG_DIRS,
                DESCRIBE_QUORUM,
                LIST_PARTITION_REASSIGNMENTS,
                DESCRIBE_ACLS,
                DESCRIBE_USER_SCRAM_CREDENTIALS)) {
            guards.add(onCluster(api, DESCRIBE));
        }
        for (ApiKeys api : List.of(
                ELECT_LEADERS,
                ALTER_PARTITION_REASSIGNMENTS,
                ALTER_REPLICA_LOG_DIRS,
                CREATE_ACLS,
                DELETE_ACLS,
                ALTER_USER_SCRAM_CREDENTIALS,
                UPDATE_FEATURES,
                UNREGISTER_BROKER,
                ADD_RAFT_VOTER,
                REMOVE_RAFT_VOTER)) {
            guards.add(onCluster(api, ALTER));
        }
        guards.add(onCluster(DESCRIBE_CLIENT_QUOTAS, DESCRIBE_CONFIGS));
        guards.add(onCluster(ALTER_CLIENT_QUOTAS, ALTER_CONFIGS));
        guards.add(onCluster(LIST_CONFIG_RESOURCES, DESCRIBE_CONFIGS));
        return guards;
    }

    private static Guard<ApiMessage, ApiMessage> onCluster(ApiKeys api, AclOperation operation) {
        ApiException refusal = Errors.CLUSTER_AUTHORIZATION_FAILED.exception(
                "Request " + api.name + " needs " + operation + " permission.");
        return new Check<>(
                api,
                request -> authorizeCluster(request, api, operation) == Errors.NONE
                        ? new Admission.Granted<>()
                        : new Admission.Refused<>(refusal));
    }

    /** Fetch checks each partition when it reads it, because a session does not repeat its topics (KIP-227). */
    private static List<Guard<?, ?>> ofEverybody() {
        List<Guard<?, ?>> guards = new ArrayList<>();
        for (ApiKeys api : List.of(API_VERSIONS, SASL_HANDSHAKE, SASL_AUTHENTICATE, FETCH, LIST_TRANSACTIONS)) {
            guards.add(new Check<ApiMessage, ApiMessage>(api, request -> new Admission.Granted<>()));
        }
        return guards;
    }

    static <A extends ApiMessage> Admission<A> admitUnless(Errors error) {
        return error == Errors.NONE ? new Admission.Granted<>() : new Admission.Refused<>(error);
    }

    static Errors authorizeCluster(ApiRequest<?> request, ApiKeys api, AclOperation operation) {
        return request.permissions().allowOnCluster(api.name, operation)
                ? Errors.NONE
                : Errors.CLUSTER_AUTHORIZATION_FAILED;
    }

    static Errors authorizeGroup(ApiRequest<?> request, ApiKeys api, AclOperation operation, String group) {
        return request.permissions().allow(api.name, operation, ResourceType.GROUP, group)
                ? Errors.NONE
                : Errors.GROUP_AUTHORIZATION_FAILED;
    }

    static Errors authorizeTopic(ApiRequest<?> request, ApiKeys api, AclOperation operation, String topic) {
        return request.permissions().allow(api.name, operation, ResourceType.TOPIC, topic)
                ? Errors.NONE
                : Errors.TOPIC_AUTHORIZATION_FAILED;
    }

    /** The same for a topic that is named by its id. If there is none with this id, the handler says so. */
    Errors authorizeTopic(ApiRequest<?> request, ApiKeys api, AclOperation operation, @Nullable String name, Uuid id) {
        String known = id.equals(Uuid.ZERO_UUID) ? name : nameOf(id);
        return known == null ? Errors.NONE : authorizeTopic(request, api, operation, known);
    }

    @Nullable String nameOf(Uuid topic) {
        TopicImage known = image.get().topic(topic);
        return known == null ? null : known.name();
    }

    boolean exists(String topic) {
        return image.get().topic(topic) != null;
    }

    /** Whether the client may create a topic: by a permission on the cluster, or on the topic. */
    static Errors authorizeCreation(ApiRequest<?> request, ApiKeys api, String topic) {
        return request.permissions().rulesAllow(CREATE, ResourceType.CLUSTER, Permissions.CLUSTER)
                ? Errors.NONE
                : authorizeTopic(request, api, CREATE, topic);
    }

    /** Lists of responses may be immutable. */
    static <R> List<R> concat(Collection<R> answered, Collection<R> refused) {
        List<R> all = new ArrayList<>(answered);
        all.addAll(refused);
        return all;
    }
}
