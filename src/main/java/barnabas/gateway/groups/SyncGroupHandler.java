package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Handles SyncGroup. In a classic group, the response waits until the assignment of the group's leader is stored. */
final class SyncGroupHandler implements ApiHandler<SyncGroupRequestData, SyncGroupResponseData> {
    private final GroupContext context;

    SyncGroupHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.SYNC_GROUP;
    }

    @Override
    public void handle(ApiRequest<SyncGroupRequestData> request, Reply<SyncGroupResponseData> reply) {
        Answers.send(
                context.ask(new GroupRequest.Sync(request.body()), request), SyncGroupResponseData.class::cast, reply);
    }
}
