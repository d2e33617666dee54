package barnabas.cli.cluster;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ConfigCommand;
import barnabas.cli.common.Terminal;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas cluster config}. */
@Command(
        name = "config",
        description = {
            "Show or change the settings that all brokers take while they run, such as the defaults of topics.",
            "They are stored in the cluster, and override the brokers' configuration files."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas cluster config",
            "  barnabas cluster config --set log.retention.ms=30d",
            "  barnabas cluster config --broker 2 --delete log.cleaner.threads"
        })
final class ClusterConfigCommand extends ConfigCommand {
    @Option(
            names = "--broker",
            paramLabel = "N",
            description = "The settings of this broker, which override those of the cluster")
    private @Nullable Integer broker;

    ClusterConfigCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Owner owner() {
        return broker == null
                ? new Owner(resource(""), "cluster", "the cluster", "cluster config")
                : new Owner(resource(broker), "broker", "broker " + broker, "cluster config --broker " + broker);
    }

    private static ConfigResource resource(Object name) {
        return new ConfigResource(ConfigResource.Type.BROKER, name.toString());
    }

    /** For the cluster, Kafka's protocol only lists what is set. The defaults are those of any broker. */
    @Override
    protected List<Entry> read(Admin admin) throws Exception {
        List<Integer> online = admin.describeCluster().nodes().get().stream()
                .map(Node::id)
                .sorted()
                .toList();
        if (broker != null && !online.contains(broker)) {
            throw CommandFailure.failed("Broker " + broker + " is not online. The brokers that are: " + online + ".");
        }
        ConfigResource described = resource(broker == null ? online.get(0) : broker);
        return admin
                .describeConfigs(List.of(described), new DescribeConfigsOptions().includeSynonyms(true))
                .all()
                .get()
                .values()
                .stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> !entry.isReadOnly())
                .map(entry -> broker == null
                        ? ofCluster(entry)
                        : new Entry(entry.name(), entry.value(), entry.source() == ConfigSource.DYNAMIC_BROKER_CONFIG))
                .toList();
    }

    private static Entry ofCluster(ConfigEntry entry) {
        return entry.synonyms().stream()
                .filter(synonym -> synonym.source() != ConfigSource.DYNAMIC_BROKER_CONFIG)
                .findFirst()
                .map(nearest -> new Entry(
                        entry.name(), nearest.value(), nearest.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG))
                .orElseGet(() -> new Entry(entry.name(), null, false));
    }
}
