package barnabas.gateway.groups;

import barnabas.gateway.ApiHandler;
import java.util.List;

/** Creates the handlers of this package for the server, which passes them to the gateway. */
public final class GroupHandlers {
    private GroupHandlers() {}

    public static List<ApiHandler<?, ?>> create(GroupContext context) {
        return List.of(
                new FindCoordinatorHandler(context),
                new JoinGroupHandler(context),
                new SyncGroupHandler(context),
                new HeartbeatHandler(context),
                new LeaveGroupHandler(context),
                new OffsetCommitHandler(context),
                new OffsetFetchHandler(context),
                new OffsetDeleteHandler(context),
                new TxnOffsetCommitHandler(context),
                new ListGroupsHandler(context),
                new DescribeGroupsHandler(context),
                new ConsumerGroupHeartbeatHandler(context),
                new ConsumerGroupDescribeHandler(context),
                new ShareGroupHeartbeatHandler(context),
                new ShareGroupDescribeHandler(context),
                new DescribeShareGroupOffsetsHandler(context),
                new AlterShareGroupOffsetsHandler(context),
                new DeleteShareGroupOffsetsHandler(context),
                new DeleteGroupsHandler(context));
    }
}
