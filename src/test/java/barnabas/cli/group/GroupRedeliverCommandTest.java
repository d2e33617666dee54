package barnabas.cli.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.cli.CommandRun;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the command repeats its request. The management port gives its responses in turn, and repeats the last one. */
class GroupRedeliverCommandTest {
    private final Queue<String> responses = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/groups/a/b/redeliver", exchange -> {
            requests.add(exchange.getRequestURI().getRawPath()
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            String response = responses.size() > 1 ? responses.remove() : responses.element();
            exchange.sendResponseHeaders(response.contains("error") ? 503 : 200, response.length());
            exchange.getResponseBody().write(response.getBytes(UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(int sent, int gone, int remaining) {
        responses.add("{\"sent\":%d,\"gone\":%d,\"remaining\":%d}".formatted(sent, gone, remaining));
    }

    private CommandRun run(String options) {
        return CommandRun.of(
                "group redeliver a/b -m 127.0.0.1:" + server.getAddress().getPort() + options);
    }

    @Test
    void itContinuesUntilMaxIsReached() {
        respond(4, 1, 20);
        respond(0, 0, 20);
        respond(6, 0, 14);

        assertThat(run(" --max 10").succeeded())
                .isEqualTo("Sent back: 10. Deleted from their topics: 1. Remaining: 14.\n");
        assertThat(requests).hasSize(3).endsWith("/api/groups/a%2Fb/redeliver{\"max\":6,\"dryRun\":false}");
    }

    @Test
    void itEndsAlthoughTheRecordsKeepFailingAndSaysThatOthersMayNotHaveHadTheirTurn() {
        respond(2, 0, 4);

        CommandRun run = run("");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).startsWith("Sent back: 6.");
        assertThat(run.err()).contains("have failed again", "Run the command again");
    }

    @Test
    void aDryRunAsksOnce() {
        respond(4, 1, 20);

        assertThat(run(" --dry-run --format json").succeeded())
                .isEqualToIgnoringWhitespace("{\"sent\":4,\"gone\":1,\"remaining\":20}");
        assertThat(requests).singleElement().asString().contains("\"dryRun\":true");
    }

    @Test
    void itFailsWhenTheLeadersTakeNoMore() {
        respond(3, 0, 5);
        respond(0, 0, 5);

        CommandRun run = run("");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).startsWith("Sent back: 3.");
        assertThat(run.err()).contains("take no more records back");
    }

    @Test
    void afterAnErrorItSaysWhatWasSentBefore() {
        respond(3, 0, 5);
        responses.add("{\"error\":\"No leader.\"}");

        assertThat(run(""))
                .isEqualTo(new CommandRun(
                        1, "Sent back: 3. Deleted from their topics: 0. Remaining: 5.\n", "barnabas: No leader.\n"));
    }
}
