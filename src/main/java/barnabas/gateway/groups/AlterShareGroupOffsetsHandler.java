package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import barnabas.model.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Handles AlterShareGroupOffsets: sets where a share group without members begins (rule Q8). */
final class AlterShareGroupOffsetsHandler
        implements ApiHandler<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData> {

    private final GroupContext context;

    AlterShareGroupOffsetsHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
    }

    @Override
    public void handle(
            ApiRequest<AlterShareGroupOffsetsRequestData> request, Reply<AlterShareGroupOffsetsResponseData> reply) {
        Answers.send(
                context.ask(new GroupRequest.AlterShareOffsets(request.body()), request)
                        .thenApply(AlterShareGroupOffsetsResponseData.class::cast),
                response -> {
                    request.changes(context.auditLog())
                            .offsetsReset(request.body().groupId(), stored(request.body(), response));
                    return response;
                },
                reply);
    }

    private static Map<TopicPartition, Long> stored(
            AlterShareGroupOffsetsRequestData request, AlterShareGroupOffsetsResponseData response) {
        Set<TopicPartition> accepted = new HashSet<>();
        response.responses()
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> partition.errorCode() == Errors.NONE.code())
                        .forEach(partition ->
                                accepted.add(new TopicPartition(topic.topicName(), partition.partitionIndex()))));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> offsets.put(
                                new TopicPartition(topic.topicName(), partition.partitionIndex()),
                                partition.startOffset())));
        offsets.keySet().retainAll(accepted);
        return offsets;
    }
}
