package barnabas.cli.topic;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ConfigCommand;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.YesOption;
import barnabas.config.DoubtfulTimes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas topic create}. */
@Command(
        name = "create",
        description = "Create topics.",
        footer = {
            "",
            "Examples:",
            "  barnabas topic create orders",
            "  barnabas topic create orders --partitions 12 --replication-factor 3 --config retention.ms=1d"
        })
final class TopicCreateCommand extends KafkaCommand {
    /** With two replicas, a majority needs both. */
    private static final short TWO = 2;

    static final String TWO_REPLICAS =
            "barnabas: With 2 replicas, the failure of one broker stops writes to its partitions."
                    + " 3 replicas tolerate one failure.";

    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = "The names of the topics")
    private List<String> topics = List.of();

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            description = "Number of partitions. Default: as configured on the brokers")
    private @Nullable Integer partitions;

    @Option(
            names = {"-r", "--replication-factor"},
            paramLabel = "N",
            description = "Number of replicas of each partition. Default: as configured on the brokers")
    private @Nullable Short replicationFactor;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "KEY=VALUE",
            description = "A setting of the topics, such as -c cleanup.policy=compact. May be repeated")
    private final Map<String, String> configs = new LinkedHashMap<>();

    @Mixin
    private final YesOption yes = new YesOption();

    TopicCreateCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        requirePositive("--partitions", partitions);
        requirePositive("--replication-factor", replicationFactor);
        Map<String, String> settings = ConfigCommand.withoutUnits(configs);
        yes.confirm(
                terminal, DoubtfulTimes.retentionWithoutUnit(configs).stream().toList());
        try (Admin admin = connection.admin()) {
            CreateTopicsResult created = admin.createTopics(topics.stream()
                    .map(topic -> new NewTopic(
                                    topic, Optional.ofNullable(partitions), Optional.ofNullable(replicationFactor))
                            .configs(settings))
                    .toList());
            int exitCode = TopicResults.report(terminal, topics, "created", created.values()::get);
            if (exitCode == 0 && hasTwoReplicas(created)) {
                terminal.err().println(TWO_REPLICAS);
            }
            return exitCode;
        }
    }

    /** Without {@code --replication-factor}, only the response tells. */
    private boolean hasTwoReplicas(CreateTopicsResult created) throws InterruptedException {
        try {
            return created.replicationFactor(topics.get(0)).get() == TWO;
        } catch (ExecutionException notReturned) {
            return false; // this user may not describe topics
        }
    }

    private static void requirePositive(String option, @Nullable Number number) {
        if (number != null && number.intValue() < 1) {
            throw CommandFailure.usage(
                    option + " " + number + " is too few: give at least 1, or leave it out for the brokers' default.");
        }
    }
}
