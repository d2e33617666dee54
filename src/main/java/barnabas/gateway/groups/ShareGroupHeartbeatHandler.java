package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.ShareHeartbeats;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Handles ShareGroupHeartbeat (KIP-932): a member joins, stays or leaves, and gets its assignment. */
final class ShareGroupHeartbeatHandler
        implements ApiHandler<ShareGroupHeartbeatRequestData, ShareGroupHeartbeatResponseData> {

    private final GroupContext context;

    ShareGroupHeartbeatHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.SHARE_GROUP_HEARTBEAT;
    }

    @Override
    public void handle(
            ApiRequest<ShareGroupHeartbeatRequestData> request, Reply<ShareGroupHeartbeatResponseData> reply) {
        Answers.send(
                context.ask(ShareHeartbeats.request(request.body()), request),
                answer -> ShareHeartbeats.response((ConsumerGroupHeartbeatResponseData) answer),
                reply);
    }
}
