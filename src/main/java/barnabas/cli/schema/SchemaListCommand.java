package barnabas.cli.schema;

import barnabas.cli.common.FormatOption;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Table;
import barnabas.cli.common.Terminal;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas schema list}. */
@Command(
        name = "list",
        description = "List the subjects, each with its latest version.",
        footer = {"", "Examples:", "  barnabas schema list", "  barnabas schema list --prefix orders --deleted"})
final class SchemaListCommand extends Subcommand {
    /** A subject in JSON. */
    record Entry(String subject, int version, int id, String type, boolean deleted) {}

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only subjects whose names begin with this")
    private String prefix = "";

    @Option(names = "--deleted", description = "Also subjects that are soft-deleted")
    private boolean withDeleted;

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final RegistryOptions registry = new RegistryOptions();

    SchemaListCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String query = "?latestOnly=true&deleted=" + withDeleted + "&subjectPrefix=" + RegistryClient.segment(prefix);
        List<Entry> entries = registry.client()
                .get("/schemas" + query)
                .orFail()
                .valueStream()
                .map(SchemaListCommand::entry)
                .toList();
        terminal.print(format.of(entries, () -> table(entries)));
        return 0;
    }

    private static Entry entry(JsonNode latest) {
        return new Entry(
                latest.path("subject").asText(),
                latest.path("version").asInt(),
                latest.path("id").asInt(),
                latest.path("schemaType").asText("AVRO"),
                latest.path("deleted").asBoolean());
    }

    private static String table(List<Entry> entries) {
        Table table = new Table("SUBJECT", "VERSION", "ID", "TYPE");
        entries.forEach(entry -> table.row(
                entry.subject(), entry.version() + (entry.deleted() ? " (deleted)" : ""), entry.id(), entry.type()));
        return table.toString();
    }
}
