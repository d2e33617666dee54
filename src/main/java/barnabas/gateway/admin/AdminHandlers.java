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
    public static List<ApiHandler<?, ?>> create(AdminContext room, Set<String> configuredUsers) {
        BrokerLoggers loggers = new BrokerLoggers(room.self());
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(AclHandlers.create(room));
        handlers.addAll(UserHandlers.create(room, configuredUsers));
        handlers.addAll(QuotaHandlers.create(room));
        handlers.addAll(List.of(
                new CreateTopicsHandler(room),
                new DeleteTopicsHandler(room),
                new CreatePartitionsHandler(room),
                new DeleteRecordsHandler(room),
                new DescribeConfigsHandler(room, loggers),
                new IncrementalAlterConfigsHandler(room, loggers),
                new AlterConfigsHandler(room),
                new ListConfigResourcesHandler(room),
                new AlterReplicaLogDirsHandler(room),
                new DescribeLogDirsHandler(room),
                new ElectLeadersHandler(room),
                new AlterPartitionReassignmentsHandler(room),
                new ListPartitionReassignmentsHandler(room),
                new DescribeClusterHandler(room),
                new DescribeQuorumHandler(room),
                new DescribeTopicPartitionsHandler(room),
                new UpdateFeaturesHandler(room)));
        handlers.addAll(ElsewhereHandler.all());
        return handlers;
    }
}
