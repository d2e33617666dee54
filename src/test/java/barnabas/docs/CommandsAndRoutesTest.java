package barnabas.docs;

import barnabas.cli.WholeCommand;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Compares the tables of the manual with the commands and with openapi.json, or writes them anew. */
class CommandsAndRoutesTest {
    private static final Page PAGE = Page.at("docs/reference/commands-and-routes.md");
    private static final Path OPEN_API = Path.of("src/main/resources/barnabas/management/openapi.json");

    /** The page explains these once, under the name "client". */
    private static final List<String> CLIENT_OPTIONS = List.of("--bootstrap", "--client-config", "-X");

    @Test
    void everyCommandIsListedWithItsOptions() throws IOException {
        PAGE.assertTable(
                "| command | what it does | options |",
                commands(WholeCommand.create()).map(CommandsAndRoutesTest::row).toList());
    }

    @Test
    void everyRouteIsListedWithItsParameters() throws IOException {
        Map<String, JsonNode> paths = new TreeMap<>();
        new ObjectMapper()
                .readTree(OPEN_API.toFile())
                .get("paths")
                .properties()
                .forEach(path -> paths.put(path.getKey(), path.getValue()));
        List<String> rows = new ArrayList<>();
        paths.forEach((path, operations) -> operations.properties().stream()
                .filter(operation -> !operation.getKey().equals("parameters"))
                .forEach(operation -> rows.add(row(operation.getKey(), path, operation.getValue()))));
        PAGE.assertTable("| request | what it returns or does | query parameters |", rows);
    }

    /** Leaves out commands that only group others. They have no options of their own. */
    private static Stream<CommandSpec> commands(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        boolean onlyGroups = !spec.subcommands().isEmpty() && options(spec).isEmpty();
        return Stream.concat(
                onlyGroups ? Stream.empty() : Stream.of(spec),
                command.getSubcommands().values().stream().distinct().flatMap(CommandsAndRoutesTest::commands));
    }

    private static String row(CommandSpec command) {
        String name = command.qualifiedName().substring("barnabas ".length());
        String arguments = command.positionalParameters().stream()
                .map(parameter -> " " + label(parameter))
                .collect(Collectors.joining());
        List<String> options = new ArrayList<>(options(command));
        boolean client = options.containsAll(CLIENT_OPTIONS);
        if (client) {
            options.removeAll(CLIENT_OPTIONS);
        }
        return Page.row(
                "`" + name + arguments + "`",
                command.usageMessage().description()[0].formatted(),
                Stream.concat(
                                options.stream().map(option -> "`" + option + "`"),
                                Stream.ofNullable(client ? "client" : null))
                        .collect(Collectors.joining(", ")));
    }

    private static String label(PositionalParamSpec parameter) {
        String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
        return parameter.arity().min() == 0 ? "[" + label + "]" : label;
    }

    private static List<String> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .map(OptionSpec::longestName)
                .filter(name -> !name.equals("--debug"))
                .sorted()
                .toList();
    }

    private static String row(String method, String path, JsonNode operation) {
        return Page.row(
                "`" + method.toUpperCase(Locale.ROOT) + " " + path + "`",
                operation.get("summary").asText(),
                operation
                        .path("parameters")
                        .valueStream()
                        .filter(parameter -> parameter.get("in").asText().equals("query"))
                        .map(parameter -> "`" + parameter.get("name").asText() + "`")
                        .collect(Collectors.joining(", ")));
    }
}
