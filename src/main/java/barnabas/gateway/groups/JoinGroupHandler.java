package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Handles JoinGroup. In a classic group, the response waits until the next generation begins. */
final class JoinGroupHandler implements ApiHandler<JoinGroupRequestData, JoinGroupResponseData> {
    private final GroupContext context;

    JoinGroupHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.JOIN_GROUP;
    }

    @Override
    public void handle(ApiRequest<JoinGroupRequestData> request, Reply<JoinGroupResponseData> reply) {
        Answers.send(
                context.ask(new GroupRequest.Join(request.body()), request), JoinGroupResponseData.class::cast, reply);
    }
}
