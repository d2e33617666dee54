package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.AuthorizedOperations;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import java.util.List;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;

/** Answers ShareGroupDescribe (KIP-932). Groups of other kinds are reported as not found. */
final class ShareGroupDescribeHandler
        implements ApiHandler<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> {

    private final GroupContext context;

    ShareGroupDescribeHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.SHARE_GROUP_DESCRIBE;
    }

    @Override
    public void handle(ApiRequest<ShareGroupDescribeRequestData> request, Reply<ShareGroupDescribeResponseData> reply) {
        List<GroupRequest.DescribeShare> groups = request.body().groupIds().stream()
                .map(GroupRequest.DescribeShare::new)
                .toList();
        Answers.send(
                context.askAll(groups, DescribedGroup.class, request),
                described -> {
                    described.forEach(group -> group.setAuthorizedOperations(AuthorizedOperations.ofGroup(
                            request.body().includeAuthorizedOperations(), group.errorCode())));
                    return new ShareGroupDescribeResponseData().setGroups(described);
                },
                reply);
    }
}
