package barnabas.cli.mirror;

import barnabas.cli.common.FormatOption;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import barnabas.management.mirrors.MirrorViews.Mirrors;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas mirror list}. */
@Command(
        name = "list",
        description = "List the mirrors.",
        footer = {"", "Example:", "  barnabas mirror list"})
final class MirrorListCommand extends Subcommand {
    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    MirrorListCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Mirrors all = management.get(MirrorCommand.MIRRORS).as(Mirrors.class);
        terminal.print(format.of(all, () -> table(all)));
        return 0;
    }

    private static String table(Mirrors all) {
        Table table = new Table(
                "MIRROR", "SOURCE", "MIRRORED-TOPICS", "PROMOTED-TOPICS", "STOPPED-PARTITIONS", "SOURCE-STATE");
        all.mirrors()
                .forEach(mirror -> table.row(
                        mirror.name(),
                        mirror.sourceClusterId(),
                        mirror.mirroredTopics(),
                        mirror.promotedTopics(),
                        mirror.stoppedPartitions(),
                        mirror.sourceState()));
        return table.toString();
    }
}
