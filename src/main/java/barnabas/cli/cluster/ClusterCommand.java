package barnabas.cli.cluster;

import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas cluster}: the commands for the cluster as a whole. */
@Command(
        name = "cluster",
        description =
                "Show the cluster's state, change its settings, balance it, move leaderships, drain or remove a broker, change the voters,"
                        + " finish an upgrade, recover partitions.")
public final class ClusterCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new ClusterCommand()
                .with(
                        new ClusterStatusCommand(terminal),
                        new ClusterConfigCommand(terminal),
                        new ClusterBalanceCommand(terminal),
                        new ClusterTransferCommand(terminal),
                        new ClusterDrainCommand(terminal),
                        new ClusterRemoveCommand(terminal),
                        new ClusterFinalizeCommand(terminal),
                        ClusterVotersCommand.create(terminal),
                        new ClusterRecoverCommand(terminal));
    }
}
