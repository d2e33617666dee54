package barnabas.cli.common;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that uses only the management port. Other commands have these from {@link ConnectionOptions}. */
public final class ManagementOptions extends ManagementAddress {
    @SuppressWarnings("UnusedVariable") // The superclass reads it from the parsed command line.
    @Option(
            names = CLIENT_CONFIG,
            paramLabel = "FILE",
            defaultValue = "${env:BARNABAS_CLIENT_CONFIG}",
            description = "A file with a certificate, such as client.properties from `barnabas certs`; the address then"
                    + " uses https. Default: the environment's BARNABAS_CLIENT_CONFIG")
    private @Nullable Path clientConfig;

    @SuppressWarnings("UnusedVariable") // Main reads it from the parsed command line.
    @Option(names = "--debug", description = "On failure, print the stack trace too")
    private boolean debug;
}
