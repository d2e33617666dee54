package barnabas.it.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.it.BrokerProcess;
import barnabas.it.Clients;
import barnabas.it.ecosystem.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Confluent's serializers for Python judge the records of generated schemas, in both directions (rule R21). Each schema also has to
 * take a record, and to be compatible with another description of itself. {@code -Dschemas.seeds=N} generates more.
 */
@Tag("cluster")
@Tag("side-by-side")
@Timeout(3600)
class SerializersIT {
    /** So many put each kind of type at the top of a schema. */
    private static final int SEEDS = Integer.getInteger("schemas.seeds", 42);

    @RegisterExtension
    static final BrokerProcess BROKER = BrokerProcess.create();

    static {
        BROKER.enableSchemaRegistry();
    }

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"avro", "protobuf", "json"})
    void eachValueStaysAsItIs(String format) throws Exception {
        Clients.of(BROKER).createTopic(format + "-theirs", 1, 1, Map.of());
        Clients.of(BROKER).createTopic(format + "-ours", 1, 1, Map.of());
        List<String> command = List.of(
                Program.install("python").resolve("bin/python").toString(),
                "-B",
                Program.SOURCES.resolve("judge/judge.py").toString(),
                format,
                "1",
                Integer.toString(SEEDS),
                BROKER.bootstrap(),
                BROKER.schemaRegistry().toString(),
                BROKER.management().toString());

        try (Program judge = Program.start(folder.resolve("judge.out"), Map.of(), command)) {
            assertThat(judge.awaitEnd(Duration.ofMinutes(2).plusSeconds(SEEDS)))
                    .as(judge::output)
                    .isZero();
            System.out.println(judge.output());
            assertThat(judge.lines()).last().asString().contains("'decoded'", "'written'");
        }
    }
}
