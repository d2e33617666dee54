package barnabas.cli.mirror;

import barnabas.cli.common.FormatOption;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.management.mirrors.MirrorViews.Mirror;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas mirror describe}. */
@Command(
        name = "describe",
        description = "Show how far a mirror has copied each partition, and how long the rest will take.",
        footer = {"", "Example:", "  barnabas mirror describe old"})
final class MirrorDescribeCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The mirror's name")
    private String name = "";

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    MirrorDescribeCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Mirror mirror = management.get(MirrorCommand.path(name)).as(Mirror.class);
        terminal.print(format.of(mirror, () -> MirrorText.of(mirror)));
        return 0;
    }
}
