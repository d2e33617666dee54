package barnabas.management.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.schema.SchemaReference;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** A plain HTTP client of one broker's registry. It repeats nothing. */
public record RegistryHttp(URI url, List<String> headers, HttpClient client) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public record Answer(int status, String text) {
        public JsonNode json() {
            try {
                return JSON.readTree(text);
            } catch (JsonProcessingException noJson) {
                throw new AssertionError("status=" + status + " has no JSON: " + text, noJson);
            }
        }

        /** The body of a request that must have succeeded. */
        public JsonNode ok() {
            assertThat(status).as(text).isEqualTo(200);
            return json();
        }

        /** The code of an error, which must have the form of rule R7. */
        public int errorCode() {
            int code = json().path("error_code").asInt();
            assertThat(Integer.toString(code)).as(text).startsWith(Integer.toString(status));
            assertThat(json().path("message").asText()).as(text).isNotBlank();
            return code;
        }
    }

    public RegistryHttp(URI url) {
        this(url, List.of("Content-Type", "application/vnd.schemaregistry.v1+json"), HTTP);
    }

    /** The same port with TLS. */
    public RegistryHttp encrypted(SSLContext tls) {
        return new RegistryHttp(
                URI.create("https://" + url.getAuthority()),
                headers,
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(tls)
                        .build());
    }

    public RegistryHttp with(String header, String value) {
        return new RegistryHttp(
                url, Stream.concat(headers.stream(), Stream.of(header, value)).toList(), client);
    }

    public RegistryHttp as(String user, String password) {
        return with(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    /** A body with this schema, and with further fields. */
    public static String body(String schema, Map<String, ?> more) {
        return JSON.<ObjectNode>valueToTree(more).put("schema", schema).toString();
    }

    public static String body(String schema) {
        return body(schema, Map.of());
    }

    public static String bodyWithReference(String schema, String name, String subject) {
        return body(schema, Map.of("references", List.of(new SchemaReference(name, subject, 1))));
    }

    public Answer get(String path) {
        return send("GET", path, "");
    }

    public Answer delete(String path) {
        return send("DELETE", path, "");
    }

    public Answer post(String path, String body) {
        return send("POST", path, body);
    }

    public Answer put(String path, String body) {
        return send("PUT", path, body);
    }

    public Answer register(String subject, String schema) {
        return post("/subjects/" + subject + "/versions", body(schema));
    }

    public Answer send(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(Duration.ofSeconds(30))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        for (int at = 0; at < headers.size(); at += 2) {
            request.setHeader(headers.get(at), headers.get(at + 1));
        }
        try {
            HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
            return new Answer(response.statusCode(), response.body());
        } catch (IOException unreachable) {
            throw new UncheckedIOException(unreachable);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stopped);
        }
    }
}
