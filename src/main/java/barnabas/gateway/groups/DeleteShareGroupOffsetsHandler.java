package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Handles DeleteShareGroupOffsets: a share group without members forgets topics (rule Q8). */
final class DeleteShareGroupOffsetsHandler
        implements ApiHandler<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData> {

    private final GroupContext context;

    DeleteShareGroupOffsetsHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DELETE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public void handle(
            ApiRequest<DeleteShareGroupOffsetsRequestData> request, Reply<DeleteShareGroupOffsetsResponseData> reply) {
        Answers.send(
                context.ask(new GroupRequest.DeleteShareOffsets(request.body()), request)
                        .thenApply(DeleteShareGroupOffsetsResponseData.class::cast),
                response -> {
                    response.responses().stream()
                            .filter(topic -> topic.errorCode() == Errors.NONE.code())
                            .forEach(topic -> request.changes(context.auditLog())
                                    .offsetsDeleted(request.body().groupId(), topic.topicName()));
                    return response;
                },
                reply);
    }
}
