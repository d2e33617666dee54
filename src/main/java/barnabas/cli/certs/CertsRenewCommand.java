package barnabas.cli.certs;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas certs renew}: renews certificates, and replaces the CA in steps during which all brokers serve. */
@Command(
        name = "renew",
        description = {
            "Renew the certificates of brokers and users for another year. Their keys stay the same, unless you"
                    + " give --new-keys.",
            "To replace the CA, run this command three times: with --add-ca, without an option, and with"
                    + " --remove-old-ca. Copy the files each time before you go on.",
            "To replace a leaked key, replace the CA, and give --new-keys the second time."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas certs renew",
            "  barnabas certs renew broker-2 alice",
            "  barnabas certs renew --new-keys"
        })
final class CertsRenewCommand extends Subcommand {
    /** The first and the last step of a change of the CA. */
    private static final class OfCa {
        @Option(names = "--add-ca", description = "Create another CA. Both are trusted, and the new one signs")
        private boolean add;

        @Option(names = "--remove-old-ca", description = "Trust only the new CA")
        private boolean removeOld;
    }

    @Mixin
    private final CertsCommand.Folder folder = new CertsCommand.Folder();

    @ArgGroup
    private final OfCa ofCa = new OfCa();

    @Option(names = "--new-keys", description = "Create a new key for each renewed certificate")
    private boolean newKeys;

    @Parameters(paramLabel = "NAME", description = "The certificates to renew, such as broker-2 (default: all)")
    private List<String> names = List.of();

    CertsRenewCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException {
        Renewal renewal = new Renewal(folder.requireAuthority());
        if ((ofCa.add || ofCa.removeOld) && !names.isEmpty()) {
            throw CommandFailure.usage("A change of the CA concerns all certificates: name none.");
        }
        if ((ofCa.add || ofCa.removeOld) && newKeys) {
            throw CommandFailure.usage("--new-keys is a step of its own, between --add-ca and --remove-old-ca.");
        }
        if (ofCa.add) {
            renewal.addCa(LocalDate.now(ZoneId.systemDefault()));
            terminal.print("""
                    Created a new CA. ca.pem contains both, and so does the client.properties of each user.
                    1. Copy ca.pem to all brokers and client.properties to all clients. Brokers need no restart.
                    2. Run `barnabas certs renew`, and copy the new certificates. If a key has leaked, add --new-keys.
                    3. Run `barnabas certs renew --remove-old-ca`, and copy ca.pem and client.properties again.
                    """);
        } else if (ofCa.removeOld) {
            renewal.removeOldCa();
            terminal.print("ca.pem contains only the new CA. Copy it to all brokers, and client.properties to all"
                    + " clients.\n");
        } else if (newKeys) {
            List<String> renewed = chosen(renewal);
            for (String name : renewed) {
                renewal.renewWithNewKey(name);
            }
            terminal.print("""
                    Renewed %s with new keys.
                    Copy key.pem and certificate.pem to each broker, which needs no restart, and client.properties to the clients.
                    The former keys work until their certificates expire, or --remove-old-ca removes the CA that signed them.
                    """.formatted(String.join(", ", renewed)));
        } else {
            List<String> renewed = chosen(renewal);
            for (String name : renewed) {
                renewal.renew(name);
            }
            terminal.print("Renewed " + String.join(", ", renewed)
                    + ".\nCopy certificate.pem to each broker, which uses it within 10 seconds and needs no restart."
                    + " Copy client.properties to the clients.\n");
        }
        return 0;
    }

    private List<String> chosen(Renewal renewal) throws IOException {
        return names.isEmpty() ? renewal.names() : names;
    }
}
