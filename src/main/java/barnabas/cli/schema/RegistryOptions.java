package barnabas.cli.schema;

import barnabas.cli.common.Trust;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which registry a command uses, and how it logs in there. */
final class RegistryOptions {
    static final String PASSWORD = "BARNABAS_SCHEMAS_PASSWORD";

    @Option(
            names = {"-r", "--registry"},
            paramLabel = "URL",
            defaultValue = "${env:BARNABAS_SCHEMAS:-http://127.0.0.1:8081}",
            description = "The registry's address, or several with commas between them. Default: the environment's"
                    + " BARNABAS_SCHEMAS, else http://127.0.0.1:8081")
    private String urls = "";

    @Option(
            names = "--user",
            paramLabel = "NAME",
            defaultValue = "${env:BARNABAS_SCHEMAS_USER:-admin}",
            description =
                    "The user name, if the registry requires a password. The password comes from the environment's "
                            + PASSWORD + ". Default: the environment's BARNABAS_SCHEMAS_USER, else admin")
    private String user = "";

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "The CA certificates for https, in PEM. Default: those that Java trusts")
    private @Nullable Path ca;

    @Option(
            names = "--client-config",
            paramLabel = "FILE",
            defaultValue = "${env:BARNABAS_CLIENT_CONFIG}",
            description =
                    "A file with a certificate for https, such as client.properties from `barnabas certs`. Default:"
                            + " the environment's BARNABAS_CLIENT_CONFIG")
    private @Nullable Path clientConfig;

    @SuppressWarnings("UnusedVariable") // Main reads it from the parsed command line.
    @Option(names = "--debug", description = "On failure, print the stack trace too")
    private boolean debug;

    RegistryClient client() {
        return new RegistryClient(
                new RegistryClient.Login("--registry", urls, user, PASSWORD), () -> Trust.ofFiles(clientConfig, ca));
    }
}
