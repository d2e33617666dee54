package barnabas.cli.transaction;

import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Terminal;
import barnabas.events.Durations;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas transaction describe}. */
@Command(
        name = "describe",
        description = "Show the producer of a transactional id, and the partitions in which its transaction is open.",
        footer = {"", "Example:", "  barnabas transaction describe copy-1"})
final class TransactionDescribeCommand extends KafkaCommand {
    @Parameters(paramLabel = "ID", description = "The transactional id")
    private String id = "";

    @Mixin
    private final FormatOption format = new FormatOption();

    TransactionDescribeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            TransactionStates.Transaction found = TransactionStates.read(admin, id);
            terminal.print(format.of(found, () -> text(found, System.currentTimeMillis())));
            return 0;
        }
    }

    static String text(TransactionStates.Transaction transaction, long nowMs) {
        String timeout = transaction.awaitsCoordinator()
                ? " and no transaction timeout, because it takes part in two-phase commits.\n"
                : " and a transaction timeout of " + Durations.rounded(transaction.timeoutMs()) + ".\n";
        String head = "Transactional id '" + transaction.id() + "' is " + transaction.state()
                + ", coordinated by broker " + transaction.coordinator() + ".\nIts producer " + transaction.producerId()
                + " has epoch " + transaction.producerEpoch() + timeout;
        Long startedMs = transaction.startedMs();
        return startedMs == null
                ? head + "No transaction is open.\n"
                : head + "The transaction has been open for " + Durations.rounded(Math.max(0, nowMs - startedMs))
                        + " in " + String.join(" ", transaction.partitions()) + ".\n";
    }
}
