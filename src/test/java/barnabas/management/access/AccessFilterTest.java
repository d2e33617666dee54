package barnabas.management.access;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.events.EventKind;
import barnabas.management.ManagementServer;
import barnabas.management.TestNode;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessFilterTest {
    private static final Access LOCKED = new Access("admin", "no one knows", true);
    private static final Access READ_ONLY = new Access("", "", false);
    private static final int TOGETHER = 11;

    private static TestNode node;
    private static ManagementServer locked;
    private static TestNode other;
    private static ManagementServer readOnly;

    @BeforeAll
    static void start() throws Exception {
        node = new TestNode("");
        locked = node.start(LOCKED, 0);
        other = new TestNode("");
        readOnly = other.start(READ_ONLY, 0);
    }

    @AfterAll
    static void stop() {
        node.close();
        other.close();
    }

    /** All routes of this port, those of akka-management too, and some unknown ones. */
    private static final List<String> ROUTES = List.of(
            "GET /",
            "GET /topics",
            "GET /topics/orders/messages",
            "POST /topics/orders/messages",
            "GET /groups/kitchen",
            "POST /groups/kitchen/offsets",
            "GET /brokers/1",
            "GET /events",
            "GET /live/events",
            "GET /live/messages/orders",
            "GET /assets/x/console.css",
            "GET /api/cluster",
            "GET /api/brokers/1",
            "GET /api/traffic",
            "GET /api/topics/orders/messages",
            "GET /api/topics/orders/messages/stream",
            "POST /api/topics/orders/messages",
            "GET /ready",
            "GET /alive",
            "GET /metrics",
            "GET /cluster/members",
            "GET /cluster/members/akka",
            "GET /cluster/domain-events",
            "GET /cluster/shards/partition",
            "GET /cluster/shard-types",
            "POST /cluster/members",
            "PUT /cluster",
            "DELETE /cluster/members/x",
            "GET /bootstrap/seed-nodes",
            "POST /bootstrap/seed-nodes",
            "GET /api/brokers",
            "GET /api/topics",
            "POST /api/topics",
            "GET /api/topics/orders",
            "DELETE /api/topics/orders",
            "POST /api/topics/orders/partitions/0/leader",
            "POST /api/topics/orders/partitions/0/replicas",
            "GET /api/cluster/voters",
            "POST /api/cluster/voters",
            "GET /api/groups",
            "GET /api/groups/kitchen",
            "GET /api/events",
            "GET /api/events?follow",
            "GET /api/events/stream",
            "GET /api/openapi.json",
            "GET /api/log-levels",
            "POST /api/log-levels",
            "GET /no/such/path",
            "HEAD /metrics",
            "OPTIONS /api/topics",
            "PATCH /api/topics");

    static Stream<@Nullable String> wrongCredentials() {
        return Stream.of(
                null,
                "",
                "Basic",
                "Basic !!!",
                basic("admin", ""),
                basic("admin", "something"),
                basic("", "no one knows"),
                basic("admin\u0000", "no one knows"),
                "Bearer " + basic("admin", "no one knows").substring(6));
    }

    /**
     * Several requests are sent together, because each refusal is delayed. With all at once, the last ones could wait so
     * long for the checks of the others that the {@link LoginQueue} drops them.
     */
    @ParameterizedTest
    @MethodSource("wrongCredentials")
    void everyRouteRefusesMissingOrWrongCredentials(@Nullable String given) {
        for (int first = 0; first < ROUTES.size(); first += TOGETHER) {
            assertRefused(ROUTES.subList(first, Math.min(ROUTES.size(), first + TOGETHER)), given);
        }
    }

    private static void assertRefused(List<String> routes, @Nullable String given) {
        // A shared client would reuse connections that the port is about to close, because they have not authenticated.
        HttpClient client = HttpClient.newHttpClient();
        Map<String, CompletableFuture<HttpResponse<Void>>> answers = new HashMap<>();
        routes.forEach(route ->
                answers.put(route, client.sendAsync(request(locked, route, given), BodyHandlers.discarding())));

        answers.forEach((route, later) -> {
            HttpResponse<Void> answer = later.orTimeout(30, TimeUnit.SECONDS).join();
            assertThat(answer.statusCode()).as(route).isEqualTo(401);
            assertThat(answer.headers().firstValue("WWW-Authenticate"))
                    .hasValueSatisfying(asks -> assertThat(asks).startsWith("Basic realm="));
        });
    }

    @Test
    void rightCredentialsAreAcceptedRepeatedly() throws Exception {
        for (int i = 0; i < 3; i++) {
            assertThat(send(locked, "GET /api/brokers", basic("admin", "no one knows"))
                            .statusCode())
                    .isEqualTo(200);
        }
        node.refusals.clear();
        assertThat(send(locked, "GET /api/brokers", null).statusCode()).isEqualTo(401);
        assertThat(node.refusals).as("nothing was wrong").isEmpty();
        assertThat(send(locked, "GET /api/brokers", basic("admin", "no one knowS"))
                        .statusCode())
                .isEqualTo(401);
        assertThat(node.refusals).singleElement().satisfies(event -> {
            assertThat(event.kind()).isEqualTo(EventKind.LOGIN_FAILED);
            assertThat(event.details()).containsEntry("address", "127.0.0.1").containsEntry("port", "management");
        });
    }

    @Test
    void anotherBrokerCanOnlyReadTheSeedNodes() throws Exception {
        assertThat(asBroker("/bootstrap/seed-nodes", LOCKED.brokersUserAgent())).isEqualTo(200);
        assertThat(asBroker("/bootstrap/seed-nodes", LOCKED.brokersUserAgent() + "0"))
                .isEqualTo(401);
        assertThat(asBroker("/bootstrap/seed-nodes", new Access("admin", "another", true).brokersUserAgent()))
                .isEqualTo(401);
        assertThat(asBroker("/cluster/members", LOCKED.brokersUserAgent())).isEqualTo(401);
        assertThat(asBroker("/bootstrap/seed-nodes/../../api/brokers", LOCKED.brokersUserAgent()))
                .isEqualTo(401);
    }

    private static int asBroker(String path, String agent) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(uri(locked, path))
                                .header("User-Agent", agent)
                                .build(),
                        BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void thePasswordCanBeConfiguredAsAHash() {
        Access hashed =
                new Access("admin", PasswordHash.of("no one knows", 1000).toString(), false);

        assertThat(hashed.admits(basic("admin", "no one knows"))).isTrue();
        assertThat(hashed.admits(basic("admin", "no one knew"))).isFalse();
        assertThat(hashed.admits(basic("admin", hashed.password()))).isFalse();
        assertThat(hashed.toString()).doesNotContain(hashed.password());
    }

    @Test
    void changesAreRefusedIfTheyAreDisabled() throws Exception {
        for (String route : List.of(
                "POST /api/topics",
                "DELETE /api/topics/orders",
                "POST /api/topics/orders/partitions/0/leader",
                "POST /api/topics/orders/partitions/0/replicas",
                "POST /api/cluster/voters",
                "POST /api/log-levels",
                "POST /api/topics/orders/messages",
                "POST /topics/orders/messages",
                "POST /groups/kitchen/offsets",
                "PUT /whatever")) {
            HttpResponse<InputStream> answer = send(readOnly, route, null);
            assertThat(answer.statusCode()).as(route).isEqualTo(403);
            assertThat(new String(answer.body().readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo("{\"error\":\"Changes are disabled: barnabas.management.writable is false on this"
                            + " broker.\"}");
        }
        assertThat(send(readOnly, "GET /api/topics", null).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "127.0.0.1:8558",
                "127.8.8.8",
                "[::1]:8558",
                "localhost",
                "LocalHost:9",
                "localhost.",
                "console.localhost"
            })
    void aPortWithoutAPasswordAcceptsItsOwnHostNames(String host) throws Exception {
        assertThat(responseTo(readOnly, host, "/api/topics")).startsWith("HTTP/1.1 200 ");
    }

    /**
     * DNS rebinding: another site could point its name to this machine, and its pages could then read the responses.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example",
                "evil.example:8558",
                "127.0.0.1.evil.example",
                "localhost.evil.example",
                "notlocalhost",
                "10.1.2.3",
                "0.0.0.0",
                "[fe80::1]"
            })
    void aPortWithoutAPasswordRefusesOtherHostNames(String host) throws Exception {
        for (String path : List.of("/", "/api/topics", "/metrics", "/cluster/members", "/bootstrap/seed-nodes")) {
            assertThat(responseTo(readOnly, host, path))
                    .as(path)
                    .startsWith("HTTP/1.1 403 ")
                    .contains("set management.password.\"}");
        }
        assertThat(responseTo(locked, host, "/api/topics")).startsWith("HTTP/1.1 401 ");
    }

    /** Writes the request to a socket, because HTTP clients do not allow a foreign {@code Host} header. */
    private static String responseTo(ManagementServer server, String host, String path) throws Exception {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.address().getPort())) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Nothing reads the body, so an open connection would wait for it for ever. */
    @Test
    void theConnectionIsClosedIfARequestIsRefusedBeforeItsBodyArrives() throws Exception {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), locked.address().getPort())) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream()
                    .write(
                            "POST /api/topics HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 401 ")
                    .contains("Connection: close\r\n");
        }
    }

    /** If the connection is closed while a client still sends, the client may get an I/O error. So this is repeated. */
    @ParameterizedTest
    @CsvSource({"no one knows, 413", "no one knew, 401"})
    void aClientThatSendsALargeBodyGetsTheErrorMessage(String password, int status) throws Exception {
        for (int i = 0; i < 10; i++) {
            HttpResponse<String> answer = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(uri(locked, "/api/topics"))
                                    .header("Authorization", basic("admin", password))
                                    .header("Content-Type", "application/json")
                                    .POST(BodyPublishers.ofString(" ".repeat(1 << 20)))
                                    .build(),
                            BodyHandlers.ofString());

            assertThat(answer.statusCode()).isEqualTo(status);
            assertThat(TestNode.json(answer).at("/error").asText()).isNotEmpty();
        }
    }

    private static HttpResponse<InputStream> send(ManagementServer server, String route, @Nullable String authorization)
            throws Exception {
        return HttpClient.newHttpClient().send(request(server, route, authorization), BodyHandlers.ofInputStream());
    }

    private static HttpRequest request(ManagementServer server, String route, @Nullable String authorization) {
        String[] parts = route.split(" ", 2);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri(server, parts[1])).method(parts[0], BodyPublishers.noBody());
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        return request.build();
    }

    private static URI uri(ManagementServer server, String path) {
        return URI.create("http://127.0.0.1:" + server.address().getPort() + path);
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }
}
