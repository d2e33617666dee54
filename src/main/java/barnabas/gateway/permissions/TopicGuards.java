package barnabas.gateway.permissions;

import static org.apache.kafka.common.protocol.ApiKeys.CREATE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DELETE_TOPICS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_CLUSTER;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;

import barnabas.access.Permissions;
import barnabas.gateway.Admission;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.AuthorizedOperations;
import barnabas.gateway.Guard;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** The rules for requests that write to topics, create, delete or list them. */
final class TopicGuards {
    private static final short NAMELESS_SINCE = 12;
    private static final short DELETE_BY_ID_SINCE = 6;

    private final PermissionTable table;
    private final boolean autoCreate;
    private final PartsGuard<ProduceRequestData, ProduceResponseData, TopicProduceData, TopicProduceResponse> produce;
    private final PartsGuard<MetadataRequestData, MetadataResponseData, MetadataRequestTopic, MetadataResponseTopic>
            metadata;
    private final PartsGuard<
                    DescribeTopicPartitionsRequestData,
                    DescribeTopicPartitionsResponseData,
                    DescribeTopicPartitionsRequestData.TopicRequest,
                    DescribeTopicPartitionsResponseTopic>
            partitions;
    private final PartsGuard<
                    CreateTopicsRequestData,
                    CreateTopicsResponseData,
                    CreateTopicsRequestData.CreatableTopic,
                    CreatableTopicResult>
            creation;

    TopicGuards(PermissionTable table, boolean autoCreate) {
        this.autoCreate = autoCreate;
        this.table = table;
        this.produce = new PartsGuard<>(
                PRODUCE,
                ProduceRequestData::topicData,
                ProduceResponseData::responses,
                (response, refused) -> response.responses().addAll(refused),
                (request, topic) ->
                        table.authorizeTopic(request, PRODUCE, AclOperation.WRITE, topic.name(), topic.topicId()));
        this.metadata = new PartsGuard<>(
                METADATA,
                MetadataRequestData::topics,
                MetadataResponseData::topics,
                (response, refused) -> response.topics().addAll(refused),
                this::authorizeMetadata);
        this.partitions = new PartsGuard<>(
                DESCRIBE_TOPIC_PARTITIONS,
                DescribeTopicPartitionsRequestData::topics,
                DescribeTopicPartitionsResponseData::topics,
                (response, refused) -> response.topics().addAll(refused),
                (request, topic) -> PermissionTable.authorizeTopic(
                        request, DESCRIBE_TOPIC_PARTITIONS, AclOperation.DESCRIBE, topic.name()));
        this.creation = new PartsGuard<>(
                CREATE_TOPICS,
                CreateTopicsRequestData::topics,
                CreateTopicsResponseData::topics,
                (response, refused) -> response.topics().addAll(refused),
                (request, topic) -> PermissionTable.authorizeCreation(request, CREATE_TOPICS, topic.name()));
    }

    List<Guard<?, ?>> all() {
        return List.of(
                new Check<>(PRODUCE, this::produce),
                new Check<>(METADATA, this::metadata),
                new Check<>(DESCRIBE_TOPIC_PARTITIONS, this::describePartitions),
                new Check<>(DESCRIBE_CLUSTER, TopicGuards::describeCluster),
                new Check<>(CREATE_TOPICS, this::create),
                new Check<>(DELETE_TOPICS, this::delete));
    }

    private Admission<ProduceResponseData> produce(ApiRequest<ProduceRequestData> request) {
        if (request.body().acks() != 0) {
            return produce.admit(request);
        }
        for (TopicProduceData topic : request.body().topicData()) {
            if (table.authorizeTopic(request, PRODUCE, AclOperation.WRITE, topic.name(), topic.topicId())
                    != Errors.NONE) {
                return new Admission.Closed<>("produce with acks=0 to a topic without permission");
            }
        }
        return new Admission.Granted<>();
    }

