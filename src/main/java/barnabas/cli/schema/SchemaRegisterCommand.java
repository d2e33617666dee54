package barnabas.cli.schema;

import barnabas.cli.common.FormatOption;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.events.Printable;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas schema register}. */
@Command(
        name = "register",
        description = {
            "Register a schema as the next version of a subject.",
            "Nothing changes if the subject has this schema already."
        },
        footer = {
            "",
            "Examples:",
            "  barnabas schema register orders-value order.avsc",
            "  barnabas schema register orders-value order.avsc --reference shop.Address=address"
        })
final class SchemaRegisterCommand extends Subcommand {
    /** The result in JSON. */
    record Registered(String subject, int version, int id) {}

    @Mixin
    private final SchemaFile schema = new SchemaFile();

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final RegistryOptions registry = new RegistryOptions();

    SchemaRegisterCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        RegistryClient client = registry.client();
        String path = RegistryClient.pathOf(schema.subject());
        Map<String, Object> body = schema.body();
        JsonNode answer = client.send("POST", path + "/versions", body).orFail();
        // Some registries answer with the id alone.
        JsonNode found =
                answer.has("version") ? answer : client.send("POST", path, body).orFail();
        Registered result = new Registered(
                schema.subject(),
                found.path("version").asInt(),
                found.path("id").asInt());
        terminal.print(format.of(
                result,
                () -> schema.file() + " is version " + result.version() + " of " + result.subject() + ", with the id "
                        + result.id() + ".\n"));
        answer.path("warnings")
                .forEach(warning -> terminal.err().println("barnabas: " + Printable.of(warning.asText())));
        return 0;
    }
}
