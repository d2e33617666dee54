package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Sizes;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.events.Printable;
import barnabas.tier.StoreCatalog;
import barnabas.tier.StoredHistory;
import barnabas.tier.StoredPartition;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
            "Copy the committed records of a topic in the store into a new topic, with their partitions, keys, headers,"
                    + " timestamps and compression. The topic and its cluster may be gone.",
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

    @Option(
            names = "--continue",
            description = "Go on with a restore into that topic that has failed or was killed. It must no longer run")
    private boolean continues;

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
        List<Restored> restored;
        try (RestoredTopic target = new RestoredTopic(connection, name, terminal.err())) {
            int partitions = source.partitions().size();
            Map<Integer, Checkpoint> checkpoints = Map.of();
            if (continues) {
                checkpoints = target.reopen(connection, partitions);
            } else {
                target.create(partitions);
            }
            restored = restore(source, target, beginnings(source, checkpoints));
        }
        terminal.print(format.of(restored, () -> text(restored)));
        boolean isComplete = restored.stream()
                .allMatch(each -> each.lost().isEmpty() && (each.leftOut().isEmpty() || topic.choosesHistory()));
        return isComplete ? 0 : CommandFailure.FAILED;
    }

    /** Where each partition begins or goes on, in the order of the partitions. */
    private List<Checkpoint> beginnings(StoreCatalog.Topic source, Map<Integer, Checkpoint> checkpoints) {
        List<Checkpoint> beginnings = new ArrayList<>();
        for (StoredPartition partition : source.partitions()) {
            StoredHistory history = topic.historyOf(partition);
            Checkpoint first = Checkpoint.atStart(source.id().toString(), history.number(), history.logStart());
            Checkpoint saved = checkpoints.getOrDefault(partition.number(), first);
            if (!saved.source().equals(first.source()) || saved.history() != first.history()) {
                throw CommandFailure.failed(
                        "Nothing was restored: the interrupted restore was of the topic with the id "
                                + Printable.of(saved.source()) + " and of its history " + saved.history()
                                + ". Choose these with --topic-id and --history.");
            }
            beginnings.add(saved);
        }
        return beginnings;
    }

    private List<Restored> restore(StoreCatalog.Topic source, RestoredTopic target, List<Checkpoint> beginnings)
            throws InterruptedException {
        long bytes = source.partitions().stream()
                .mapToLong(each -> topic.historyOf(each)
                        .bytesFrom(beginnings.get(each.number()).sourceOffset()))
                .sum();
        terminal.err().println(describeDisk(bytes, target.replicas()));
        JobProgress progress = new JobProgress(terminal.err(), "restored", bytes, System::nanoTime);
        List<Restored> restored = new ArrayList<>();
        try {
            for (StoredPartition partition : source.partitions()) {
                PartitionRestore copy = new PartitionRestore(
                        target, topic.historyOf(partition), beginnings.get(partition.number()), progress);
                copy.run();
                restored.add(resultOf(partition, copy));
            }
        } catch (IOException | KafkaException failed) {
            throw CommandFailure.failed(
                    "The topic '" + name + "' is incomplete: " + ErrorMessages.of(failed)
                            + ". Run this command with --continue to go on.",
                    failed);
        }
        target.finish();
        return restored;
    }

    private String describeDisk(long bytes, int replicas) {
        return "barnabas: The restore needs about " + Sizes.rounded(bytes) + (continues ? " more" : "")
                + " of the brokers' disks for each replica"
                + (replicas > 1 ? ", so " + Sizes.rounded(bytes * replicas) + " for all " + replicas + "." : ".");
    }

    private Restored resultOf(StoredPartition partition, PartitionRestore copy) {
        StoredHistory history = topic.historyOf(partition);
        return new Restored(
                partition.number(),
                copy.records(),
                history.logStart(),
                history.endOffset(),
                copy.lastMs() < 0 ? null : Instant.ofEpochMilli(copy.lastMs()).toString(),
                copy.losses(),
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
