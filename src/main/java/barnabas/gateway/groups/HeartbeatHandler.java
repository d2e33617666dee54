package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Handles Heartbeat: a member shows that it is alive, and learns whether it has to join again. The response may wait
 * until there is news for the member.
 */
final class HeartbeatHandler implements ApiHandler<HeartbeatRequestData, HeartbeatResponseData> {
    private final GroupContext context;

    HeartbeatHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.HEARTBEAT;
    }

    @Override
    public void handle(ApiRequest<HeartbeatRequestData> request, Reply<HeartbeatResponseData> reply) {
        HeartbeatRequestData body = request.body();
        boolean mayWait = context.heartbeatWaitClients().contains(request.software());
        Answers.send(
                context.ask(new GroupRequest.Heartbeat(body, mayWait), request),
                HeartbeatResponseData.class::cast,
                reply);
        reply.onNext(() -> context.ask(new GroupRequest.AnswerHeartbeat(body.groupId(), body.memberId()), request));
    }
}
