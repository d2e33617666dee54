package barnabas.cli.access;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas quota}: the commands for the limits of clients. */
@Command(name = "quota", description = "Limit how much clients may do on each broker.")
public final class QuotaCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new QuotaCommand()
                .with(new SetCommand(terminal), new ListCommand(terminal), new DeleteCommand(terminal));
    }

    /** The quotas of one entity, as the commands show them. The name {@code *} stands for the default. */
    record Entry(
            @Nullable String user,
            @Nullable String clientId,
            @Nullable String address,
            Map<String, Double> limits) {
        static Entry of(ClientQuotaEntity entity, Map<String, Double> limits) {
            return new Entry(
                    name(entity, ClientQuotaEntity.USER),
                    name(entity, ClientQuotaEntity.CLIENT_ID),
                    name(entity, ClientQuotaEntity.IP),
                    new TreeMap<>(limits));
        }

        private static @Nullable String name(ClientQuotaEntity entity, String type) {
            String name = entity.entries().get(type);
            return name == null && entity.entries().containsKey(type) ? QuotaOptions.DEFAULT : name;
        }

        private static String text(@Nullable String name) {
            return name == null ? "" : name;
        }
    }

    private static String table(List<Entry> entries) {
        var table = new Table("USER", "CLIENT-ID", "ADDRESS", "QUOTA", "PER SECOND");
        entries.forEach(entry -> entry.limits()
                .forEach((quota, limit) -> table.row(
                        Entry.text(entry.user()),
                        Entry.text(entry.clientId()),
                        Entry.text(entry.address()),
                        quota,
                        limit == Math.rint(limit) ? String.format("%,.0f", limit) : limit.toString())));
        return table.toString();
    }

    private static List<Entry> all(Admin admin) throws Exception {
        List<Entry> entries = new ArrayList<>();
        admin.describeClientQuotas(ClientQuotaFilter.all())
                .entities()
                .get()
                .forEach((entity, limits) -> entries.add(Entry.of(entity, limits)));
        entries.sort(Comparator.comparing((Entry entry) -> Entry.text(entry.user()))
                .thenComparing(entry -> Entry.text(entry.clientId()))
                .thenComparing(entry -> Entry.text(entry.address())));
        return entries;
    }

    /** {@code barnabas quota set}. */
    @Command(
            name = "set",
            description = "Limit a user, a client id, a client id of a user, or an address. * limits each one that has"
                    + " no quota of its own.",
            footer = {
                "",
                "Examples:",
                "  barnabas quota set --user anna --produce 10MB --fetch 20MB",
                "  barnabas quota set --user '*' --client-id '*' --requests 50",
                "  barnabas quota set --ip 192.0.2.7 --connections 10"
            })
    static final class SetCommand extends KafkaCommand {
        @Mixin
        private final QuotaOptions options = new QuotaOptions();

        @Mixin
        private final QuotaOptions.Limits limits = new QuotaOptions.Limits();

        SetCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            ClientQuotaEntity entity = options.entity();
            List<ClientQuotaAlteration.Op> changes = limits.changes();
            try (Admin admin = connection.admin()) {
                admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, changes)))
                        .all()
                        .get();
                terminal.print(table(all(admin)));
            }
            return 0;
        }
    }

    /** {@code barnabas quota list}. */
    @Command(
            name = "list",
            description = "List all quotas.",
            footer = {"", "Example:", "  barnabas quota list --format json"})
    static final class ListCommand extends KafkaCommand {
        @Mixin
        private final FormatOption format = new FormatOption();

        ListCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            try (Admin admin = connection.admin()) {
                List<Entry> entries = all(admin);
                terminal.print(format.of(entries, () -> table(entries)));
            }
            return 0;
        }
    }

    /** {@code barnabas quota delete}. */
    @Command(
            name = "delete",
            description = "Delete all quotas of a user, a client id, a client id of a user, or an address.",
            footer = {"", "Example:", "  barnabas quota delete --user anna"})
    static final class DeleteCommand extends KafkaCommand {
        @Mixin
        private final QuotaOptions options = new QuotaOptions();

        DeleteCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            ClientQuotaEntity literal = options.literalEntity();
            try (Admin admin = connection.admin()) {
                var quotas = admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get();
                ClientQuotaEntity entity = quotas.containsKey(literal) ? literal : options.entity();
                Collection<String> set = quotas.getOrDefault(entity, Map.of()).keySet();
                if (set.isEmpty()) {
                    throw CommandFailure.failed("There are no such quotas. `barnabas quota list` shows all.");
                }
                List<ClientQuotaAlteration.Op> removals = set.stream()
                        .map(quota -> new ClientQuotaAlteration.Op(quota, null))
                        .toList();
                admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, removals)))
                        .all()
                        .get();
                terminal.print(table(all(admin)));
            }
            return 0;
        }
    }
}
