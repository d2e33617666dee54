package barnabas.cli.schema;

import barnabas.cli.common.CommandFailure;
import barnabas.cli.common.FormatOption;
import barnabas.cli.common.Subcommand;
import barnabas.cli.common.Terminal;
import barnabas.events.Printable;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code barnabas schema check}. */
@Command(
        name = "check",
        description = {
            "Check whether a subject would accept a schema, without registering it.",
            "The exit code is 1 if the schema is incompatible, and the output names the fields."
        },
        footer = {"", "Examples:", "  barnabas schema check orders-value order.avsc"})
final class SchemaCheckCommand extends Subcommand {
    /** The result in JSON. */
    record Verdict(boolean compatible, List<String> messages) {}

    @Mixin
    private final SchemaFile schema = new SchemaFile();

    @Mixin
    private final FormatOption format = new FormatOption();

    @Mixin
    private final RegistryOptions registry = new RegistryOptions();

    SchemaCheckCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        String path = "/compatibility" + RegistryClient.pathOf(schema.subject()) + "/versions?verbose=true";
        JsonNode answer = registry.client().send("POST", path, schema.body()).orFail();
        Verdict verdict = new Verdict(
                answer.path("is_compatible").asBoolean(),
                answer.path("messages").valueStream().map(JsonNode::asText).toList());
        terminal.print(format.of(verdict, () -> text(verdict)));
        return verdict.compatible() ? 0 : CommandFailure.FAILED;
    }

    private String text(Verdict verdict) {
        StringBuilder text = new StringBuilder(schema.file() + " is " + (verdict.compatible() ? "" : "not ")
                + "compatible with " + schema.subject() + ".\n");
        verdict.messages().forEach(message -> text.append(Printable.of(message)).append('\n'));
        return text.toString();
    }
}
