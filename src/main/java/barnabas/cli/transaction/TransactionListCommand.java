package barnabas.cli.transaction;

import barnabas.cli.common.Ago;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.events.Durations;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas transaction list}. */
@Command(
        name = "list",
        description = "List the transactional ids, and how long their transactions have been open.",
        footer = {"", "Examples:", "  barnabas transaction list --open", "  barnabas transaction list --older-than 10m"
        })
final class TransactionListCommand extends KafkaCommand {
    /** A transactional id in JSON. {@code startedMs} and {@code timeoutMs} are null if no transaction is open. */
    record Entry(
            String id,
            String state,
            long producerId,
            @Nullable Long startedMs,
            int partitions,
            @Nullable Long timeoutMs) {}

    @Option(names = "--open", description = "Only transactions that have not ended")
    private boolean open;

    @Option(
            names = "--older-than",
            paramLabel = "DURATION",
            description = "Only transactions that have been open for longer: 90s, 10m, 2h or 1d")
    private @Nullable String olderThan;

    @Mixin
    private final FormatOption format = new FormatOption();

    TransactionListCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        ListTransactionsOptions which = listOptions();
        try (Admin admin = connection.admin()) {
            List<TransactionListing> found = admin.listTransactions(which).all().get().stream()
                    .sorted(Comparator.comparing(TransactionListing::transactionalId))
                    .toList();
            Map<String, TransactionStates.Transaction> opened = TransactionStates.read(
                    admin,
                    found.stream()
                            .filter(each -> TransactionStates.OPEN.contains(each.state()))
                            .map(TransactionListing::transactionalId)
                            .toList());
            List<Entry> entries = found.stream()
                    .map(each -> entry(each, opened.get(each.transactionalId())))
                    .toList();
            terminal.print(format.of(entries, () -> table(entries, System.currentTimeMillis())));
            return 0;
        }
    }

    private ListTransactionsOptions listOptions() {
        ListTransactionsOptions which = new ListTransactionsOptions();
        if (open || olderThan != null) {
            which.filterStates(TransactionStates.OPEN);
        }
        if (olderThan != null) {
            Duration duration = Ago.parse(olderThan);
            if (duration == null) {
                throw CommandFailure.usage("--older-than '" + olderThan + "' is no duration, such as 10m.");
            }
            which.filterOnDuration(duration.toMillis());
        }
        return which;
    }

    /** @param opened the transaction if it was open when it was listed. It may have ended since */
    private static Entry entry(TransactionListing listed, TransactionStates.@Nullable Transaction opened) {
        return opened == null
                ? new Entry(listed.transactionalId(), listed.state().toString(), listed.producerId(), null, 0, null)
                : new Entry(
                        opened.id(),
                        opened.state(),
                        opened.producerId(),
                        opened.startedMs(),
                        opened.partitions().size(),
                        opened.timeoutMs());
    }

    private static String table(List<Entry> entries, long nowMs) {
        var table = new Table("ID", "STATE", "PRODUCER", "OPEN-FOR", "TIMEOUT", "PARTITIONS");
        for (Entry entry : entries) {
            Long startedMs = entry.startedMs();
            Long timeoutMs = entry.timeoutMs();
            table.row(
                    entry.id(),
                    entry.state(),
                    entry.producerId(),
                    startedMs == null ? "-" : Durations.rounded(Math.max(0, nowMs - startedMs)),
                    timeoutMs == null ? "-" : TransactionStates.timeout(timeoutMs),
                    entry.partitions());
        }
        return table.toString();
    }
}
