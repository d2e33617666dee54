package barnabas.cli.topic;

import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas topic}: the commands for topics. */
@Command(name = "topic", description = "Create, list, describe, configure, replicate, empty and delete topics.")
public final class TopicCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new TopicCommand()
                .with(
                        new TopicCreateCommand(terminal),
                        new TopicListCommand(terminal),
                        new TopicDescribeCommand(terminal),
                        new TopicConfigCommand(terminal),
                        new TopicReplicateCommand(terminal),
                        new TopicEmptyCommand(terminal),
                        new TopicDeleteCommand(terminal));
    }
}
