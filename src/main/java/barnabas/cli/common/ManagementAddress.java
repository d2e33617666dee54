package barnabas.cli.common;

import barnabas.management.doctor.ApiReader;
import barnabas.management.http.ViewReader;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options for a broker's management port, and requests to it. Commands use it for what Kafka's protocol does not
 * offer.
 */
public class ManagementAddress {
    private static final Duration CONNECT_MAX = Duration.ofSeconds(3);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(40);
    private static final int OK = 200;
    static final String CLIENT_CONFIG = "--client-config";
    static final String OVERRIDES = "-X";
    private static final String HTTP = "http://";
    private static final String HTTPS = "https://";
    private static final String DATA = "data:";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @Option(
            names = {"-m", "--management"},
            paramLabel = "[https://]HOST:PORT",
            defaultValue = "${env:BARNABAS_MANAGEMENT:-127.0.0.1:8558}",
            description = "The management address of any broker, with https:// where it has a certificate. Default: the"
                    + " environment's BARNABAS_MANAGEMENT, else 127.0.0.1:8558")
    private String address = "";

    @Option(
            names = "--user",
            paramLabel = "NAME",
            defaultValue = "${env:BARNABAS_MANAGEMENT_USER:-admin}",
            description = "The user name, if the broker requires a password. The password comes from the environment's"
                    + " BARNABAS_MANAGEMENT_PASSWORD. Default: the environment's BARNABAS_MANAGEMENT_USER, else admin")
    private String user = "";

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:BARNABAS_MANAGEMENT_CA}",
            description = "The CA certificates for the brokers, in PEM; the address then uses https. Default: the"
                    + " environment's BARNABAS_MANAGEMENT_CA, else those that Java trusts")
    private @Nullable Path ca;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    private @Nullable HttpClient client;

    /**
     * The response of the management port.
     *
     * @param error a sentence, or null if the request succeeded
     */
    public record Answer(
            int status, JsonNode body, @Nullable String error) {
        /**
         * The body as one of the records in which the management port defines it.
         *
         * @throws CommandFailure if the request has failed
         */
        public <T> T as(Class<T> view) {
            if (error != null) {
                throw CommandFailure.failed(error);
            }
            try {
                return ViewReader.read(body, view);
            } catch (JsonProcessingException e) {
                throw CommandFailure.failed("The response is not that of a broker: check --management.", e);
            }
        }
    }

    public Answer get(String path) throws InterruptedException {
        return ask(request(path).GET(), ANSWER_MAX);
    }

    /** The same requests for the checks that a broker can also make itself. */
    public ApiReader reader() {
        return path -> {
            try {
                Answer answer = get(path);
                if (answer.error() != null) {
                    throw new ApiReader.RequestFailed(answer.status(), answer.error());
                }
                return answer.body();
            } catch (CommandFailure unreachable) {
                throw new ApiReader.RequestFailed(
                        ApiReader.RequestFailed.NO_RESPONSE, ErrorMessages.sentence(unreachable));
            }
        };
    }

    public Answer post(String path, String json) throws InterruptedException {
        return post(path, json, ANSWER_MAX);
    }

    public Answer post(String path, String json, Duration answerMax) throws InterruptedException {
        return ask(withJson("POST", path, json), answerMax);
    }

    public Answer patch(String path, String json) throws InterruptedException {
        return ask(withJson("PATCH", path, json), ANSWER_MAX);
    }

    private HttpRequest.Builder withJson(String method, String path, String json) {
        return request(path).header("Content-Type", "application/json").method(method, BodyPublishers.ofString(json));
    }

    public Answer delete(String path) throws InterruptedException {
        return ask(request(path).DELETE(), ANSWER_MAX);
    }

    private Answer ask(HttpRequest.Builder request, Duration answerMax) throws InterruptedException {
        HttpResponse<String> answer = send(request.timeout(answerMax), BodyHandlers.ofString());
        JsonNode body = parse(answer.body());
        return new Answer(
                answer.statusCode(), body, answer.statusCode() == OK ? null : error(answer.statusCode(), body));
    }

    private static String error(int status, JsonNode body) {
        return body.path("error").asText("HTTP status " + status + ".");
    }

    /** Gets the events of a stream. */
    public interface Listener {
        void on(String data) throws IOException;
    }

    /**
     * Passes the data of each server-sent event to {@code listener} until the stream ends.
     *
     * @throws CommandFailure when the stream ends or cannot be opened
     */
    public void follow(String path, Listener listener) throws InterruptedException, IOException {
        HttpResponse<InputStream> answer =
                send(request(path).header("Accept", "text/event-stream"), BodyHandlers.ofInputStream());
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            if (answer.statusCode() != OK) {
                JsonNode body = parse(lines.lines().collect(Collectors.joining()));
                throw CommandFailure.failed(error(answer.statusCode(), body));
            }
            String line = next(lines);
            while (line != null) {
                if (line.startsWith(DATA)) {
                    listener.on(line.substring(DATA.length()).strip());
                }
                line = next(lines);
            }
        }
        throw CommandFailure.failed("The broker closed the connection.");
    }

    private static @Nullable String next(BufferedReader lines) {
        try {
            return lines.readLine();
        } catch (IOException e) {
            throw CommandFailure.failed("The connection to the broker was lost.", e);
        }
    }

    private <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body) throws InterruptedException {
        try {
            return client().send(request.build(), body);
        } catch (SSLException e) {
            if (String.valueOf(e.getMessage()).contains("nrecognized SSL message")) {
                throw CommandFailure.failed(address + " does not use TLS: write http:// before it.", e);
            }
            if (String.valueOf(e.getMessage()).contains("Received fatal alert")) {
                throw CommandFailure.failed(
                        address + " refuses the connection (" + e.getMessage() + "): give a certificate of its CA with "
                                + CLIENT_CONFIG + " FILE.",
                        e);
            }
            throw CommandFailure.failed(
                    "The certificate of " + address + " is not trusted (" + e.getMessage()
                            + "): give its CA certificate with --ca FILE.",
                    e);
        } catch (IOException e) {
            throw CommandFailure.failed(
                    "The management address " + address
                            + " cannot be reached: check that the broker runs and whether it needs https, or name"
                            + " another with --management HOST:PORT.",
                    e);
        }
    }

    /** All requests of a command share its connection and its thread. Both end with the process. */
    private synchronized HttpClient client() {
        if (client == null) {
            HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(CONNECT_MAX);
            if (isEncrypted()) {
                builder.sslContext(Trust.of(withOverrides(clientConfig()), ca));
            }
            client = builder.build();
        }
        return client;
    }

    private static JsonNode parse(String body) {
        try {
            return MAPPER.readTree(body);
        } catch (IOException e) {
            return MAPPER.createObjectNode();
        }
    }

    private HttpRequest.Builder request(String path) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base() + path));
            String password = System.getenv("BARNABAS_MANAGEMENT_PASSWORD");
            if (password != null && !password.isEmpty()) {
                byte[] credentials = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
                request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
            }
            return request;
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage("--management '" + address + "' is not HOST:PORT, such as 127.0.0.1:8558.");
        }
    }

    private String base() {
        if (address.startsWith(HTTPS) || address.startsWith(HTTP)) {
            return address;
        }
        return (isEncrypted() ? HTTPS : HTTP) + address;
    }

    /** Whether an address without a scheme uses https. */
    private boolean isEncrypted() {
        return ca != null || ClientSettings.usesTls(ClientSettings.of(clientConfig(), Map.of()));
    }

    /** {@code -X} corrects the file. Without a file, it concerns Kafka ports only, which may have other certificates. */
    private Map<String, String> withOverrides(Map<String, String> ofFile) {
        OptionSpec option = command == null ? null : command.findOption(OVERRIDES);
        return ClientSettings.of(ofFile, option == null || ofFile.isEmpty() ? Map.of() : option.getValue());
    }

    /** The command has this option for its connections to Kafka ports, or from {@link ManagementOptions}. */
    private Map<String, String> clientConfig() {
        OptionSpec option = command == null ? null : command.findOption(CLIENT_CONFIG);
        return ClientSettings.read(option == null ? null : option.getValue());
    }
}
