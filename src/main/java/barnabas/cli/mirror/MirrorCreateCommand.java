package barnabas.cli.mirror;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Format;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.ManagementOptions;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.input.ShellWords;
import barnabas.management.mirrors.MirrorViews.CreatedMirror;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas mirror create}. */
@Command(
        name = "create",
        description = {
            "Begin to copy topics of another cluster, also those that it gets later.",
            "Each broker needs the file NAME.properties in barnabas.mirror.sources-dir, with the source's bootstrap.servers and the settings for TLS and SASL."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas mirror create old --topics '.*'",
            "  barnabas mirror create old --topics 'orders-.*' --exclude '.*-test' --throttle 50MB"
        })
final class MirrorCreateCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The mirror's name")
    private String name = "";

    @Mixin
    private final MirrorOptions options = new MirrorOptions();

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final ManagementOptions management = new ManagementOptions();

    MirrorCreateCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, @Nullable Object> fields = options.fields();
        if (!fields.containsKey("topics")) {
            throw CommandFailure.usage("Name the topics to copy with --topics, such as --topics '.*' for all.");
        }
        fields.put("name", name);
        CreatedMirror created =
                management.post(MirrorCommand.MIRRORS, Format.json(fields)).as(CreatedMirror.class);
        terminal.print(format.of(created, () -> text(created)));
        return 0;
    }

    private static String text(CreatedMirror created) {
        int count = created.topics().size();
        StringBuilder text = new StringBuilder("Created the mirror " + created.name() + ". ");
        text.append(
                count == 0
                        ? "It has no topic to copy yet, and looks for new ones every five seconds.\n"
                        : "It copies " + count + (count == 1 ? " topic" : " topics")
                                + ": see `barnabas mirror describe " + ShellWords.last(created.name()) + "`.\n");
        created.conflicts()
                .forEach(topic -> text.append(topic).append(" is not copied, because a topic has this name here.\n"));
        return text.toString();
    }
}
