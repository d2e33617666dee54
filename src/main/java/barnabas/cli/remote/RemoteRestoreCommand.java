package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.tier.StoreCatalog;
import barnabas.tier.StoredHistory;
import barnabas.tier.StoredPartition;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas remote restore} (rules U28, U30). It only reads the store, so a drill cannot harm the source. */
@Command(
        name = "restore",
        description = {
            "Copy the committed records of a topic in the store into a new topic, with their partitions, keys, headers"
                    + " and timestamps. The topic and its cluster may be gone.",
            "The offsets are new, so move groups by time with `barnabas group seek`. The exit code is 1 if the store"
                    + " lacks a part of the log or is damaged; all the rest is restored then. It is also 1 if the store has"
                    + " several histories and --history chooses none; the newest is restored then."
        },
        footer = {"", "Examples:", "  barnabas remote restore orders --as orders-restored --config conf/node.conf"})
final class RemoteRestoreCommand extends KafkaCommand {
    /**
     * A partition in JSON. The offsets are those of the source: nothing was uploaded from {@code end} on.
     * {@code lastRecord} is the time of the last restored record, or null. {@code leftOut} has the other histories.
     */
    record Restored(
            int partition,
            long records,
            long start,
            long end,
            @Nullable String lastRecord,
            List<StoredHistory.Loss> lost,
            int history,
            List<ShownHistory> leftOut) {}

    @Option(
            names = "--as",
            paramLabel = "NAME",
            required = true,
            description = "The name of the new topic, which must not exist")
    private String name = "";

    @Mixin
    private final StoredTopicOptions topic = new StoredTopicOptions();

    @Mixin
    private final FormatOption format = new FormatOption();

    RemoteRestoreCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        StoreCatalog.Topic source = topic.read(terminal);
        List<Restored> restored = new ArrayList<>();
        try (RestoredTopic target =
                RestoredTopic.create(connection, name, source.partitions().size())) {
            try {
                for (StoredPartition partition : source.partitions()) {
                    restored.add(restore(partition, target));
                }
                target.finish();
            } catch (IOException | KafkaException failed) {
                throw CommandFailure.failed(
                        "The topic '" + name + "' is incomplete: " + ErrorMessages.of(failed)
                                + ". Delete it, and restore again.",
                        failed);
            }
        }
        terminal.print(format.of(restored, () -> text(restored)));
        boolean isComplete = restored.stream()
                .allMatch(each -> each.lost().isEmpty() && (each.leftOut().isEmpty() || topic.choosesHistory()));
        return isComplete ? 0 : CommandFailure.FAILED;
    }

    private Restored restore(StoredPartition partition, RestoredTopic target) throws IOException {
        RestoredTopic.Partition writer = target.partition(partition.number());
        StoredHistory history = topic.historyOf(partition);
        List<StoredHistory.Loss> lost = history.forEachCommitted(writer::send);
        return new Restored(
                partition.number(),
                writer.records(),
                history.logStart(),
                history.endOffset(),
                writer.lastMs() < 0
                        ? null
                        : Instant.ofEpochMilli(writer.lastMs()).toString(),
                lost,
                history.number(),
                ShownHistory.allOf(List.of(partition)).stream()
                        .filter(other -> other.history() != history.number())
                        .toList());
    }

    private String text(List<Restored> restored) {
        var table = new Table("PARTITION", "RECORDS", "START", "END", "LAST RECORD");
        restored.forEach(each -> table.row(
                each.partition(), each.records(), each.start(), each.end(), Objects.toString(each.lastRecord(), "-")));
        StringBuilder text = new StringBuilder(table.toString());
        restored.forEach(each -> text.append(RemoteVerifyCommand.describeLosses(each.partition(), each.lost())));
        List<ShownHistory> leftOut =
                restored.stream().flatMap(each -> each.leftOut().stream()).toList();
        text.append(ShownHistory.describe("NOT RESTORED: ", leftOut));
        return text + "Restored "
                + restored.stream().mapToLong(Restored::records).sum() + " records into '" + name
                + "', which has no retention.\n"
                + (leftOut.isEmpty()
                        ? "Records from END on were not uploaded."
                        : "Restore another history with --history N, into another topic.")
                + " A transaction that reached beyond an END is incomplete.\n";
    }
}
