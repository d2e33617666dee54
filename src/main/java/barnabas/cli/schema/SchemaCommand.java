package barnabas.cli.schema;

import barnabas.cli.common.CommandFamily;
import barnabas.cli.common.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas schema}: the commands for the schema registry. */
@Command(name = "schema", description = "List, register, check, export and import schemas.")
public final class SchemaCommand extends CommandFamily {
    public static CommandLine create(Terminal terminal) {
        return new SchemaCommand()
                .with(
                        new SchemaListCommand(terminal),
                        new SchemaShowCommand(terminal),
                        new SchemaRegisterCommand(terminal),
                        new SchemaCheckCommand(terminal),
                        new SchemaExportCommand(terminal),
                        new SchemaImportCommand(terminal));
    }
}
