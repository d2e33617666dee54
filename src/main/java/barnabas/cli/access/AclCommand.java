package barnabas.cli.access;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.resource.PatternType;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas acl}: the commands for the rules that say what users may do. */
@Command(name = "acl", description = "Create, list and delete the rules (ACLs) that say what users may do.")
public final class AclCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new AclCommand()
                .with(new CreateCommand(terminal), new ListCommand(terminal), new DeleteCommand(terminal));
    }

    /** An ACL as the commands show it. */
    record Entry(String permission, String principal, String host, String operation, String type, String name) {
        static Entry of(AclBinding acl) {
            boolean prefix = acl.pattern().patternType() == PatternType.PREFIXED;
            return new Entry(
                    acl.entry().permissionType().toString(),
                    acl.entry().principal(),
                    acl.entry().host(),
                    acl.entry().operation().toString(),
                    acl.pattern().resourceType().toString(),
                    acl.pattern().name() + (prefix ? "..." : ""));
        }
    }

    private static String table(Collection<AclBinding> acls) {
        var table = new Table("PERMISSION", "PRINCIPAL", "HOST", "OPERATION", "RESOURCE", "NAME");
        entries(acls)
                .forEach(acl -> table.row(
                        acl.permission(), acl.principal(), acl.host(), acl.operation(), acl.type(), acl.name()));
        return table.toString();
    }

    private static List<Entry> entries(Collection<AclBinding> acls) {
        return acls.stream()
                .map(Entry::of)
                .sorted(Comparator.comparing(Entry::type)
                        .thenComparing(Entry::name)
                        .thenComparing(Entry::principal)
                        .thenComparing(Entry::operation))
                .toList();
    }

    /** {@code barnabas acl create}. */
    @Command(
            name = "create",
            description = "Allow a user to do something, or deny it.",
            footer = {
                "",
                "Examples:",
                "  barnabas acl create --user anna --producer --topic orders",
                "  barnabas acl create --user bert --consumer --topic orders- --prefix --group billing"
            })
    static final class CreateCommand extends KafkaCommand {
        @Mixin
        private final AclOptions options = new AclOptions();

        CreateCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            List<AclBinding> acls = options.bindings();
            options.warnings().forEach(warning -> terminal.err().println("barnabas: " + warning));
            try (Admin admin = connection.admin()) {
                admin.createAcls(acls).all().get();
            }
            terminal.print(table(acls));
            return 0;
        }
    }

    /** {@code barnabas acl list}. */
    @Command(
            name = "list",
            description = "List all ACLs.",
            footer = {"", "Example:", "  barnabas acl list --format json"})
    static final class ListCommand extends KafkaCommand {
        @Mixin
        private final FormatOption format = new FormatOption();

        ListCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            try (Admin admin = connection.admin()) {
                Collection<AclBinding> acls =
                        admin.describeAcls(AclBindingFilter.ANY).values().get();
                terminal.print(format.of(entries(acls), () -> table(acls)));
                return 0;
            }
        }
    }

    /** {@code barnabas acl delete}. */
    @Command(
            name = "delete",
            description =
                    "Delete ACLs. The options are those with which they were created. If ACLs have the names exactly as they are typed, such as a topic 'a,b', only these are deleted.",
            footer = {"", "Example:", "  barnabas acl delete --user anna --producer --topic orders"})
    static final class DeleteCommand extends KafkaCommand {
        @Mixin
        private final AclOptions options = new AclOptions();

        DeleteCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            List<AclBinding> literal = options.literalBindings();
            try (Admin admin = connection.admin()) {
                // A rule that can never match must be deletable without the corrected one that replaces it.
                Collection<AclBinding> deleted = delete(admin, literal);
                if (deleted.isEmpty()) {
                    deleted = delete(admin, options.bindings());
                }
                if (deleted.isEmpty()) {
                    throw CommandFailure.failed("There are no such ACLs. `barnabas acl list` shows all.");
                }
                terminal.print(table(deleted));
                return 0;
            }
        }

        private static Collection<AclBinding> delete(Admin admin, List<AclBinding> acls) throws Exception {
            return admin.deleteAcls(acls.stream().map(AclBinding::toFilter).toList())
                    .all()
                    .get();
        }
    }
}
