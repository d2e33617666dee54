package barnabas.cli.topic;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import barnabas.config.BalanceRows;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas topic replicate}: sets the least number of replicas, which the balancer then adds (rule W11). */
@Command(
        name = "replicate",
        customSynopsis = "barnabas topic replicate (TOPIC | --all) N [OPTIONS]",
        description = {
            "Raise the replication factor of a topic, or of all topics.",
            "The cluster adds replicas in the background until each partition has N. It never removes one."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas topic replicate orders 3",
            "  barnabas topic replicate --all 3",
            "  barnabas cluster balance --wait"
        })
final class TopicReplicateCommand extends KafkaCommand {
    /** With {@code --all}, picocli puts N here. */
    @Parameters(index = "0", arity = "0..1", paramLabel = "TOPIC", description = "The name of the topic")
    private @Nullable String first;

    @Parameters(index = "1", arity = "0..1", paramLabel = "N", description = "Number of replicas of each partition")
    private @Nullable String second;

    @Option(names = "--all", description = "All topics that exist now, also the internal ones")
    private boolean all;

    TopicReplicateCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        if (first == null || all == (second != null)) {
            throw CommandFailure.usage("Give either a topic or --all, and then the number of replicas.");
        }
        int replicas = replicas(second == null ? first : second);
        try (Admin admin = connection.admin()) {
            requireBrokers(admin, replicas);
            set(admin, all ? allTopics(admin) : List.of(first), replicas);
        }
        terminal.print("`barnabas cluster balance --wait` shows the progress.\n");
        if (replicas == 2) {
            terminal.err().println(TopicCreateCommand.TWO_REPLICAS);
        }
        return 0;
    }

    private static int replicas(String text) {
        if (!text.matches("[1-9][0-9]{0,8}")) {
            throw CommandFailure.usage("'" + text + "' is no number of replicas: give at least 1.");
        }
        return Integer.parseInt(text);
    }

    private static void requireBrokers(Admin admin, int replicas) throws InterruptedException, ExecutionException {
        int brokers = admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes()
                .get()
                .size();
        if (replicas > brokers) {
            throw CommandFailure.failed(replicas + " replicas need as many brokers, and the cluster has " + brokers
                    + ". Start more brokers first.");
        }
    }

    private static List<String> allTopics(Admin admin) throws InterruptedException, ExecutionException {
        return admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get().stream()
                .sorted()
                .toList();
    }

    private void set(Admin admin, List<String> topics, int replicas) throws InterruptedException, IOException {
        List<AlterConfigOp> change = List.of(new AlterConfigOp(
                new ConfigEntry(BalanceRows.REPLICATION_FACTOR.topicName(), Integer.toString(replicas)), OpType.SET));
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        topics.forEach(topic -> changes.put(resource(topic), change));
        var results = admin.incrementalAlterConfigs(changes).values();
        String done = "set to at least " + replicas + (replicas == 1 ? " replica" : " replicas");
        TopicResults.report(terminal, topics, done, topic -> results.get(resource(topic)));
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }
}
