package barnabas.server;

import barnabas.gateway.Gateway;
import barnabas.management.HttpPort;
import barnabas.management.ManagementServer;
import barnabas.server.config.NodeConfig;
import barnabas.server.config.NodeConfig.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The running servers of a broker: its Kafka listeners, its management port, and the ports of its capabilities.
 *
 * @param gateways the listeners for Kafka clients, beginning with {@code barnabas.kafka}
 */
record BoundListeners(List<Gateway> gateways, ManagementServer http, List<HttpPort> others, NodeConfig config) {
    /** The address for Kafka clients. */
    Endpoint kafka() {
        return new Endpoint(config.kafka().host(), gateways.get(0).address().getPort());
    }

    Endpoint management() {
        return new Endpoint(config.management().host(), http.address().getPort());
    }

    /** Accepts no more requests. Completes when the accepted ones are answered, after {@code most} at the latest. */
    CompletionStage<Void> drain(Duration most) {
        List<CompletableFuture<?>> ends = new ArrayList<>();
        gateways.forEach(listener -> ends.add(listener.drain().toCompletableFuture()));
        ends.add(http().unbind().toCompletableFuture());
        others.forEach(port -> ends.add(port.unbind().toCompletableFuture()));
        return CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, most.toMillis(), TimeUnit.MILLISECONDS);
    }
}
