package barnabas.gateway.admin;

import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Answers ListPartitionReassignments (KIP-455) with the partitions whose replicas are moving. The client names
 * partitions or asks for all.
 */
final class ListPartitionReassignmentsHandler
        implements ApiHandler<ListPartitionReassignmentsRequestData, ListPartitionReassignmentsResponseData> {
    private final AdminContext context;

    ListPartitionReassignmentsHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.LIST_PARTITION_REASSIGNMENTS;
    }

    @Override
    public void handle(
            ApiRequest<ListPartitionReassignmentsRequestData> request,
            Reply<ListPartitionReassignmentsResponseData> reply) {
        MetadataImage image = context.metadata().image();
        ListPartitionReassignmentsResponseData response = new ListPartitionReassignmentsResponseData();
        List<ListPartitionReassignmentsTopics> asked = request.body().topics();
        if (asked == null) {
            image.moving().stream()
                    .map(PartitionId::topicId)
                    .distinct()
                    .map(image::topic)
                    .filter(Objects::nonNull)
                    .forEach(topic -> add(response, topic, partition -> true));
        } else {
            Map<String, Set<Integer>> partitions = new LinkedHashMap<>();
            asked.forEach(one -> partitions
                    .computeIfAbsent(one.name(), name -> new HashSet<>())
                    .addAll(one.partitionIndexes()));
            partitions.forEach((name, numbers) -> {
                TopicImage topic = image.topic(name);
                if (topic != null) {
                    add(response, topic, numbers::contains);
                }
            });
        }
        reply.send(response);
    }

    private static void add(ListPartitionReassignmentsResponseData response, TopicImage topic, IntPredicate asked) {
        List<OngoingPartitionReassignment> moving = topic.partitions().stream()
                .filter(partition -> partition.isMoving() && asked.test(partition.partition()))
                .map(ListPartitionReassignmentsHandler::moving)
                .toList();
        if (!moving.isEmpty()) {
            response.topics()
                    .add(new OngoingTopicReassignment().setName(topic.name()).setPartitions(moving));
        }
    }

    private static OngoingPartitionReassignment moving(PartitionImage partition) {
        return new OngoingPartitionReassignment()
                .setPartitionIndex(partition.partition())
                .setReplicas(BrokerId.numbers(partition.replicas()))
                .setAddingReplicas(BrokerId.numbers(partition.adding()))
                .setRemovingReplicas(BrokerId.numbers(partition.removing()));
    }
}
