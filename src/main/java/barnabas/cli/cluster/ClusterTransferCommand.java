package barnabas.cli.cluster;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ManagementAddress;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.PartitionName;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code barnabas cluster transfer}: makes another broker the leader of a partition. Kafka's protocol has no request
 * for this, so the command uses the management port.
 */
@Command(
        name = "transfer",
        description = "Make another broker the leader of a partition. Producers wait only for a moment.",
        footer = {"", "Examples:", "  barnabas cluster transfer orders-3 --to 2"})
final class ClusterTransferCommand extends Subcommand {
    @Parameters(paramLabel = "TOPIC-PARTITION", description = "The partition, such as orders-3")
    private String partition = "";

    @Option(names = "--to", required = true, paramLabel = "N", description = "The number of the new leader")
    private int to;

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    ClusterTransferCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        PartitionName target = PartitionName.parse(partition);
        ManagementAddress.Answer answer = management.post(
                "/api/topics/" + URLEncoder.encode(target.topic(), StandardCharsets.UTF_8) + "/partitions/"
                        + target.partition() + "/leader",
                "{\"broker\":" + to + "}");
        if (answer.error() != null) {
            throw CommandFailure.failed("Broker " + to + " does not lead " + partition + ": " + answer.error());
        }
        terminal.print("Broker " + to + " leads " + partition + ".\n");
        return 0;
    }
}
