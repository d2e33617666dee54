package barnabas.cli.cluster;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.Sizes;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.config.ConfigException;
import barnabas.events.Printable;
import barnabas.input.ShellWords;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.server.Recovery;
import barnabas.server.Recovery.PartitionPlan;
import barnabas.server.Recovery.Verdict;
import barnabas.server.RecoveryStore;
import barnabas.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code barnabas cluster recover}: recovers partitions that have lost their majority for good. It changes the data
 * directory of a stopped broker, because these partitions have no leader that could be asked.
 */
@Command(
        name = "recover",
        description = {
            "Recover partitions that have lost their majority for good, replicas whose committed records differ"
                    + " from the leader's, and a single broker that goes on from an older copy of its data.",
            "Stop a surviving broker and run this there, with the numbers of the brokers whose data is lost for good."
                    + " Without --unsafe it only shows what it would do. Acknowledged records that only the lost"
                    + " brokers had are lost, and consumers that have read them will find other records at these"
                    + " offsets. If a lost broker returns with its old data, delete the data before it starts."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas cluster recover --config conf/node.conf --lost 2,3",
            "  barnabas cluster recover --config conf/node.conf --lost 2,3 --unsafe"
        })
final class ClusterRecoverCommand extends Subcommand {
    /** A partition in JSON; {@code end} is the end offset of this broker's log. */
    record Shown(String partition, String verdict, List<Integer> voters, int epoch, long end, String why) {}

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            required = true,
            description = "The configuration of the broker whose data directory this is")
    private Path config = Path.of("");

    @Option(
            names = "--lost",
            paramLabel = "N",
            split = ",",
            description =
                    "The numbers of the brokers that are lost for good; leave it out if no other broker is" + " lost")
    private Set<Integer> lost = new TreeSet<>();

    @Option(names = "--unsafe", description = "Carry out the recovery")
    private boolean unsafe;

    @Option(names = "--yes", description = "Do not ask for confirmation")
    private boolean yes;

    @Mixin
    private final FormatOption format = new FormatOption();

    @SuppressWarnings("UnusedVariable") // Main reads it from the parsed command line.
    @Option(names = "--debug", description = "On failure, print the stack trace too")
    private boolean debug;

    ClusterRecoverCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException {
        Set<BrokerId> gone = lost.stream().map(BrokerId::new).collect(Collectors.toSet());
        try (Recovery recovery = Recovery.open(requireOwnDataDir(NodeConfig.load(config)), gone)) {
            List<PartitionPlan> plans = recovery.plans();
            terminal.print(
                    format.of(plans.stream().map(ClusterRecoverCommand::shown).toList(), () -> text(plans)));
            long wanted = plans.stream().filter(PartitionPlan::needsChange).count();
            if (wanted == 0) {
                terminal.err().println("Nothing to recover.");
                return 0;
            }
            describeStore(recovery.store());
            if (!unsafe) {
                terminal.err().println("Nothing was changed. Add --unsafe to recover " + wanted + " partitions.");
                return 0;
            }
            warn(plans);
            if (!yes && !terminal.askFor("recover")) {
                throw CommandFailure.failed("Nothing was changed.");
            }
            recovery.apply();
            terminal.err()
                    .println("Recovered " + wanted + " partitions. Start this broker"
                            + (lost.isEmpty() ? "." : ", and new brokers in place of the lost ones."));
            return 0;
        } catch (ConfigException refused) {
            throw CommandFailure.failed("Nothing was changed: " + refused.getMessage() + ".", refused);
        }
    }

    private NodeConfig requireOwnDataDir(NodeConfig node) {
        Recovery.otherOwner(node).ifPresent(owner -> {
            String line = command.root().commandLine().getParseResult().originalArgs().stream()
                    .map(word -> word.matches("[\\w./=,:-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                    .collect(Collectors.joining(" "));
            throw CommandFailure.failed("Nothing was changed: '" + node.dataDir() + "' belongs to the user " + owner
                    + ", whose broker could not use files of another user. Run: sudo -u " + owner + " barnabas "
                    + line);
        });
        return node;
    }

    private void describeStore(RecoveryStore store) {
        store.failure()
                .ifPresent(cause -> terminal.err()
                        .println("The store cannot be listed or read, because " + Printable.of(cause)
                                + ". So it is not known what it has of the lost records, and without a listing the new epochs may repeat"
                                + " some in the store. Tiered partitions stop their uploads then. If you can, mend the"
                                + " store first."));
        store.lostHistories().forEach(history -> terminal.err().println(describe(history)));
    }

    private String describe(RecoveryStore.LostHistory lostHistory) {
        PartitionId partition = lostHistory.partition();
        return "The store has records of " + partition + " up to offset " + (lostHistory.endOffset() - 1)
                + " that this broker lacks. Restore them " + deadline(lostHistory) + ": barnabas remote restore "
                + ShellWords.quoted(partition.topic()) + " --as NAME --history " + lostHistory.history() + " --config "
                + ShellWords.quoted(String.valueOf(config));
    }

    private static String deadline(RecoveryStore.LostHistory history) {
        List<String> limits = new ArrayList<>();
        if (history.keptUntil() != null) {
            limits.add("before " + history.keptUntil().truncatedTo(ChronoUnit.SECONDS) + " (retention.ms)");
        }
        if (history.keptForBytes() >= 0) {
            limits.add("before the partition has taken " + Sizes.rounded(history.keptForBytes())
                    + " more (retention.bytes)");
        }
        return limits.isEmpty() ? "before you delete the topic or its records" : String.join(", and ", limits);
    }

    private void warn(List<PartitionPlan> plans) {
        long replaced =
                plans.stream().filter(plan -> plan.verdict() == Verdict.REPLACE).count();
        long recovered = plans.stream().filter(PartitionPlan::needsChange).count() - replaced;
        if (replaced > 0) {
            terminal.err()
                    .println(replaced
                            + " partitions are copied again from their leaders. This broker's old files are kept in"
                            + " folders called damaged-...");
        }
        if (recovered == 0) {
            return;
        }
        terminal.err()
                .println(recovered
                        + " partitions continue with this broker's replica alone. Acknowledged records that are missing"
                        + " in it are LOST, and all records in it count as committed."
                        + (lost.isEmpty()
                                ? ""
                                : " Brokers " + new TreeSet<>(lost) + " must never return with their old data."));
    }

    private static Shown shown(PartitionPlan plan) {
        return new Shown(
                plan.partition().toString(),
                plan.verdict().name().toLowerCase(Locale.ROOT),
                BrokerId.numbers(plan.voters()),
                plan.end().epoch(),
                plan.end().endOffset(),
                plan.reason());
    }

    static String text(List<PartitionPlan> plans) {
        var table = new Table("PARTITION", "VERDICT", "VOTERS", "EPOCH", "END", "WHY");
        for (PartitionPlan plan : plans) {
            Shown row = shown(plan);
            table.row(row.partition(), row.verdict(), row.voters(), row.epoch(), row.end(), row.why());
        }
        return table.toString();
    }
}
