package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import java.util.List;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles LeaveGroup. Since version 3, a request can name several members, each with its own error (KIP-345). Before,
 * there is one member, and its error is that of the response.
 */
final class LeaveGroupHandler implements ApiHandler<LeaveGroupRequestData, LeaveGroupResponseData> {
    private static final short SEVERAL_SINCE = 3;

    private final GroupContext context;

    LeaveGroupHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.LEAVE_GROUP;
    }

    @Override
    public void handle(ApiRequest<LeaveGroupRequestData> request, Reply<LeaveGroupResponseData> reply) {
        LeaveGroupRequestData body = request.body();
        boolean several = request.version() >= SEVERAL_SINCE;
        if (!several) {
            body.setMembers(List.of(new MemberIdentity().setMemberId(body.memberId())));
        }
        Answers.send(
                context.ask(new GroupRequest.Leave(body), request).thenApply(LeaveGroupResponseData.class::cast),
                response -> several ? response : toSingleResponse(response),
                reply);
    }

    private static LeaveGroupResponseData toSingleResponse(LeaveGroupResponseData response) {
        boolean refused =
                response.errorCode() != Errors.NONE.code() || response.members().isEmpty();
        return new LeaveGroupResponseData()
                .setErrorCode(
                        refused
                                ? response.errorCode()
                                : response.members().get(0).errorCode());
    }
}
