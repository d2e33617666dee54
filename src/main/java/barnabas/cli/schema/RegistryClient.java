package barnabas.cli.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import barnabas.cli.common.CommandFailure;
import barnabas.events.Printable;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sends requests to a registry with Confluent's REST API. Each method throws a {@link CommandFailure} if it gets no answer. Thread-safe. */
final class RegistryClient {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Duration CONNECT_MAX = Duration.ofSeconds(3);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(40);

    /** A registry that is busy or electing asks for another attempt with these. */
    private static final Set<Integer> TEMPORARY = Set.of(429, 503);

    private static final int ATTEMPTS_MAX = 4;
    private static final Duration PAUSE = Duration.ofMillis(500);

    /**
     * @param option the option that has given the addresses, for messages
     * @param urls with commas between them
     * @param passwordVariable the variable of the environment that has the password, if one is needed
     */
    record Login(String option, String urls, String user, String passwordVariable) {}

    record Answer(int status, JsonNode body) {
        boolean isOk() {
            return status == 200;
        }

        int code() {
            return body.path("error_code").asInt(status);
        }

        /** The registry's message. It may quote the names of other users' subjects, so it is made printable. */
        String message() {
            return Printable.of(
                    body.path("message").asText("The registry has answered with the HTTP status " + status + "."));
        }

        /** Throws a {@link CommandFailure} with the registry's message if the request has failed. */
        JsonNode orFail() {
            if (!isOk()) {
                throw CommandFailure.failed(message());
            }
            return body;
        }
    }

    private final Login login;
    private final List<URI> urls;
    private final HttpClient http;

    /** The address that has answered last. */
    private volatile int current;

    RegistryClient(Login login, Supplier<SSLContext> tls) {
        this.login = login;
        this.urls = Arrays.stream(login.urls().split(",", -1)).map(this::url).toList();
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_MAX);
        this.http = (urls.stream().anyMatch(url -> url.getScheme().equals("https"))
                        ? builder.sslContext(tls.get())
                        : builder)
                .build();
    }

    private URI url(String written) {
        if (written.contains("@")) {
            throw CommandFailure.usage("Other users can see the password in " + login.option() + ": put it into "
                    + login.passwordVariable() + ", and give the user's name with its own option.");
        }
        String text = written.strip().replaceFirst("/+$", "");
        try {
            URI url = new URI(text.contains("://") ? text : "http://" + text);
            if (url.getHost() != null && List.of("http", "https").contains(url.getScheme())) {
                return url;
            }
        } catch (URISyntaxException malformed) {
            // The exception below reports this.
        }
        throw CommandFailure.usage(login.option() + " '" + written + "' is no URL, such as http://127.0.0.1:8081.");
    }

    /** A subject as a segment of a path. */
    static String segment(String subject) {
        return URLEncoder.encode(subject, UTF_8).replace("+", "%20");
    }

    static String pathOf(String subject) {
        return "/subjects/" + segment(subject);
    }

    Answer get(String path) throws InterruptedException {
        return send("GET", path, null);
    }

    /** Repeats a request a few times, and at the other addresses. Only send what can be carried out twice. */
    Answer send(String method, String path, @Nullable Object body) throws InterruptedException {
        for (int attempt = 1, at = current; ; attempt++, at = (at + 1) % urls.size()) {
            try {
                Answer answer = sendOnce(urls.get(at), method, path, body);
                if (!TEMPORARY.contains(answer.status()) || attempt >= ATTEMPTS_MAX) {
                    current = at;
                    return answer;
                }
                Thread.sleep(PAUSE.toMillis());
            } catch (IOException unreachable) {
                if (attempt >= urls.size()) {
                    throw failure(unreachable);
                }
            }
        }
    }

    private Answer sendOnce(URI url, String method, String path, @Nullable Object body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(ANSWER_MAX)
                .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                .method(
                        method,
                        body == null
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofByteArray(MAPPER.writeValueAsBytes(body)));
        String password = System.getenv(login.passwordVariable());
        if (password != null && !password.isEmpty()) {
            byte[] credentials = (login.user() + ":" + password).getBytes(UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        HttpResponse<byte[]> response = http.send(request.build(), BodyHandlers.ofByteArray());
        if (response.statusCode() == 401) {
            throw CommandFailure.failed("The registry at " + url + " has refused the login of '" + login.user()
                    + "': check the user's name, and the password in " + login.passwordVariable() + ".");
        }
        return new Answer(response.statusCode(), parse(url, response));
    }

    private JsonNode parse(URI url, HttpResponse<byte[]> response) {
        try {
            return MAPPER.readTree(response.body());
        } catch (IOException noJson) {
            if (response.statusCode() == 200) {
                throw CommandFailure.failed(
                        "What answers at " + url + " is no schema registry: check " + login.option() + ".", noJson);
            }
            return MAPPER.createObjectNode();
        }
    }

    private CommandFailure failure(IOException cause) {
        String advice = cause instanceof SSLException
                ? "TLS has failed (" + cause.getMessage() + "): check that it uses https, and give its CA certificate"
                : "check " + login.option() + ", whether it needs https, and that a broker has schemas.enabled = true";
        return CommandFailure.failed("The registry at " + login.urls() + " cannot be reached: " + advice + ".", cause);
    }
}
