package barnabas.management;

import static akka.http.javadsl.server.Directives.complete;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Guarded.unrestricted;

import akka.http.javadsl.model.HttpResponse;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.Subject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code GET /api/openapi.json} describes {@code /api} for programs (OpenAPI 3.1). */
final class OpenApi implements Subject {
    private static final String RESOURCE = "openapi.json";

    @Override
    public List<Endpoint> endpoints() {
        return List.of(get(api(RESOURCE), unrestricted(request -> complete(Description.ANSWER))));
    }

    /** Read from the jar at the first request, so that the broker's start does not wait for it. */
    private static final class Description {
        private static final HttpResponse ANSWER = read();

        private static HttpResponse read() {
            try (InputStream in = OpenApi.class.getResourceAsStream(RESOURCE)) {
                if (in == null) {
                    throw new IllegalStateException("the jar has no " + RESOURCE);
                }
                return Json.raw(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
