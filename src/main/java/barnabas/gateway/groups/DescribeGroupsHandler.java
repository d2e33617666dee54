package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.AuthorizedOperations;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Answers DescribeGroups. An unknown group is reported as dead before version 6, and as not found since then
 * (KIP-1043).
 */
final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequestData, DescribeGroupsResponseData> {
    private static final short NOT_FOUND_SINCE = 6;

    private final GroupContext context;

    DescribeGroupsHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DESCRIBE_GROUPS;
    }

    @Override
    public void handle(ApiRequest<DescribeGroupsRequestData> request, Reply<DescribeGroupsResponseData> reply) {
        List<GroupRequest.Describe> groups =
                request.body().groups().stream().map(GroupRequest.Describe::new).toList();
        Answers.send(
                context.askAll(groups, DescribedGroup.class, request),
                described -> {
                    if (request.version() < NOT_FOUND_SINCE) {
                        described.forEach(DescribeGroupsHandler::downgradeError);
                    }
                    described.forEach(group -> group.setAuthorizedOperations(AuthorizedOperations.ofGroup(
                            request.body().includeAuthorizedOperations(), group.errorCode())));
                    return new DescribeGroupsResponseData().setGroups(described);
                },
                reply);
    }

    private static void downgradeError(DescribedGroup group) {
        group.setErrorMessage(null);
        if (group.errorCode() == Errors.GROUP_ID_NOT_FOUND.code()) {
            group.setErrorCode(Errors.NONE.code());
        }
    }
}
