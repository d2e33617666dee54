package barnabas.cli.group;

import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas group}: the commands for consumer groups and share groups. */
@Command(
        name = "group",
        description =
                "List, describe, configure, reposition and delete consumer groups and share groups, and show their lag.")
public final class GroupCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new GroupCommand()
                .with(
                        new GroupListCommand(terminal),
                        new GroupDescribeCommand(terminal),
                        new GroupLagCommand(terminal),
                        new GroupConfigCommand(terminal),
                        new GroupSeekCommand(terminal),
                        new GroupRedeliverCommand(terminal),
                        new GroupDeleteCommand(terminal));
    }
}
