package barnabas.released;

import barnabas.it.BrokerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sends released requests to a broker, one after the other: {@code 201 POST /api/topics {"name":"orders"}} is the
 * answer's status, the method, the path, and perhaps a body, of JSON or of a form. A later one may need what an earlier
 * one did. A path after {@code registry:} is sent to the port of the schema registry.
 */
record Routes(BrokerProcess broker) {
    private static final String REGISTRY = "registry:";
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final Duration ANSWER_MAX = Duration.ofSeconds(20);

    @Nullable String fault(String line) {
        String[] words = line.split(" ", 4);
        String body = words.length > 3 ? words[3] : "";
        URI url = words[2].startsWith(REGISTRY)
                ? broker.schemaRegistry().resolve(words[2].substring(REGISTRY.length()))
                : broker.management().resolve(words[2]);
        HttpRequest request = HttpRequest.newBuilder(url)
                .method(words[1], body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                .header("Content-Type", body.startsWith("{") ? "application/json" : "application/x-www-form-urlencoded")
                .header("Origin", url.getScheme() + "://" + url.getAuthority())
                .timeout(ANSWER_MAX)
                .build();
        try {
            // Streams of events do not end, so nothing is read of them.
            HttpResponse<InputStream> answer = CLIENT.send(request, BodyHandlers.ofInputStream());
            try (InputStream text = answer.body()) {
                return answer.statusCode() == Integer.parseInt(words[0])
                        ? null
                        : "its answer is " + answer.statusCode() + " now: "
                                + new String(text.readNBytes(200), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            return "it has no answer now: " + e;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
