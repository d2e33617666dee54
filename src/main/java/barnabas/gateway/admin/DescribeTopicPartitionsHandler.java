package barnabas.gateway.admin;

import barnabas.access.Permissions;
import barnabas.broker.Leaders;
import barnabas.broker.PartitionStatus;
import barnabas.broker.PartitionStatuses;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.AuthorizedOperations;
import barnabas.gateway.Reply;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.InternalTopicNames;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Answers DescribeTopicPartitions (KIP-966) with topics in the order of their names. A response has a limited number of
 * partitions. If there are more, its cursor names the next one. If the request names no topics, it gets all that
 * the client may know of.
 */
final class DescribeTopicPartitionsHandler
        implements ApiHandler<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> {
    /**
     * Limit on partitions in one response, whatever the client asks for. Equals Kafka's
     * max.request.partition.size.limit.
     */
    static final int PARTITIONS_MAX = 2000;

    private static final int NO_LEADER = -1;

    private final AdminContext context;

    DescribeTopicPartitionsHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
    }

    @Override
    public void handle(
            ApiRequest<DescribeTopicPartitionsRequestData> request, Reply<DescribeTopicPartitionsResponseData> reply) {
        DescribeTopicPartitionsRequestData body = request.body();
        DescribeTopicPartitionsRequestData.Cursor cursor = body.cursor();
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        if (cursor != null && cursor.partitionIndex() < 0) {
            response.topics().add(refused(cursor.topicName(), Errors.INVALID_REQUEST));
            reply.send(response);
            return;
        }
        MetadataImage image = context.metadata().image();
        PartitionStatuses statuses = new PartitionStatuses(context.leaders(), image);
        int left = Math.max(1, Math.min(PARTITIONS_MAX, body.responsePartitionLimit()));
        for (String name : names(image, body, request.permissions())) {
            TopicImage topic = image.topic(name);
            if (topic == null) {
                response.topics().add(refused(name, unknown(name)));
            } else {
                left -= add(response, statuses, topic, firstPartition(topic, cursor), left);
            }
            if (response.nextCursor() != null) {
                break;
            }
        }
        reply.send(response);
    }

    private static int firstPartition(TopicImage topic, DescribeTopicPartitionsRequestData.@Nullable Cursor cursor) {
        if (cursor == null || !cursor.topicName().equals(topic.name())) {
            return 0;
        }
        return Math.min(cursor.partitionIndex(), topic.partitions().size());
    }

    /**
     * Adds at most {@code limit} partitions, and sets the cursor if there are more. Returns the number of added
     * partitions.
     */
    private int add(
            DescribeTopicPartitionsResponseData response,
            PartitionStatuses statuses,
            TopicImage topic,
            int first,
            int limit) {
        int end = Math.min(topic.partitions().size(), first + limit);
        if (limit > 0) {
            response.topics().add(describe(statuses, topic, topic.partitions().subList(first, end)));
        }
        if (limit == 0 || end < topic.partitions().size()) {
            response.setNextCursor(new Cursor().setTopicName(topic.name()).setPartitionIndex(end));
        }
        return end - first;
    }

    private static NavigableSet<String> names(
            MetadataImage image, DescribeTopicPartitionsRequestData body, Permissions may) {
        NavigableSet<String> names = new TreeSet<>();
        if (body.topics().isEmpty()) {
            image.topics().keySet().stream()
                    .filter(name -> may.mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, name))
                    .forEach(names::add);
        } else {
            body.topics().stream().map(TopicRequest::name).forEach(names::add);
        }
        return body.cursor() == null ? names : names.tailSet(body.cursor().topicName(), true);
    }

    private static Errors unknown(String name) {
        return Topic.isValid(name) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_TOPIC_EXCEPTION;
    }

    private static DescribeTopicPartitionsResponseTopic refused(String name, Errors error) {
        return new DescribeTopicPartitionsResponseTopic()
                .setName(name)
                .setErrorCode(error.code())
                .setIsInternal(InternalTopicNames.isInternal(name));
    }

    private DescribeTopicPartitionsResponseTopic describe(
            PartitionStatuses statuses, TopicImage topic, List<PartitionImage> partitions) {
        return new DescribeTopicPartitionsResponseTopic()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setIsInternal(InternalTopicNames.isInternal(topic.name()))
                .setTopicAuthorizedOperations(AuthorizedOperations.TOPIC)
                .setPartitions(partitions.stream()
                        .map(partition -> describe(statuses, topic, partition))
                        .toList());
    }

    private DescribeTopicPartitionsResponsePartition describe(
            PartitionStatuses statuses, TopicImage topic, PartitionImage partition) {
        PartitionStatus status = statuses.of(topic, partition);
        DescribeTopicPartitionsResponsePartition answer = new DescribeTopicPartitionsResponsePartition()
                .setPartitionIndex(partition.partition())
                .setReplicaNodes(BrokerId.numbers(partition.replicas()))
                .setIsrNodes(BrokerId.numbers(status.lastInSync()))
                .setOfflineReplicas(BrokerId.numbers(status.offline()))
                .setEligibleLeaderReplicas(List.of())
                .setLastKnownElr(List.of());
        Leaders.Leader leader = status.leader();
        return leader == null
                ? answer.setErrorCode(Errors.LEADER_NOT_AVAILABLE.code()).setLeaderId(NO_LEADER)
                : answer.setLeaderId(leader.broker().value()).setLeaderEpoch(leader.epoch());
    }
}
