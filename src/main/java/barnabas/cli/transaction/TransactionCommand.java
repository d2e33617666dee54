package barnabas.cli.transaction;

import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas transaction}: the commands for transactions. */
@Command(name = "transaction", description = "List, describe and abort transactions.")
public final class TransactionCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new TransactionCommand()
                .with(
                        new TransactionListCommand(terminal),
                        new TransactionDescribeCommand(terminal),
                        new TransactionAbortCommand(terminal));
    }
}
