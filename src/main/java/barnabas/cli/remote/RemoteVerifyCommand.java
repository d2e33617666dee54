package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.Sizes;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.events.Printable;
import barnabas.tier.StoredHistory;
import barnabas.tier.StoredPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas remote verify}. */
@Command(
        name = "verify",
        description = {
            "Read all that the store has of a topic, and name each gap, each damaged object and each history.",
            "The exit code is 1 after a gap or damage, or if two histories have the same epoch. With --history, the command"
                    + " also lists the objects that only this history has. It asks no broker, so it cannot tell objects that are"
                    + " missing at the end from records that were not uploaded yet; `barnabas doctor` can."
        },
        footer = {"", "Examples:", "  barnabas remote verify orders --config conf/node.conf"})
final class RemoteVerifyCommand extends Subcommand {
    /**
     * A history of a partition in JSON. {@code collides} says that the partition has two histories with the same epoch.
     * {@code exclusiveObjects} is empty unless the partition has several, and this one was chosen.
     */
    record Verified(
            int partition,
            int segments,
            long sizeBytes,
            long start,
            long end,
            List<StoredHistory.Loss> lost,
            int history,
            boolean collides,
            List<String> exclusiveObjects) {}

    @Mixin
    private final StoredTopicOptions topic = new StoredTopicOptions();

    @Mixin
    private final FormatOption format = new FormatOption();

    RemoteVerifyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException {
        List<StoredPartition> partitions = topic.read(terminal).partitions();
        long bytes = partitions.stream()
                .flatMap(partition -> chosen(partition).stream())
                .mapToLong(history -> history.bytesFrom(history.logStart()))
                .sum();
        JobProgress progress = new JobProgress(terminal.err(), "verified", bytes, System::nanoTime);
        List<Verified> verified = new ArrayList<>();
        for (StoredPartition partition : partitions) {
            chosen(partition).forEach(history -> verified.add(verify(partition, history, progress)));
        }
        terminal.print(format.of(verified, () -> text(verified, ShownHistory.allOf(partitions))));
        return verified.stream().allMatch(each -> each.lost().isEmpty() && !each.collides())
                ? 0
                : CommandFailure.FAILED;
    }

    private List<StoredHistory> chosen(StoredPartition partition) {
        return topic.choosesHistory() ? List.of(topic.historyOf(partition)) : partition.histories();
    }

    private Verified verify(StoredPartition partition, StoredHistory history, JobProgress progress) {
        // A partition with fewer histories contributes its newest one, whose objects nobody should be led to remove.
        boolean listsObjects = partition.histories().size() > 1 && topic.chooses(history);
        try {
            return new Verified(
                    partition.number(),
                    history.log().segments().size(),
                    history.log().sizeBytes(),
                    history.logStart(),
                    history.endOffset(),
                    history.verify(progress::add),
                    history.number(),
                    partition.hasCollision(),
                    listsObjects ? history.exclusiveObjects() : List.of());
        } catch (IOException failed) {
            throw CommandFailure.failed("The topic is not verified, because " + failed.getMessage() + ".", failed);
        }
    }

    private static String text(List<Verified> verified, List<ShownHistory> histories) {
        var table = new Table("PARTITION", "SEGMENTS", "SIZE", "START", "END", "HISTORY");
        verified.forEach(each -> table.row(
                each.partition(),
                each.segments(),
                Sizes.rounded(each.sizeBytes()),
                each.start(),
                each.end(),
                each.history()));
        String losses = verified.stream()
                .map(each -> describeLosses(each.partition(), each.lost()))
                .collect(Collectors.joining());
        String collisions = verified.stream()
                .filter(Verified::collides)
                .map(each -> "COLLISION in partition " + each.partition() + ": two histories have other records in the"
                        + " same epoch. Brokers serve neither from the store until one is moved out of it.\n")
                .distinct()
                .collect(Collectors.joining());
        String objects = verified.stream()
                .flatMap(each -> each.exclusiveObjects().stream()
                        .map(key -> "Only in history " + each.history() + ": " + Printable.of(key) + "\n"))
                .collect(Collectors.joining());
        return table
                + ShownHistory.describe("In the store, ", histories)
                + objects
                + collisions
                + (losses.isEmpty() ? "All records from START to END are intact.\n" : losses);
    }

    /** A line for each. */
    static String describeLosses(int partition, List<StoredHistory.Loss> losses) {
        return losses.stream()
                .map(loss -> "LOST in partition " + partition + ": " + Printable.of(loss.cause()) + ".\n")
                .collect(Collectors.joining());
    }
}
