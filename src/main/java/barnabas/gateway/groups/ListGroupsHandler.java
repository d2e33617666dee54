package barnabas.gateway.groups;

import barnabas.coordinator.group.GroupCoordinators;
import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.GroupView;
import java.util.List;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Answers ListGroups with the groups that this broker coordinates. The client can filter them by state (KIP-518) and
 * type (KIP-848), regardless of upper and lower case.
 */
final class ListGroupsHandler implements ApiHandler<ListGroupsRequestData, ListGroupsResponseData> {
    private final GroupContext context;

    ListGroupsHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.LIST_GROUPS;
    }

    @Override
    public void handle(ApiRequest<ListGroupsRequestData> request, Reply<ListGroupsResponseData> reply) {
        Answers.send(context.coordinators().views(), views -> response(request.body(), views), reply);
    }

    private static ListGroupsResponseData response(ListGroupsRequestData request, GroupCoordinators.Views views) {
        ListGroupsResponseData response =
                new ListGroupsResponseData().setErrorCode(views.error().code());
        if (views.error() != Errors.NONE) {
            return response;
        }
        for (GroupView group : views.groups()) {
            if (matches(request.statesFilter(), group.state()) && matches(request.typesFilter(), group.type())) {
                response.groups()
                        .add(new ListedGroup()
                                .setGroupId(group.id())
                                .setProtocolType(group.protocolType())
                                .setGroupState(group.state())
                                .setGroupType(group.type()));
            }
        }
        return response;
    }

    private static boolean matches(List<String> filter, String value) {
        return filter.isEmpty() || filter.stream().anyMatch(value::equalsIgnoreCase);
    }
}
