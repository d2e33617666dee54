package barnabas.cli.group;

import barnabas.cli.common.ConfigCommand;
import barnabas.cli.common.Terminal;
import barnabas.input.ShellWords;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code barnabas group config}: shows and changes the settings of a group of any kind (rule Q37). */
@Command(
        name = "config",
        description = {
            "Show or change the settings of a group. The group need not exist yet.",
            "Changes apply together or not at all, and also to a running group."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas group config mailers",
            "  barnabas group config mailers --set share.auto.offset.reset=earliest --set barnabas.share.order=key",
            "  barnabas group config mailers --delete barnabas.share.order"
        })
final class GroupConfigCommand extends ConfigCommand {
    @Parameters(paramLabel = "GROUP", description = "The name of the group")
    private String group = "";

    GroupConfigCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected Owner owner() {
        return new Owner(
                new ConfigResource(ConfigResource.Type.GROUP, group),
                "group",
                "group '" + group + "'",
                "group config " + ShellWords.last(group));
    }

    @Override
    protected List<Entry> read(Admin admin) throws Exception {
        return entries(describe(admin).get(), ConfigSource.DYNAMIC_GROUP_CONFIG);
    }

    /** This command was released with plain numbers, and scripts may read them. */
    @Override
    protected String shown(String name, String value) {
        return value;
    }
}
