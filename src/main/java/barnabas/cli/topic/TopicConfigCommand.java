package barnabas.cli.topic;

import barnabas.cli.common.ConfigCommand;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.TopicMetadata;
import barnabas.input.ShellWords;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code barnabas topic config}. */
@Command(
        name = "config",
        description = {
            "Show or change the settings of a topic.",
            "Changes apply together or not at all, and also to the records that the topic has already."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas topic config orders",
            "  barnabas topic config orders --set retention.ms=7d --set retention.bytes=10GiB",
            "  barnabas topic config orders --delete retention.bytes"
        })
final class TopicConfigCommand extends ConfigCommand {
    @Parameters(paramLabel = "TOPIC", description = "The name of the topic")
    private String topic = "";

    TopicConfigCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Owner owner() {
        return new Owner(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                "topic",
                "topic '" + topic + "'",
                "topic config " + ShellWords.last(topic));
    }

    @Override
    protected List<Entry> read(Admin admin) throws Exception {
        return entries(TopicMetadata.await(topic, describe(admin)), ConfigSource.DYNAMIC_TOPIC_CONFIG);
    }
}
