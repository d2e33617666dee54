package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Handles ConsumerGroupHeartbeat (KIP-848): a member joins, stays or leaves, and gets its assignment. */
final class ConsumerGroupHeartbeatHandler
        implements ApiHandler<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData> {
    private final GroupContext context;

    ConsumerGroupHeartbeatHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public void handle(
            ApiRequest<ConsumerGroupHeartbeatRequestData> request, Reply<ConsumerGroupHeartbeatResponseData> reply) {
        Answers.send(
                context.ask(new GroupRequest.ConsumerHeartbeat(request.body()), request),
                ConsumerGroupHeartbeatResponseData.class::cast,
                reply);
    }
}
