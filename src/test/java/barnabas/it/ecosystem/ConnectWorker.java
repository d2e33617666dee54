package barnabas.it.ecosystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import barnabas.testkit.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A worker of Kafka Connect in distributed mode. Workers with the same group share the connectors. */
final class ConnectWorker implements AutoCloseable {
    static final List<String> SMALL_JVM = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Program program;
    private final URI address;

    private ConnectWorker(Program program, URI address) {
        this.program = program;
        this.address = address;
    }

    /**
     * Starts a worker.
     *
     * @param folder for its configuration and output
     * @param plugins a folder with a folder for each further connector
     */
    static ConnectWorker start(Path folder, String group, Path plugins, String bootstrap) throws Exception {
        int port = FreePorts.take(1).get(0);
        String config = Files.readString(Program.SOURCES.resolve("connect/worker.properties"))
                .replace("BROKERS", bootstrap)
                .replace("GROUP", group)
                .replace("PORT", Integer.toString(port))
                .replace("PLUGINS", plugins.toString());
        Path file = Files.writeString(folder.resolve("worker-" + port + ".properties"), config);
        Program program = java(
                folder.resolve("worker-" + port + ".out"),
                SMALL_JVM,
                "org.apache.kafka.connect.cli.ConnectDistributed",
                file.toString());
        return new ConnectWorker(program, URI.create("http://127.0.0.1:" + port));
    }

    /** Starts one of the main classes that are installed with Kafka Connect. */
    static Program java(Path output, List<String> jvmOptions, String... mainAndArguments) throws Exception {
        Path libraries = Program.install("connect").resolve("lib");
        List<String> command = new ArrayList<>(List.of("java", "-cp", libraries + "/*"));
        command.addAll(jvmOptions);
        command.addAll(List.of(mainAndArguments));
        return Program.start(output, Map.of(), command);
    }

    /** Creates a connector, or changes its configuration. */
    void connect(String name, String config) {
        HttpRequest request = HttpRequest.newBuilder(address.resolve("/connectors/" + name + "/config"))
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(config))
                .build();
        // A worker refuses changes until it has joined its group, and while the group rebalances.
        await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
            HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode())
                    .as(() -> response.body() + output())
                    .isBetween(200, 299);
        });
    }

    String output() {
        return program.output();
    }

    @Override
    public void close() throws InterruptedException {
        program.close();
    }
}
