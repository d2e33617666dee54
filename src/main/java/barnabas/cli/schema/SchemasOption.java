package barnabas.cli.schema;

import barnabas.cli.common.ConnectionOptions;
import barnabas.format.SchemaSource;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code barnabas consume} and {@code barnabas produce} find a schema registry. */
public final class SchemasOption {
    private static final String SCHEMAS = "--schemas";

    @Option(
            names = SCHEMAS,
            paramLabel = "URL",
            description =
                    "The address of a schema registry, such as http://127.0.0.1:8081, or several with commas between them. With it, records are read or written as JSON")
    private @Nullable String urls;

    @Option(
            names = "--schemas-user",
            paramLabel = "NAME",
            defaultValue = "${env:BARNABAS_SCHEMAS_USER:-admin}",
            description =
                    "The user name, if the registry requires a password. The password comes from the environment's "
                            + RegistryOptions.PASSWORD
                            + ". Default: the environment's BARNABAS_SCHEMAS_USER, else admin")
    private String user = "";

    @Option(
            names = "--schemas-ca",
            paramLabel = "FILE",
            description =
                    "The CA certificates for a registry with https, in PEM. Default: those of --client-config, else those that Java trusts")
    private @Nullable Path ca;

    public boolean isGiven() {
        return urls != null;
    }

    /** Empty without {@code --schemas}. Throws a {@link CommandFailure} if the registry does not answer. */
    public Optional<SchemaSource> connect(ConnectionOptions connection) throws InterruptedException {
        if (urls == null) {
            return Optional.empty();
        }
        RemoteSchemas schemas = new RemoteSchemas(new RegistryClient(
                new RegistryClient.Login(SCHEMAS, urls, user, RegistryOptions.PASSWORD), () -> connection.tls(ca)));
        schemas.requireReachable();
        return Optional.of(schemas);
    }
}
