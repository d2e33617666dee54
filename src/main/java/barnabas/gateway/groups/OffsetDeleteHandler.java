package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles OffsetDelete (KIP-496): deletes a group's offsets of topics to which it is not subscribed. */
final class OffsetDeleteHandler implements ApiHandler<OffsetDeleteRequestData, OffsetDeleteResponseData> {
    private final GroupContext context;

    OffsetDeleteHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.OFFSET_DELETE;
    }

    @Override
    public void handle(ApiRequest<OffsetDeleteRequestData> request, Reply<OffsetDeleteResponseData> reply) {
        MetadataImage image = context.metadata().image();
        Answers.send(
                context.ask(new GroupRequest.DeleteOffsets(request.body()), request)
                        .thenApply(OffsetDeleteResponseData.class::cast),
                response -> {
                    for (OffsetDeleteResponseTopic topic : response.topics()) {
                        markUnknown(topic, image.topic(topic.name()));
                        if (topic.partitions().stream()
                                .anyMatch(partition -> partition.errorCode() == Errors.NONE.code())) {
                            request.changes(context.auditLog())
                                    .offsetsDeleted(request.body().groupId(), topic.name());
                        }
                    }
                    return response;
                },
                reply);
    }

    private static void markUnknown(OffsetDeleteResponseTopic topic, @Nullable TopicImage existing) {
        topic.partitions().forEach(partition -> {
            boolean exists = existing != null && existing.partition(partition.partitionIndex()) != null;
            if (partition.errorCode() == Errors.NONE.code() && !exists) {
                partition.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            }
        });
    }
}
