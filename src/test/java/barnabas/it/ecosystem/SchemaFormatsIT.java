package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.management.schemas.RegistryHttp;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In each format, the command, Python and JavaScript write an order, and read each other's. Each language registers its own schema. */
@Tag("ecosystem")
class SchemaFormatsIT {
    private static final Path PROGRAMS = Program.SOURCES.resolve("clients/formats");

    @RegisterExtension
    static final BrokerProcess BROKER = BrokerProcess.create();

    static {
        BROKER.enableSchemaRegistry();
    }

    @TempDir
    private Path folder;

    private static String order(String item) {
        return "{\"item\":\"" + item + "\",\"count\":2,\"to\":{\"city\":\"Prague\"}}";
    }

    @ParameterizedTest
    @CsvSource({"avro, ''", "json, ''", "protobuf, ' --message Shop.Order'"})
    void eachProgramReadsTheRecordsOfTheOthers(String format, String message) throws Exception {
        run(
                "protoc",
                "-I" + PROGRAMS,
                "--python_out=" + folder,
                "--include_imports",
                "--descriptor_set_out=" + folder.resolve("all.pb"),
                "order.proto",
                "address.proto");
        Clients.of(BROKER).createTopic(format, 1, 1, Map.of());
        String options = format + " --bootstrap " + BROKER.bootstrap() + " --schemas " + BROKER.schemaRegistry();

        exchange("node", "exchange.js", format, 1);
        CommandRun.withInput(order("command"), "produce " + options + message).succeeded();
        List<String> inPython = exchange("python", "exchange.py", format, 4);
        List<String> inJavaScript = exchange("node", "exchange.js", format, 4);

        List<String> orders = Stream.of("javascript", "command", "python", "python")
                .map(SchemaFormatsIT::order)
                .toList();
        assertThat(inPython).endsWith(orders.toArray(String[]::new));
        assertThat(inJavaScript).endsWith(orders.toArray(String[]::new));
        assertThat(CommandRun.of("consume --max 4 " + options).succeeded().lines())
                .isEqualTo(orders);
        assertThat(new RegistryHttp(BROKER.schemaRegistry())
                        .get("/subjects/" + format + "-value/versions")
                        .ok())
                .as("both languages have the same schema")
                .hasSize(1);
    }

    private List<String> exchange(String interpreter, String script, String format, int count) throws Exception {
        return run(
                interpreter,
                PROGRAMS.resolve(script).toString(),
                BROKER.bootstrap(),
                BROKER.schemaRegistry().toString(),
                format,
                folder.toString(),
                Integer.toString(count));
    }

    private List<String> run(String name, String... arguments) throws Exception {
        Path installed = Program.install(name.equals("node") ? "schema-clients" : "python");
        List<String> command = Stream.concat(
                        Stream.of(installed.resolve("bin").resolve(name).toString()), Stream.of(arguments))
                .toList();
        try (Program program = Program.start(
                Files.createTempFile(folder, name, ".out"),
                Map.of("NODE_PATH", installed.resolve("node_modules").toString()),
                command)) {
            assertThat(program.awaitEnd(Duration.ofMinutes(2)))
                    .as(program::output)
                    .isZero();
            return program.lines();
        }
    }
}
