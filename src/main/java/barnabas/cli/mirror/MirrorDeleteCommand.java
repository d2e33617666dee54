package barnabas.cli.mirror;

import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.management.mirrors.MirrorViews.DeletedMirror;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas mirror delete}. */
@Command(
        name = "delete",
        description = "Delete a mirror whose topics are all promoted. The topics stay.",
        footer = {"", "Example:", "  barnabas mirror delete old"})
final class MirrorDeleteCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The mirror's name")
    private String name = "";

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    MirrorDeleteCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        management.delete(MirrorCommand.path(name)).as(DeletedMirror.class);
        terminal.print("Deleted the mirror " + name + ".\n");
        return 0;
    }
}
