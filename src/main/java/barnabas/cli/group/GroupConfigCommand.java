package barnabas.cli.group;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.ErrorMessages;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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
final class GroupConfigCommand extends KafkaCommand {
    /** A setting in JSON. {@code own} is false for a default. */
    record Entry(String name, @Nullable String value, boolean own) {
        static Entry of(ConfigEntry entry) {
            return new Entry(entry.name(), entry.value(), entry.source() == ConfigSource.DYNAMIC_GROUP_CONFIG);
        }
    }

    @Parameters(paramLabel = "GROUP", description = "The name of the group")
    private String group = "";

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Give a setting this value. May be repeated")
    private final Map<String, String> values = new LinkedHashMap<>();

    @Option(names = "--delete", paramLabel = "KEY", description = "Return a setting to its default. May be repeated")
    private final Set<String> deleted = new LinkedHashSet<>();

    @Option(names = "--dry-run", description = "Only check the change")
    private boolean dryRun;

    @Mixin
    private final FormatOption format = new FormatOption();

    GroupConfigCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        List<AlterConfigOp> changes = changes();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        try (Admin admin = connection.admin()) {
            if (changes.isEmpty()) {
                List<Entry> entries = read(admin, resource);
                terminal.print(format.of(entries, () -> table(entries)));
                return 0;
            }
            requireKnown(admin, resource);
            change(admin, resource, changes);
            List<Entry> changed = new ArrayList<>();
            values.forEach((name, value) -> changed.add(new Entry(name, value, true)));
            deleted.forEach(name -> changed.add(new Entry(name, null, false)));
            terminal.print(format.of(changed, this::outcome));
            return 0;
        }
    }

    private List<AlterConfigOp> changes() {
        List<AlterConfigOp> changes = new ArrayList<>();
        values.forEach((name, value) -> changes.add(new AlterConfigOp(new ConfigEntry(name, value), OpType.SET)));
        for (String name : deleted) {
            if (values.containsKey(name)) {
                throw CommandFailure.usage("'" + name + "' is in both --set and --delete. Leave one out.");
            }
            changes.add(new AlterConfigOp(new ConfigEntry(name, null), OpType.DELETE));
        }
        if (dryRun && changes.isEmpty()) {
            throw CommandFailure.usage("--dry-run checks a change: give one with --set or --delete.");
        }
        return changes;
    }

    /** Brokers delete any key without complaint, so a typing error would leave the setting in place. */
    private void requireKnown(Admin admin, ConfigResource resource) throws Exception {
        Set<String> unknown = new LinkedHashSet<>(deleted);
        if (!unknown.isEmpty()) {
            read(admin, resource).forEach(entry -> unknown.remove(entry.name()));
        }
        if (!unknown.isEmpty()) {
            throw CommandFailure.failed("Groups have no setting " + String.join(", ", unknown)
                    + ": `barnabas group config " + group + "` shows all.");
        }
    }

    private void change(Admin admin, ConfigResource resource, List<AlterConfigOp> changes) throws InterruptedException {
        try {
            admin.incrementalAlterConfigs(Map.of(resource, changes), new AlterConfigsOptions().validateOnly(dryRun))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            String outcome = dryRun ? "would not be changed" : ErrorMessages.notDone("changed", e);
            terminal.err().println("barnabas: Group '" + group + "' " + outcome + ": " + ErrorMessages.of(e) + ".");
            throw CommandFailure.reported(e);
        }
    }

    private static List<Entry> read(Admin admin, ConfigResource resource) throws Exception {
        return admin.describeConfigs(List.of(resource)).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .map(Entry::of)
                .sorted(Comparator.comparing(Entry::name))
                .toList();
    }

    private String outcome() {
        return dryRun
                ? "The change is valid. Nothing was changed: --dry-run.\n"
                : "The settings of group '" + group + "' were changed.\n";
    }

    private static String table(List<Entry> entries) {
        var table = new Table("SETTING", "VALUE", "SOURCE");
        entries.forEach(entry -> table.row(
                entry.name(),
                entry.value() == null || entry.value().isEmpty() ? "-" : entry.value(),
                entry.own() ? "group" : "default"));
        return table.toString();
    }
}
