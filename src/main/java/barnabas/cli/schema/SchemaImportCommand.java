package barnabas.cli.schema;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.cli.common.Trust;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas schema import}. */
@Command(
        name = "import",
        description = {
            "Copy all schemas and settings from another registry or from an export, with their ids.",
            "The registry takes no new schemas from applications until an import with --finish. Until then, the import can be"
                    + " repeated. The exit code is 1 if something was not copied."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas schema import --from http://old-registry:8081",
            "  barnabas schema import --from schemas.json --finish"
        })
final class SchemaImportCommand extends Subcommand {
    private static final String PASSWORD = "BARNABAS_SCHEMAS_FROM_PASSWORD";

    @Option(
            names = "--from",
            paramLabel = "URL|FILE",
            required = true,
            description = "A registry's URL with http:// or https://, or a file of `schema export`")
    private String from = "";

    @Option(
            names = "--from-user",
            paramLabel = "NAME",
            defaultValue = "admin",
            description = "The user name at that registry. The password comes from the environment's " + PASSWORD
                    + ". Default: admin")
    private String fromUser = "";

    @Option(
            names = "--from-ca",
            paramLabel = "FILE",
            description = "The CA certificates for that registry, in PEM. Default: those that Java trusts")
    private @Nullable Path fromCa;

    @Option(
            names = "--finish",
            description =
                    "Afterwards, let applications register schemas again. Their ids are above all of the source's")
    private boolean finish;

    @Option(
            names = "--force",
            description = "Begin although the registry has schemas, and finish although something was not copied")
    private boolean force;

    @Mixin
    private final RegistryOptions registry = new RegistryOptions();

    SchemaImportCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        RegistryClient target = registry.client();
        RegistryContent source = readSource();
        RegistryImport copy = new RegistryImport(target, source);
        int copied = copy.copy(force);
        boolean finishes = finish && (force || copy.problems().isEmpty());
        if (finishes) {
            copy.finish(isFromFile());
        }
        copy.problems().forEach(terminal.err()::println);
        terminal.print("The registry has " + copied + " of the source's " + source.versionCount()
                + " version(s), with their ids.\n");
        terminal.print(
                finishes
                        ? "Applications can register schemas again.\n"
                        : "Applications cannot register new schemas until you repeat this with --finish"
                                + (copy.problems().isEmpty() ? "" : " --force") + ".\n");
        return copy.problems().isEmpty() ? 0 : CommandFailure.FAILED;
    }

    private boolean isFromFile() {
        return !from.contains("://");
    }

    private RegistryContent readSource() throws InterruptedException {
        if (isFromFile()) {
            return ExportFile.read(Path.of(from));
        }
        RegistryClient.Login login = new RegistryClient.Login("--from", from, fromUser, PASSWORD);
        return RegistryReader.ofAnyRegistry(new RegistryClient(login, () -> Trust.ofFiles(null, fromCa)))
                .read();
    }
}
