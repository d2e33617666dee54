package barnabas.cli.common;

import barnabas.config.DoubtfulTimes;
import barnabas.config.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows and changes the settings of a topic, a group or the cluster. The changes apply together or not at all. */
public abstract class ConfigCommand extends KafkaCommand {
    /** A setting in JSON, with its value as Kafka's tools write it. {@code own} is false for a default. */
    public record Entry(String name, @Nullable String value, boolean own) {}

    /**
     * What has the settings.
     *
     * @param kind such as {@code topic}
     * @param label for messages, such as {@code topic 'orders'}
     * @param command the command that shows the settings, without {@code barnabas}
     */
    public record Owner(ConfigResource resource, String kind, String label, String command) {}

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description =
                    "Give a setting this value. Times and sizes may have units, such as 7d or 1GiB. May be repeated")
    private final Map<String, String> values = new LinkedHashMap<>();

    @Option(names = "--delete", paramLabel = "KEY", description = "Return a setting to its default. May be repeated")
    private final Set<String> deleted = new LinkedHashSet<>();

    @Option(names = "--dry-run", description = "Only check the change, and say which records it would delete")
    private boolean dryRun;

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final YesOption yes = new YesOption();

    protected ConfigCommand(Terminal terminal) {
        super(terminal);
    }

    protected abstract Owner owner();

    /** All settings, in any order. */
    protected abstract List<Entry> read(Admin admin) throws Exception;

    /** A value for people. */
    protected String shown(String name, String value) {
        return Units.withUnit(name, value);
    }

    protected final Future<Config> describe(Admin admin) {
        ConfigResource resource = owner().resource();
        return Objects.requireNonNull(
                admin.describeConfigs(List.of(resource)).values().get(resource));
    }

    /** The settings of a topic or a group. Those from {@code own} were made for it. */
    protected static List<Entry> entries(Config config, ConfigSource own) {
        return config.entries().stream()
                .map(entry -> new Entry(entry.name(), entry.value(), entry.source() == own))
                .toList();
    }

    /** Turns values with units into Kafka's numbers. */
    public static Map<String, String> withoutUnits(Map<String, String> given) {
        Map<String, String> numbers = new LinkedHashMap<>();
        given.forEach((name, value) -> {
            try {
                numbers.put(name, Units.toKafka(name, value));
            } catch (IllegalArgumentException unreadable) {
                throw CommandFailure.failed(name + ": " + unreadable.getMessage() + ".");
            }
        });
        return numbers;
    }

    @Override
    public final Integer call() throws Exception {
        List<Entry> changes = changes();
        try (Admin admin = connection.admin()) {
            if (changes.isEmpty()) {
                List<Entry> entries = read(admin).stream()
                        .sorted(Comparator.comparing(Entry::name))
                        .toList();
                terminal.print(format.of(entries, () -> table(entries)));
            } else {
                requireKnown(admin);
                List<String> toConfirm = dryRun || !yes.isGiven() ? check(admin, changes) : List.of();
                if (dryRun) {
                    toConfirm.forEach(terminal.err()::println);
                } else {
                    yes.confirm(terminal, toConfirm);
                    change(admin, changes, false);
                }
                terminal.print(format.of(changes, () -> outcome(changes, toConfirm.isEmpty())));
            }
            return 0;
        }
    }

    private List<Entry> changes() {
        List<Entry> changes = new ArrayList<>();
        withoutUnits(values).forEach((name, value) -> changes.add(new Entry(name, value, true)));
        for (String name : deleted) {
            if (values.containsKey(name)) {
                throw CommandFailure.usage("'" + name + "' is in both --set and --delete. Leave one out.");
            }
            changes.add(new Entry(name, null, false));
        }
        if (dryRun && changes.isEmpty()) {
            throw CommandFailure.usage("--dry-run checks a change: give one with --set or --delete.");
        }
        return changes;
    }

    /** Brokers delete any key without complaint, and store any key for a broker. A typing error would go unnoticed. */
    private void requireKnown(Admin admin) throws Exception {
        Set<String> unknown = new LinkedHashSet<>(deleted);
        boolean ofBrokers = owner().resource().type() == ConfigResource.Type.BROKER;
        if (ofBrokers) {
            unknown.addAll(values.keySet());
        }
        if (!unknown.isEmpty()) {
            read(admin).forEach(entry -> unknown.remove(entry.name()));
        }
        if (!unknown.isEmpty()) {
            String names = String.join(", ", unknown);
            String sentence = ofBrokers
                    ? "Brokers have no setting " + names + " that can be changed while they run"
                    : capitalized(owner().kind()) + "s have no setting " + names;
            throw CommandFailure.failed(sentence + ": `barnabas " + owner().command() + "` shows all.");
        }
    }

    /** Returns a sentence for each thing to confirm. A change that is not valid fails BEFORE anybody is asked. */
    private List<String> check(Admin admin, List<Entry> changes) throws Exception {
        change(admin, changes, true);
        List<String> reasons = new ArrayList<>();
        DoubtfulTimes.retentionWithoutUnit(values).ifPresent(reasons::add);
        reasons.addAll(new LossQuery(admin, owner().resource(), changes).sentences());
        return reasons;
    }

    private void change(Admin admin, List<Entry> changes, boolean validateOnly) throws InterruptedException {
        List<AlterConfigOp> operations = changes.stream()
                .map(change -> new AlterConfigOp(
                        new ConfigEntry(change.name(), change.value()), change.own() ? OpType.SET : OpType.DELETE))
                .toList();
        try {
            admin.incrementalAlterConfigs(
                            Map.of(owner().resource(), operations),
                            new AlterConfigsOptions().validateOnly(validateOnly))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            String outcome = dryRun ? "would not be changed" : ErrorMessages.notDone("changed", e);
            terminal.err()
                    .println("barnabas: " + capitalized(owner().label()) + " " + outcome + ": " + ErrorMessages.of(e)
                            + ".");
            throw CommandFailure.reported(e);
        }
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** Repeats the values that look different with a unit, so that nobody takes a bare 7 for days. */
    private String outcome(List<Entry> changes, boolean isHarmless) {
        String verdict = isHarmless ? "The change is valid." : "The change can delete records, and needs --yes.";
        StringBuilder text = new StringBuilder(
                dryRun
                        ? verdict + " Nothing was changed: --dry-run.\n"
                        : "The settings of " + owner().label() + " were changed.\n");
        for (Entry change : changes) {
            if (change.value() != null && !shown(change.name(), change.value()).equals(change.value())) {
                text.append(change.name() + " = " + shown(change.name(), change.value()) + "\n");
            }
        }
        return text.toString();
    }

    private String table(List<Entry> entries) {
        var table = new Table("SETTING", "VALUE", "SOURCE");
        entries.forEach(entry -> table.row(
                entry.name(),
                entry.value() == null || entry.value().isEmpty() ? "-" : shown(entry.name(), entry.value()),
                entry.own() ? owner().kind() : "default"));
        return table.toString();
    }
}
