package barnabas.cli.schema;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas schema show}. */
@Command(
        name = "show",
        description = {
            "Print a schema, so that it can be saved as a file.",
            "With --format json, the output also has its id, version and references."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas schema show orders-value > order.avsc",
            "  barnabas schema show orders-value 2 --format json",
            "  barnabas schema show --id 7"
        })
final class SchemaShowCommand extends Subcommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "SUBJECT", description = "Usually TOPIC-value or TOPIC-key")
    private @Nullable String subject;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VERSION",
            description = "A number, also of a soft-deleted version. Default: latest")
    private @Nullable String version;

    @Option(names = "--id", paramLabel = "ID", description = "The id that a record has, in place of a subject")
    private @Nullable Integer id;

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final RegistryOptions registry = new RegistryOptions();

    SchemaShowCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        JsonNode found = registry.client().get(path()).orFail();
        terminal.print(format.of(found, () -> indented(found.path("schema").asText())));
        return 0;
    }

    private String path() {
        if ((subject == null) == (id == null)) {
            throw CommandFailure.usage("Name either a subject or an id, as in `barnabas schema show orders-value`.");
        }
        if (subject == null) {
            return "/schemas/ids/" + id;
        }
        boolean isLatest = version == null || version.equals("latest");
        return RegistryClient.pathOf(subject) + "/versions/"
                + (isLatest ? "latest" : RegistryClient.segment(String.valueOf(version)) + "?deleted=true");
    }

    private static String indented(String schema) {
        try {
            return new ObjectMapper().readTree(schema).toPrettyString() + "\n";
        } catch (JsonProcessingException inAnotherLanguage) {
            return schema + "\n";
        }
    }
}
