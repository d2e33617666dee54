package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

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
                context.ask(new GroupRequest.AlterShareOffsets(request.body()), request),
                AlterShareGroupOffsetsResponseData.class::cast,
                reply);
    }
}
