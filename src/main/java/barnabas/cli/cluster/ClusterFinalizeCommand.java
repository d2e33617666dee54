package barnabas.cli.cluster;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import barnabas.model.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas cluster finalize}: the last step of an upgrade. */
@Command(
        name = "finalize",
        description = {
            "Finish an upgrade: let the brokers use the features of their new version.",
            "Until then, each broker can return to the previous version. Afterwards, that version refuses the data, and"
                    + " cannot join the cluster."
        },
        footer = {"", "Examples:", "  barnabas cluster finalize --dry-run", "  barnabas cluster finalize"})
final class ClusterFinalizeCommand extends KafkaCommand {
    private record Levels(int broker, int inForce, int supported) {}

    @Option(names = "--dry-run", description = "Check whether all brokers are ready, and change nothing")
    private boolean dryRun;

    ClusterFinalizeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            List<Levels> brokers = levelsOfAllBrokers(admin);
            int now = brokers.stream().mapToInt(Levels::inForce).max().orElseThrow();
            int next = brokers.stream().mapToInt(Levels::supported).max().orElseThrow();
            if (now >= next) {
                terminal.print("The feature level is " + now + " already, the highest that this version supports.\n");
                return 0;
            }
            requireSupport(brokers, next);
            raise(admin, (short) next);
            terminal.print(
                    dryRun
                            ? "All brokers support feature level " + next + "; it is " + now
                                    + " now. Nothing was changed: --dry-run.\n"
                            : "The feature level is " + next + " now, and was " + now
                                    + ". Older versions cannot join this cluster any more.\n");
            return 0;
        }
    }

    /** During an upgrade, a single broker may be one that does not know the new level. */
    private static List<Levels> levelsOfAllBrokers(Admin admin) throws InterruptedException, ExecutionException {
        List<Levels> brokers = new ArrayList<>();
        for (Node broker : admin.describeCluster().nodes().get()) {
            FeatureMetadata features = admin.describeFeatures(new DescribeFeaturesOptions().nodeId(broker.id()))
                    .featureMetadata()
                    .get();
            SupportedVersionRange supported = features.supportedFeatures().get(FeatureLevel.NAME);
            FinalizedVersionRange inForce = features.finalizedFeatures().get(FeatureLevel.NAME);
            if (supported == null || inForce == null) {
                throw CommandFailure.failed(
                        "Broker " + broker.id() + " does not support feature levels: upgrade it first.");
            }
            brokers.add(new Levels(broker.id(), inForce.maxVersionLevel(), supported.maxVersion()));
        }
        return brokers;
    }

    /** The controller checks this too, but one with an older version only says that it does not know the level. */
    private static void requireSupport(List<Levels> brokers, int level) {
        for (Levels levels : brokers) {
            if (levels.supported() < level) {
                throw CommandFailure.failed("Broker " + levels.broker() + " supports feature levels up to "
                        + levels.supported() + ": upgrade it before you raise the level to " + level + ".");
            }
        }
    }

    private void raise(Admin admin, short level) throws InterruptedException, ExecutionException {
        try {
            admin.updateFeatures(
                            Map.of(FeatureLevel.NAME, new FeatureUpdate(level, UpgradeType.UPGRADE)),
                            new UpdateFeaturesOptions().validateOnly(dryRun))
                    .all()
                    .get();
        } catch (ExecutionException refused) {
            if (ErrorMessages.unwrapped(refused) instanceof UnsupportedVersionException) {
                throw CommandFailure.failed("The controller's broker has an older version: upgrade it first.");
            }
            throw refused;
        }
    }
}
