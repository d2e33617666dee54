package barnabas.cli.remote;

import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas remote}: the commands for the store of tiered topics. */
@Command(name = "remote", description = "List, verify and restore the tiered topics in a store.")
public final class RemoteCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new RemoteCommand()
                .with(
                        new RemoteListCommand(terminal),
                        new RemoteVerifyCommand(terminal),
                        new RemoteRestoreCommand(terminal));
    }
}
