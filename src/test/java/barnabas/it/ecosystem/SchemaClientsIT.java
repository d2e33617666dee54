package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.management.schemas.RegistryHttp;
import barnabas.model.InternalTopicNames;
import barnabas.testkit.BarnabasCluster;
import barnabas.testkit.Broker;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Avro records pass from JavaScript through Flink and Python to JavaScript again. The programs use four clients of the
 * registry. Its coordinator is killed in the middle, and afterwards they register and read new schemas.
 */
@Tag("ecosystem")
class SchemaClientsIT {
    private static final int HALF = 50;

    @TempDir
    private Path folder;

    @Test
    void threeLanguagesExchangeRecordsWhileABrokerIsKilled() throws Exception {
        Program.install("flink-avro");
        Program.install("schema-clients");
        Program.install("python");
        try (BarnabasCluster cluster = BarnabasCluster.start(3)) {
            List.of("orders", "copies", "bills").forEach(topic -> cluster.createTopic(topic, 3));
            new RegistryHttp(cluster.brokers().get(0).schemaRegistry())
                    .register("first", "\"int\"")
                    .ok();
            Broker coordinator = cluster.leader(InternalTopicNames.SCHEMAS, 0);
            // The client of kafkajs takes only one address. The others begin with the broker that dies.
            String survivor =
                    cluster.brokers().get(coordinator.id() % 3).schemaRegistry().toString();
            String urls = coordinator.schemaRegistry() + "," + survivor;
            String brokers = cluster.bootstrapServers();

            try (Program writer = start("node", "avro_write.js", brokers, survivor, "orders");
                    Program flink = JavaProgram.start("flink-avro", folder, brokers, urls, "orders", "copies");
                    Program python = start("python", "avro_copy.py", brokers, urls, "copies", "bills");
                    Program reader = start("node", "avro_read.js", brokers, urls, "bills")) {
                List<Program> all = List.of(writer, flink, python, reader);
                passThrough(all, 0);
                coordinator.kill();
                passThrough(all, HALF);
            }

            RegistryHttp registry = new RegistryHttp(URI.create(survivor));
            assertThat(registry.get("/subjects/orders-value/versions").ok()).hasSize(10);
            assertThat(registry.get("/subjects/copies-value/versions").ok()).hasSize(1);
            assertThat(registry.get("/subjects/bills-value/versions").ok()).hasSize(10);
        }
    }

    private Program start(String interpreter, String script, String... arguments) throws Exception {
        Path installed = Program.install("schema-clients");
        List<String> command = new ArrayList<>(List.of(
                (interpreter.equals("node") ? installed : Program.install("python"))
                        .resolve("bin")
                        .resolve(interpreter)
                        .toString(),
                Program.SOURCES.resolve("clients").resolve(script).toString()));
        command.addAll(List.of(arguments));
        return Program.start(
                folder.resolve(script + ".out"),
                Map.of("NODE_PATH", installed.resolve("node_modules").toString()),
                command);
    }

    /** Gives orders to the first program, and waits until the last one has printed their bills. */
    private static void passThrough(List<Program> programs, int first) throws IOException {
        List<String> orders =
                IntStream.range(first, first + HALF).mapToObj(Integer::toString).toList();
        Supplier<String> outputs = () -> programs.stream().map(Program::output).collect(Collectors.joining("\n"));
        programs.get(0).write(orders);
        await().failFast(() -> assertThat(programs).as(outputs).allMatch(Program::isAlive))
                .untilAsserted(() -> assertThat(programs.getLast().lines())
                        .as(outputs)
                        .containsAll(
                                orders.stream().map(order -> "bill " + order).toList()));
    }
}
