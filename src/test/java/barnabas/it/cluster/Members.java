package barnabas.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/** Akka's members of a cluster, through the routes that an operator uses. */
final class Members {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newHttpClient();
    private final Cluster cluster;

    Members(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Waits until each broker sees all others as up and reachable. */
    void awaitAllUp() {
        int count = cluster.nodes().size();
        await("all members are up").ignoreExceptions().untilAsserted(() -> {
            for (Node node : cluster.nodes()) {
                JsonNode view = view(node);
                assertThat(view.path("members").findValuesAsText("status"))
                        .hasSize(count)
                        .containsOnly("Up");
                assertThat(view.path("unreachable")).isEmpty();
            }
        });
    }

    /** The member's address, as {@code /cluster/members} shows it. */
    String address(Node node) throws Exception {
        return view(node).path("selfNode").asText();
    }

    void awaitUnreachable(Node at, String address) {
        await(address + " is unreachable")
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> unreachable(at).contains(address));
    }

    private List<String> unreachable(Node at) throws Exception {
        return view(at).path("unreachable").findValuesAsText("node");
    }

    void leave(Node at, Node member) throws Exception {
        send(request(at, "/" + address(member)).DELETE());
    }

    void down(Node at, Node member) throws Exception {
        send(request(at, "/" + address(member))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(HttpRequest.BodyPublishers.ofString("operation=Down")));
    }

    private JsonNode view(Node at) throws Exception {
        return JSON.readTree(send(request(at, "")));
    }

    private HttpRequest.Builder request(Node at, String member) {
        return HttpRequest.newBuilder(cluster.broker(at.id()).management().resolve("/cluster/members" + member))
                .timeout(Duration.ofSeconds(15));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
