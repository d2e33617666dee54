package barnabas.gateway.groups;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.AuthorizedOperations;
import barnabas.gateway.Reply;
import barnabas.group.GroupRequest;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Answers ConsumerGroupDescribe (KIP-848). Classic groups are reported as not found, and clients then use
 * DescribeGroups.
 */
final class ConsumerGroupDescribeHandler
        implements ApiHandler<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData> {
    private final GroupContext context;

    ConsumerGroupDescribeHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.CONSUMER_GROUP_DESCRIBE;
    }

    @Override
    public void handle(
            ApiRequest<ConsumerGroupDescribeRequestData> request, Reply<ConsumerGroupDescribeResponseData> reply) {
        List<GroupRequest.DescribeConsumer> groups = request.body().groupIds().stream()
                .map(GroupRequest.DescribeConsumer::new)
                .toList();
        Answers.send(
                context.askAll(groups, DescribedGroup.class, request),
                described -> {
                    described.forEach(group -> group.setAuthorizedOperations(AuthorizedOperations.ofGroup(
                            request.body().includeAuthorizedOperations(), group.errorCode())));
                    return new ConsumerGroupDescribeResponseData().setGroups(described);
                },
                reply);
    }
}
