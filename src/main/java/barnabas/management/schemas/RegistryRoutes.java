package barnabas.management.schemas;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.japi.function.Function;
import barnabas.broker.schema.RegistryApi;
import barnabas.broker.schema.SchemaCache;
import barnabas.events.Events;
import barnabas.management.HttpPort;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;

/**
 * What the port of the schema registry serves.
 *
 * @param auditLog gets an event for each change
 */
public record RegistryRoutes(ActorSystem<?> system, RegistryApi registry, Events auditLog) implements HttpPort.Routes {
    /** Rule R6. */
    private static final long CACHE_BYTES_MAX =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 32);

    @Override
    public Function<HttpRequest, CompletionStage<HttpResponse>> create(InetSocketAddress bound) {
        return new RegistryHandler(
                system, registry, new SchemaCache(registry, CACHE_BYTES_MAX, System::nanoTime), auditLog)::answer;
    }

    @Override
    public HttpResponse beforeSending(HttpResponse response) {
        return RegistryJson.withRegistryErrors(response);
    }
}