    // what exists

    /** A topic that does not exist may be created by this request, so that needs a permission, too. */
    private Errors authorizeMetadata(ApiRequest<MetadataRequestData> request, MetadataRequestTopic topic) {
        Errors seen = table.authorizeTopic(request, METADATA, AclOperation.DESCRIBE, topic.name(), topic.topicId());
        boolean creates = seen == Errors.NONE
                && autoCreate
                && request.body().allowAutoTopicCreation()
                && topic.name() != null
                && topic.topicId().equals(Uuid.ZERO_UUID)
                && !table.exists(topic.name());
        return creates ? PermissionTable.authorizeCreation(request, METADATA, topic.name()) : seen;
    }

    private Admission<MetadataResponseData> metadata(ApiRequest<MetadataRequestData> request) {
        Permissions may = request.permissions();
        List<MetadataRequestTopic> asked = request.body().topics();
        boolean all = asked == null || (asked.isEmpty() && request.version() == 0);
        List<MetadataResponseTopic> refused = all ? List.of() : metadata.removeRefused(request);
        if (request.version() >= NAMELESS_SINCE) {
            refused.stream()
                    .filter(topic -> !topic.topicId().equals(Uuid.ZERO_UUID))
                    .forEach(topic -> topic.setName(null));
        }
        // Without a topic, version 0 asks for all of them.
        boolean noneLeft = !all && asked.isEmpty() && request.version() == 0;
        // The handler finds no topic by its id for older versions, whose responses need a name for each topic.
        boolean hasIds = !all
                && request.version() >= NAMELESS_SINCE
                && asked.stream().anyMatch(topic -> !topic.topicId().equals(Uuid.ZERO_UUID));
        return new Admission.Amended<>(response -> {
            response.topics().removeIf(topic -> noneLeft || (all && isHidden(may, topic.name())));
            if (hasIds) {
                refuseHidden(response, may);
            }
            for (MetadataResponseTopic topic : response.topics()) {
                topic.setTopicAuthorizedOperations(
                        operations(may, topic.topicAuthorizedOperations(), ResourceType.TOPIC, topic.name()));
            }
            response.topics().addAll(refused);
            response.setClusterAuthorizedOperations(ofCluster(may, response.clusterAuthorizedOperations()));
        });
    }

