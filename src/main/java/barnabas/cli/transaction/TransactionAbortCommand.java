package barnabas.cli.transaction;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code barnabas transaction abort}: does what a new producer with the same transactional id would do. */
@Command(
        name = "abort",
        description = {
            "Abort an open transaction, without confirmation. This also fences its producer, which must be restarted.",
            "Consumers with isolation.level=read_committed then read on."
        },
        footer = {"", "Example:", "  barnabas transaction abort copy-1"})
final class TransactionAbortCommand extends KafkaCommand {
    @Parameters(paramLabel = "ID", description = "The transactional id")
    private String id = "";

    TransactionAbortCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            TransactionStates.Transaction open = TransactionStates.read(admin, id);
            if (!open.state().equals(TransactionState.ONGOING.toString())) {
                throw CommandFailure.failed(
                        open.isOpen()
                                ? "The transaction of '" + id + "' is ending already (" + open.state()
                                        + "). It ends when each of these partitions has a leader: "
                                        + String.join(" ", open.partitions()) + "."
                                : "'" + id + "' has no open transaction.");
            }
            admin.fenceProducers(List.of(id)).all().get();
            terminal.print("The transaction of '" + id + "' was aborted in "
                    + open.partitions().size()
                    + (open.partitions().size() == 1 ? " partition" : " partitions")
                    + ", and its producer was fenced. Restart the producer if it still runs.\n"
                    + (open.awaitsCoordinator()
                            ? "It was part of a two-phase commit, so abort it in the other systems, too.\n"
                            : ""));
            return 0;
        }
    }
}
