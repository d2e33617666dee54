package barnabas.cli.mirror;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Format;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.events.Printable;
import barnabas.management.mirrors.MirrorViews.MirrorSummary;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas mirror set}. */
@Command(
        name = "set",
        description = {
            "Change which topics a mirror looks for, or how fast it copies.",
            "A topic that it copies already stays so, until you promote or delete the topic."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas mirror set old --throttle 0",
            "  barnabas mirror set old --topics 'orders|payments' --throttle none"
        })
final class MirrorSetCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The mirror's name")
    private String name = "";

    @Mixin
    private final MirrorOptions options = new MirrorOptions();

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    MirrorSetCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (options.fields().isEmpty()) {
            throw CommandFailure.usage("Give --topics, --exclude or --throttle.");
        }
        MirrorSummary mirror = management
                .patch(MirrorCommand.path(name), Format.json(options.fields()))
                .as(MirrorSummary.class);
        terminal.print(format.of(mirror, () -> Printable.of(MirrorText.headline(mirror)) + "\n"));
        return 0;
    }
}
