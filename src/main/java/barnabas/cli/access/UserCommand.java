package barnabas.cli.access;

import barnabas.access.Credentials;
import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.KafkaCommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.errors.DuplicateResourceException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas user}: the commands for users who authenticate with a password. */
@Command(name = "user", description = "Create, list and delete users who authenticate with a password.")
public final class UserCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new UserCommand()
                .with(new CreateCommand(terminal), new ListCommand(terminal), new DeleteCommand(terminal));
    }

    /** Changes a user's credentials together, or one by one if the broker is Apache Kafka, which accepts only that. */
    private static void alter(Admin admin, List<UserScramCredentialAlteration> changes)
            throws ExecutionException, InterruptedException {
        try {
            admin.alterUserScramCredentials(changes).all().get();
        } catch (ExecutionException refused) {
            if (!(refused.getCause() instanceof DuplicateResourceException)) {
                throw refused;
            }
            for (UserScramCredentialAlteration change : changes) {
                admin.alterUserScramCredentials(List.of(change)).all().get();
            }
        }
    }

    /** {@code barnabas user create}. */
    @Command(
            name = "create",
            description =
                    "Create a user with the password in the first line of the standard input, for all mechanisms. If the user exists, its"
                            + " password changes, and its connections end.",
            footer = {"", "Example:", "  barnabas user create anna < password.txt"})
    static final class CreateCommand extends KafkaCommand {
        @Parameters(paramLabel = "NAME", description = "The user's name")
        private String name = "";

        CreateCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            String password = Passwords.read(terminal);
            // A mechanism that was left out would keep the former password.
            List<UserScramCredentialAlteration> upsertions = Credentials.MECHANISMS.stream()
                    .map(mechanism ->
                            new ScramCredentialInfo(ScramMechanism.fromType(mechanism.type()), Credentials.ITERATIONS))
                    .<UserScramCredentialAlteration>map(info -> new UserScramCredentialUpsertion(name, info, password))
                    .toList();
            try (Admin admin = connection.admin()) {
                alter(admin, upsertions);
            }
            terminal.print("User '" + name + "' has this password now.\n");
            if (name.startsWith(AccessNames.USER_PREFIX)) {
                terminal.err()
                        .println("barnabas: This user must log in as '" + name + "'. The name of a user usually has no "
                                + AccessNames.USER_PREFIX + " in front.");
            }
            return 0;
        }
    }

    /** {@code barnabas user list}. */
    @Command(
            name = "list",
            description = "List the users.",
            footer = {"", "Example:", "  barnabas user list --format json"})
    static final class ListCommand extends KafkaCommand {
        /** A user in JSON. */
        record Entry(String name, List<String> mechanisms) {
            static Entry of(UserScramCredentialsDescription user) {
                return new Entry(
                        user.name(),
                        user.credentialInfos().stream()
                                .map(credential -> credential.mechanism().mechanismName())
                                .sorted()
                                .toList());
            }
        }

        @Mixin
        private final FormatOption format = new FormatOption();

        ListCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            try (Admin admin = connection.admin()) {
                List<Entry> users = admin.describeUserScramCredentials().all().get().values().stream()
                        .map(Entry::of)
                        .sorted(Comparator.comparing(Entry::name))
                        .toList();
                terminal.print(format.of(users, () -> table(users)));
                return 0;
            }
        }

        private static String table(List<Entry> users) {
            var table = new Table("NAME", "MECHANISMS");
            users.forEach(user -> table.row(user.name(), String.join(", ", user.mechanisms())));
            return table.toString();
        }
    }

    /** {@code barnabas user delete}. */
    @Command(
            name = "delete",
            description = "Delete a user. Its connections end. Its ACLs remain.",
            footer = {"", "Example:", "  barnabas user delete anna"})
    static final class DeleteCommand extends KafkaCommand {
        @Parameters(paramLabel = "NAME", description = "The user's name")
        private String name = "";

        DeleteCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws Exception {
            try (Admin admin = connection.admin()) {
                List<UserScramCredentialAlteration> deletions =
                        admin
                                .describeUserScramCredentials(List.of(name))
                                .description(name)
                                .get()
                                .credentialInfos()
                                .stream()
                                .<UserScramCredentialAlteration>map(
                                        credential -> new UserScramCredentialDeletion(name, credential.mechanism()))
                                .toList();
                alter(admin, deletions);
            }
            terminal.print("User '" + name + "' was deleted.\n");
            return 0;
        }
    }
}
