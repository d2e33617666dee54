package barnabas.cli.remote;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.Sizes;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.events.Printable;
import barnabas.tier.StoredPartition;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas remote verify}. */
@Command(
        name = "verify",
        description = {
            "Read all that the store has of a topic, and name each gap and each damaged object.",
            "The exit code is 1 if there is one. The command asks no broker, so it cannot tell objects that are"
                    + " missing at the end from records that were not uploaded yet; `barnabas doctor` can."
        },
        footer = {"", "Examples:", "  barnabas remote verify orders --config conf/node.conf"})
final class RemoteVerifyCommand extends Subcommand {
    /** A partition in JSON. */
    record Verified(
            int partition, int segments, long sizeBytes, long start, long end, List<StoredPartition.Loss> lost) {}

    @Mixin
    private final StoredTopicOptions topic = new StoredTopicOptions();

    @Mixin
    private final FormatOption format = new FormatOption();

    RemoteVerifyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException {
        List<Verified> verified = topic.read(terminal).partitions().stream()
                .map(RemoteVerifyCommand::verify)
                .toList();
        terminal.print(format.of(verified, () -> text(verified)));
        return verified.stream().allMatch(each -> each.lost().isEmpty()) ? 0 : CommandFailure.FAILED;
    }

    private static Verified verify(StoredPartition partition) {
        try {
            return new Verified(
                    partition.number(),
                    partition.log().segments().size(),
                    partition.log().sizeBytes(),
                    partition.logStart(),
                    partition.endOffset(),
                    partition.verify());
        } catch (IOException failed) {
            throw CommandFailure.failed("The topic is not verified, because " + failed.getMessage() + ".", failed);
        }
    }

    private static String text(List<Verified> verified) {
        var table = new Table("PARTITION", "SEGMENTS", "SIZE", "START", "END");
        verified.forEach(each -> table.row(
                each.partition(), each.segments(), Sizes.rounded(each.sizeBytes()), each.start(), each.end()));
        String losses = verified.stream()
                .map(each -> describeLosses(each.partition(), each.lost()))
                .collect(Collectors.joining());
        return table + (losses.isEmpty() ? "All records from START to END are intact.\n" : losses);
    }

    /** A line for each. */
    static String describeLosses(int partition, List<StoredPartition.Loss> losses) {
        return losses.stream()
                .map(loss -> "LOST in partition " + partition + ": " + Printable.of(loss.cause()) + ".\n")
                .collect(Collectors.joining());
    }
}
