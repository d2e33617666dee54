package barnabas.cli.mirror;

import barnabas.cli.common.Ago;
import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Format;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.management.mirrors.MirrorViews;
import barnabas.management.mirrors.MirrorViews.Mirror;
import barnabas.management.mirrors.MirrorViews.MirrorPartition;
import barnabas.management.mirrors.MirrorViews.Promotion;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas mirror promote}. */
@Command(
        name = "promote",
        description = "Make the copies ordinary topics, which producers can write to. This is final.",
        footer = {
            "",
            "Examples:",
            "  barnabas mirror promote old --force",
            "  barnabas mirror promote old orders payments --force"
        })
final class MirrorPromoteCommand extends Subcommand {
    private static final Duration POLL_EVERY = Duration.ofMillis(200);

    @Parameters(index = "0", paramLabel = "NAME", description = "The mirror's name")
    private String name = "";

    @Parameters(
            index = "1..*",
            paramLabel = "TOPIC",
            description = "The topics to promote. Default: all, and the mirror then copies no new ones")
    private List<String> topics = List.of();

    @Option(names = "--force", description = "Do not ask the source. What was not copied yet is missing here for good")
    private boolean force;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "60s",
            description = "How long to wait for the partitions. Default: 60s")
    private String timeout = "";

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    MirrorPromoteCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration limit = Ago.parse(timeout);
        if (limit == null) {
            throw CommandFailure.usage("--timeout '" + timeout + "' is not a duration, such as 90s or 5m.");
        }
        String request = Format.json(Map.of("topics", topics, "force", force));
        Promotion promotion = management
                .post(MirrorCommand.path(name) + "/promotion", request)
                .as(Promotion.class);
        terminal.print(format.of(promotion, () -> MirrorText.of(promotion)));
        awaitPromotionBatches(limit);
        if (!format.isJson()) {
            terminal.print("Promoted. Applications can start on this cluster now.\n");
        }
        return 0;
    }

    private void awaitPromotionBatches(Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            List<MirrorPartition> pending =
                    management.get(MirrorCommand.path(name)).as(Mirror.class).partitions().stream()
                            .filter(partition -> topics.isEmpty() || topics.contains(partition.topic()))
                            .filter(partition -> !partition.state().equals(MirrorViews.PROMOTED))
                            .toList();
            if (pending.isEmpty()) {
                return;
            }
            if (System.nanoTime() - deadline >= 0) {
                throw CommandFailure.failed(
                        "The promotion has begun, and goes on by itself. It waits for a majority of the replicas of "
                                + pending.get(0).topic() + "-" + pending.get(0).partition()
                                + (pending.size() == 1 ? "" : " and of " + (pending.size() - 1) + " more partitions")
                                + ": see `barnabas mirror describe " + name + "`.");
            }
            Thread.sleep(POLL_EVERY.toMillis());
        }
    }
}