    /** The handler may have found a topic whose id this broker did not know when the request was checked (rule C10). */
    private static void refuseHidden(MetadataResponseData response, Permissions may) {
        for (MetadataResponseTopic topic : List.copyOf(response.topics())) {
            if (isHidden(may, topic.name())) {
                response.topics().remove(topic);
                response.topics()
                        .add(new MetadataResponseTopic()
                                .setName(null)
                                .setTopicId(topic.topicId())
                                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
            }
        }
    }

    private static boolean isHidden(Permissions may, @Nullable String topic) {
        return topic != null && !may.mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    /** The handler leaves hidden topics out of the list of all, because that must happen BEFORE it is cut into pages. */
    private Admission<DescribeTopicPartitionsResponseData> describePartitions(
            ApiRequest<DescribeTopicPartitionsRequestData> request) {
        Permissions may = request.permissions();
        boolean all = request.body().topics().isEmpty();
        List<DescribeTopicPartitionsResponseTopic> refused = partitions.removeRefused(request);
        boolean noneLeft = !all && request.body().topics().isEmpty();
        return new Admission.Amended<>(response -> {
            if (noneLeft) { // the handler has taken the empty list for all topics
                response.setNextCursor(null).topics().clear();
            }
            for (DescribeTopicPartitionsResponseTopic topic : response.topics()) {
                topic.setTopicAuthorizedOperations(
                        operations(may, topic.topicAuthorizedOperations(), ResourceType.TOPIC, topic.name()));
            }
            response.topics().addAll(refused);
        });
    }

    private static Admission<DescribeClusterResponseData> describeCluster(
            ApiRequest<DescribeClusterRequestData> request) {
        Permissions may = request.permissions();
        return new Admission.Amended<>(response ->
                response.setClusterAuthorizedOperations(ofCluster(may, response.clusterAuthorizedOperations())));
    }

    /** KIP-430: the field keeps its value if the client has not asked for it. */
    static int operations(Permissions may, int possible, ResourceType type, @Nullable String name) {
        return possible == AuthorizedOperations.NOT_ASKED || name == null
                ? possible
                : may.operations(possible, type, name);
    }

    private static int ofCluster(Permissions may, int possible) {
        if (possible == AuthorizedOperations.NOT_ASKED) {
            return possible;
        }
        return may.mayKnowOf(AclOperation.DESCRIBE, ResourceType.CLUSTER, Permissions.CLUSTER)
                ? may.operations(possible, ResourceType.CLUSTER, Permissions.CLUSTER)
                : 0;
    }

    // creation and deletion

    private Admission<CreateTopicsResponseData> create(ApiRequest<CreateTopicsRequestData> request) {
        Permissions may = request.permissions();
        List<CreatableTopicResult> refused = creation.removeRefused(request);
        return new Admission.Amended<>(response -> {
            for (CreatableTopicResult topic : response.topics()) {
                if (topic.errorCode() == Errors.NONE.code()
                        && !may.mayKnowOf(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic.name())) {
                    topic.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                            .setNumPartitions(-1)
                            .setReplicationFactor((short) -1)
                            .setConfigs(List.of());
                }
            }
            response.topics().addAll(refused);
        });
    }

    private Admission<DeleteTopicsResponseData> delete(ApiRequest<DeleteTopicsRequestData> request) {
        DeleteTopicsRequestData body = request.body();
        List<DeleteTopicsResponseData.DeletableTopicResult> refused = new ArrayList<>();
        if (request.version() < DELETE_BY_ID_SINCE) {
            body.topicNames().removeIf(name -> refuseIfDenied(request, name, Uuid.ZERO_UUID, refused));
        } else {
            for (DeleteTopicState topic : List.copyOf(body.topics())) {
                if (refuseIfDenied(request, topic.name(), topic.topicId(), refused)) {
                    body.topics().remove(topic);
                }
            }
        }
        Permissions may = request.permissions();
        Set<Uuid> byId = body.topics().stream()
                .filter(topic -> topic.name() == null)
                .map(DeleteTopicState::topicId)
                .collect(Collectors.toSet());
        return new Admission.Amended<>(response -> {
            response.responses().stream()
                    .filter(topic -> byId.contains(topic.topicId()) && isHidden(may, topic.name()))
                    .forEach(topic -> topic.setName(null));
            response.responses().addAll(refused);
        });
    }

    private boolean refuseIfDenied(
            ApiRequest<DeleteTopicsRequestData> request,
            @Nullable String name,
            Uuid id,
            List<DeleteTopicsResponseData.DeletableTopicResult> refused) {
        String topic = name == null ? table.nameOf(id) : name;
        if (topic == null) {
            return false; // the handler says that there is none
        }
        Permissions may = request.permissions();
        boolean deletes = may.rulesAllow(AclOperation.DELETE, ResourceType.CLUSTER, Permissions.CLUSTER)
                || may.allow(DELETE_TOPICS.name, AclOperation.DELETE, ResourceType.TOPIC, topic);
        if (deletes
                && (name == null || may.allow(DELETE_TOPICS.name, AclOperation.DESCRIBE, ResourceType.TOPIC, topic))) {
            return false;
        }
        refused.add(new DeleteTopicsResponseData.DeletableTopicResult()
                .setName(name == null && isHidden(may, topic) ? null : topic)
                .setTopicId(id)
                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                .setErrorMessage(Errors.TOPIC_AUTHORIZATION_FAILED.message()));
        return true;
    }
}
