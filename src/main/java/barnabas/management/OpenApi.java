package barnabas.management;

import static akka.http.javadsl.server.Directives.complete;
import static akka.http.javadsl.server.PathMatchers.segment;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Guarded.unrestricted;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Api;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.Subject;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** {@code GET /api} lists the operations, and {@code /api/openapi.json} describes them for programs (OpenAPI 3.1). */
final class OpenApi implements Subject {
    private static final String RESOURCE = "openapi.json";

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(segment("api"), unrestricted(request -> complete(Description.INDEX))),
                get(segment("api").slash(), unrestricted(request -> complete(Description.INDEX))),
                get(api(RESOURCE), unrestricted(request -> complete(Description.ANSWER))));
    }

    /** Read from the jar at the first request, so that the broker's start does not wait for it. */
    private static final class Description {
        private static final String TEXT = read();
        private static final HttpResponse ANSWER = Json.raw(TEXT);
        private static final HttpResponse INDEX = index();

        /** Indented, because people open it in a browser. */
        private static HttpResponse index() {
            ObjectMapper mapper = new ObjectMapper();
            ObjectNode index = mapper.createObjectNode().put("openapi", "/api/" + RESOURCE);
            ObjectNode operations = index.putObject("operations");
            JsonNode paths = mapper.valueToTree(
                    Api.object(TEXT.getBytes(StandardCharsets.UTF_8)).get("paths"));
            paths.properties()
                    .forEach(path -> path.getValue().properties().stream()
                            .filter(method -> method.getValue().has("summary"))
                            .forEach(method -> operations.set(
                                    method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
                                    method.getValue().get("summary"))));
            return Json.raw(index.toPrettyString());
        }

        private static String read() {
            try (InputStream in = OpenApi.class.getResourceAsStream(RESOURCE)) {
                if (in == null) {
                    throw new IllegalStateException("the jar has no " + RESOURCE);
                }
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
