package barnabas.cli.certs;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.config.TlsRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas certs}: creates the certificates of a cluster. */
@Command(
        name = "certs",
        description =
                "Create a CA, a certificate for each broker, and one for the administrator. Print the lines for the"
                        + " brokers' configurations.",
        commandListHeading = "%nCommands:%n",
        footer = {
            "",
            "Examples:",
            "  barnabas certs --brokers log-1.example.org,log-2.example.org,log-3.example.org",
            "  barnabas certs user alice"
        })
public final class CertsCommand extends Subcommand {
    private static final String ADMINISTRATOR = "admin";

    /** The folder with the CA. */
    static final class Folder {
        @Option(
                names = "--out",
                paramLabel = "FOLDER",
                description = "The folder of the CA (default: ${DEFAULT-VALUE})")
        private Path folder = Path.of("certs");

        Authority authority() {
            return new Authority(folder);
        }

        Authority requireAuthority() {
            if (!authority().exists()) {
                throw CommandFailure.failed("There is no CA in '" + folder + "'. Create one with `barnabas certs`.");
            }
            return authority();
        }
    }

    @Mixin
    private final Folder folder = new Folder();

    @Option(
            names = "--brokers",
            split = ",",
            paramLabel = "HOST",
            description = "The name or address of each broker, beginning with broker 1")
    private List<String> brokers = List.of();

    private CertsCommand(Terminal terminal) {
        super(terminal);
    }

    public static CommandLine create(Terminal terminal) {
        return new CommandLine(new CertsCommand(terminal))
                .addSubcommand(new BrokerCommand(terminal))
                .addSubcommand(new UserCommand(terminal))
                .addSubcommand(new CertsRenewCommand(terminal));
    }

    @Override
    public Integer call() throws IOException {
        if (brokers.isEmpty()) {
            throw CommandFailure.usage("Name the brokers: --brokers HOST,HOST,...");
        }
        Authority authority = folder.authority();
        if (authority.exists()) {
            throw CommandFailure.failed("'" + authority.folder()
                    + "' has a CA already. For more certificates, use `barnabas certs broker` or `user`.");
        }
        List<String> hosts = brokers.stream().map(String::strip).toList();
        hosts.forEach(Authority::requireValid);
        terminal.print(AllOrNothing.runIn(authority.folder(), () -> create(authority, hosts)));
        return 0;
    }

    /** Returns what the operator has to know. */
    private static String create(Authority authority, List<String> brokers) throws IOException {
        authority.create();
        StringBuilder text = new StringBuilder("Created a CA in '" + authority.folder()
                + "'. Keep ca-key.pem secret: whoever has it can join the cluster.\n");
        for (int i = 0; i < brokers.size(); i++) {
            text.append('\n').append(createBrokerCertificate(authority, i + 1, List.of(brokers.get(i))));
        }
        text.append("\nThe administrator's commands need --client-config ")
                .append(authority.issueForUser(ADMINISTRATOR).resolve("client.properties"))
                .append('\n');
        return text.toString();
    }

    /** Creates the certificate of a broker, and returns the lines for its configuration. */
    private static String createBrokerCertificate(Authority authority, int id, List<String> hosts) throws IOException {
        Path made = authority.issueForBroker(id, hosts, TlsRows.BROKER_NAME.byDefault());
        return """
                For broker %d:
                  barnabas.tls { certificate = "%s", key = "%s", ca = "%s" }
                  barnabas.kafka { protocol = SSL, client-certificates = required }
                  barnabas.security { exposed = refuse, super-users = ["User:CN=%s"] }
                """.formatted(
                        id,
                        made.resolve("certificate.pem").toAbsolutePath(),
                        made.resolve("key.pem").toAbsolutePath(),
                        authority.certificate().toAbsolutePath(),
                        ADMINISTRATOR);
    }

    /** {@code barnabas certs broker}. */
    @Command(
            name = "broker",
            description = "Create the certificate of one more broker.",
            footer = {"", "Example:", "  barnabas certs broker 4 log-4.example.org 192.0.2.4"})
    static final class BrokerCommand extends Subcommand {
        @Mixin
        private final Folder folder = new Folder();

        @Parameters(index = "0", paramLabel = "ID", description = "The broker's id")
        private int id;

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "HOST", description = "Its names and addresses")
        private List<String> hosts = new ArrayList<>();

        BrokerCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws IOException {
            terminal.print(createBrokerCertificate(folder.requireAuthority(), id, hosts));
            return 0;
        }
    }

    /** {@code barnabas certs user}. */
    @Command(
            name = "user",
            description = "Create the certificate of a client.",
            footer = {"", "Example:", "  barnabas certs user alice"})
    static final class UserCommand extends Subcommand {
        @Mixin
        private final Folder folder = new Folder();

        @Parameters(paramLabel = "NAME", description = "The client's name")
        private String name = "";

        UserCommand(Terminal terminal) {
            super(terminal);
        }

        @Override
        public Integer call() throws IOException {
            terminal.print(
                    "Created " + folder.requireAuthority().issueForUser(name).resolve("client.properties") + "\n");
            return 0;
        }
    }
}
