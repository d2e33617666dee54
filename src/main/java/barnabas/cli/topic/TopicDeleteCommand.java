package barnabas.cli.topic;

import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code barnabas topic delete}. */
@Command(
        name = "delete",
        description = "Delete topics and all their records, without confirmation.",
        footer = {"", "Example:", "  barnabas topic delete orders"})
final class TopicDeleteCommand extends KafkaCommand {
    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = "The names of the topics")
    private List<String> topics = List.of();

    TopicDeleteCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            var results = admin.deleteTopics(topics).topicNameValues();
            return TopicResults.report(terminal, topics, "deleted", results::get);
        }
    }
}
