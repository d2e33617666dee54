package barnabas.testkit;

import barnabas.testkit.process.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Creates and promotes mirrors through a broker's management port. */
record MirrorRequests(URI management) {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(60);
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    /** @throws IllegalArgumentException if the broker refuses */
    void create(String name, String topics) {
        requireDone(post("/api/mirrors", "{\"name\":" + quoted(name) + ",\"topics\":" + quoted(topics) + "}"));
    }

    /** The broker answers 409 while it waits for the source. */
    void promote(String name, boolean byForce) {
        String path = "/api/mirrors/" + name;
        Supplier<Answer> attempt = () -> post(path + "/promotion", "{\"force\":" + byForce + "}");
        Answer answer = Waiting.forResult(
                        ANSWER_MAX,
                        () -> Optional.of(attempt.get())
                                .filter(last -> last.status() != HttpURLConnection.HTTP_CONFLICT))
                .orElseGet(attempt);
        if (answer.status() == HttpURLConnection.HTTP_CONFLICT
                || (answer.status() == HttpURLConnection.HTTP_OK
                        && !answer.body().contains("\"failures\":[]"))) {
            throw new IllegalStateException("The source of '" + name + "' is still in use: " + answer.body());
        }
        requireDone(answer);
        if (!Waiting.until(ANSWER_MAX, () -> !requireDone(send(request(path))).contains("\"state\":\"promoting\""))) {
            throw new IllegalStateException("The promotion of '" + name + "' has not ended: "
                    + send(request(path)).body());
        }
    }

    private record Answer(int status, String body) {}

    private static String requireDone(Answer answer) {
        if (answer.status() != HttpURLConnection.HTTP_OK) {
            throw new IllegalArgumentException("The broker refuses: " + answer.body());
        }
        return answer.body();
    }

    private Answer post(String path, String json) {
        return send(request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(management.resolve(path)).timeout(ANSWER_MAX);
    }

    private static Answer send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Answer(response.statusCode(), response.body());
        } catch (IOException e) {
            throw new UncheckedIOException("The broker did not answer on its management port.", e);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The thread was interrupted while it waited for a broker.", interrupt);
        }
    }

    /** The kit has no library for JSON, so that it cannot collide with the application's. */
    private static String quoted(String text) {
        return text.chars()
                .mapToObj(character -> String.format(Locale.ROOT, "\\u%04x", character))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
