package barnabas.cli.mirror;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.Terminal;
import barnabas.metadata.MirrorImage;
import barnabas.model.Outcome;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas mirror}. */
@Command(
        name = "mirror",
        description = "Copy the topics of another cluster with their offsets, and promote the copies.")
public final class MirrorCommand extends CommandFamily {
    static final String MIRRORS = "/api/mirrors";

    public static CommandLine create(Terminal terminal) {
        return new MirrorCommand()
                .with(
                        new MirrorCreateCommand(terminal),
                        new MirrorListCommand(terminal),
                        new MirrorDescribeCommand(terminal),
                        new MirrorSetCommand(terminal),
                        new MirrorPromoteCommand(terminal),
                        new MirrorDeleteCommand(terminal));
    }

    /** The route of one mirror. */
    static String path(String name) {
        Outcome valid = MirrorImage.validateName(name);
        if (!valid.succeeded()) {
            throw CommandFailure.usage(String.valueOf(valid.message()));
        }
        return MIRRORS + "/" + name;
    }
}
