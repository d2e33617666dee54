package barnabas.cli.schema;

import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code barnabas schema export}. */
@Command(
        name = "export",
        description = {
            "Write all schemas and settings to a file, from which `schema import` brings them back.",
            "The file has only the subjects that the user may describe."
        },
        footer = {"", "Examples:", "  barnabas schema export schemas.json"})
final class SchemaExportCommand extends Subcommand {
    @Parameters(
            paramLabel = "FILE",
            description = "An earlier export in this file is replaced when the new one is complete")
    private Path file = Path.of("");

    @Mixin
    private final RegistryOptions registry = new RegistryOptions();

    SchemaExportCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        RegistryContent content = RegistryReader.ofBarnabas(registry.client()).read();
        ExportFile.write(file, content);
        terminal.print("Exported " + content.versionCount() + " version(s) of "
                + content.subjects().size() + " subject(s) to " + file + ".\n");
        return 0;
    }
}
