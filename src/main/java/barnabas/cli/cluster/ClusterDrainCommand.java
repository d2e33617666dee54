package barnabas.cli.cluster;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import barnabas.model.FeatureLevel;
import java.util.Collection;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.common.Node;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code barnabas cluster drain}: moves all leaderships and replicas of a broker to others. It uses only Kafka's own
 * protocol. The balancer does the moves, or this command while the cluster's feature level has no balancer.
 */
@Command(
        name = "drain",
        description = {
            "Move all leaderships, replicas and the vote of a broker to others, so that it can be stopped for good.",
            "The broker may be offline. It gets nothing new until you cancel the drain, also after a restart. You can"
                    + " interrupt this command: the drain continues."
        },
        footer = {
            "",
            "Below feature level 3, the command moves the replicas itself, and the next run does what is left. The",
            "broker then keeps its vote, and can get new partitions.",
            "",
            "Examples:",
            "  barnabas cluster drain 4",
            "  barnabas cluster drain 4 --leaders-only",
            "  barnabas cluster drain 4 --cancel"
        })
final class ClusterDrainCommand extends KafkaCommand {
    @Parameters(paramLabel = "N", description = "The number of the broker")
    private int broker;

    @Option(names = "--leaders-only", description = "Move only the leaderships, not the replicas")
    private boolean leadersOnly;

    @Option(names = "--cancel", description = "End a drain of either kind: the broker may lead and get replicas again")
    private boolean cancel;

    ClusterDrainCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        if (cancel && leadersOnly) {
            throw CommandFailure.usage("--cancel ends both kinds of drain: leave out --leaders-only.");
        }
        try (Admin admin = connection.admin()) {
            Collection<Node> all = DrainState.brokers(admin);
            if (all.stream().noneMatch(node -> node.id() == broker)) {
                throw CommandFailure.failed("There is no broker " + broker + " in this cluster.");
            }
            if (hasBalancer(admin)) {
                BalancerDrain drain = new BalancerDrain(admin, terminal, broker);
                if (cancel) {
                    drain.cancel();
                } else {
                    drain.run(leadersOnly);
                }
            } else if (cancel) {
                throw CommandFailure.failed("Below feature level " + FeatureLevel.BALANCING + ", the cluster stores no"
                        + " drain: it ends when you interrupt its command.");
            } else {
                new ReassigningDrain(admin, terminal, broker).run(all, leadersOnly);
            }
            return 0;
        }
    }

    private static boolean hasBalancer(Admin admin) throws InterruptedException, ExecutionException {
        FinalizedVersionRange level = admin.describeFeatures()
                .featureMetadata()
                .get()
                .finalizedFeatures()
                .get(FeatureLevel.NAME);
        return level != null && level.maxVersionLevel() >= FeatureLevel.BALANCING;
    }
}
