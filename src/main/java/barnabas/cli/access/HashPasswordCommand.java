package barnabas.cli.access;

import barnabas.access.Credentials;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.management.access.PasswordHash;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas hash-password}: prints the hash of a password for {@code barnabas.management.password}. */
@Command(
        name = "hash-password",
        description =
                "Read a password from the first line of the standard input, and print its hash for the configuration.",
        footer = {"", "Example:", "  barnabas hash-password < secret.txt"})
public final class HashPasswordCommand extends Subcommand {
    @Option(
            names = "--scram",
            description =
                    "Print the credentials of a Kafka client for barnabas.security.users, instead of the hash for the"
                            + " management port")
    private boolean scram;

    public HashPasswordCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws Exception {
        String password = Passwords.read(terminal);
        terminal.print((scram ? credentials(password) : PasswordHash.of(password)) + "\n");
        return 0;
    }

    private static String credentials(String password) {
        return Credentials.MECHANISMS.stream()
                .map(mechanism -> mechanism.mechanismName() + "="
                        + Credentials.write(Credentials.create(mechanism, password))
                                .value())
                .collect(Collectors.joining(","));
    }
}
