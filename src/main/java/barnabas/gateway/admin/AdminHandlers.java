package barnabas.gateway.admin;

import barnabas.gateway.ApiHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Creates the handlers of this package for the server, which passes them to the gateway. */
public final class AdminHandlers {
    private AdminHandlers() {}

    /**
     * Creates one handler for each API.
     *
     * @param configuredUsers the names of the users in this broker's configuration file
     */
    public static List<ApiHandler<?, ?>> create(AdminContext context, Set<String> configuredUsers) {
        BrokerLoggers loggers = new BrokerLoggers(context.self());
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(AclHandlers.create(context));
        handlers.addAll(UserHandlers.create(context, configuredUsers));
        handlers.addAll(QuotaHandlers.create(context));
        handlers.addAll(List.of(
                new CreateTopicsHandler(context),
                new DeleteTopicsHandler(context),
                new CreatePartitionsHandler(context),
                new DeleteRecordsHandler(context),
                new DescribeConfigsHandler(context, loggers),
                new IncrementalAlterConfigsHandler(context, loggers),
                new AlterConfigsHandler(context),
                new ListConfigResourcesHandler(context),
                new AlterReplicaLogDirsHandler(context),
                new DescribeLogDirsHandler(context),
                new ElectLeadersHandler(context),
                new AlterPartitionReassignmentsHandler(context),
                new ListPartitionReassignmentsHandler(context),
                new DescribeClusterHandler(context),
                new DescribeQuorumHandler(context),
                new DescribeTopicPartitionsHandler(context),
                new UnregisterBrokerHandler(context),
                new UpdateFeaturesHandler(context)));
        handlers.addAll(UseCommandHandler.all());
        return handlers;
    }
}
