package barnabas.cli.common;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Asks a bootstrap address for the addresses that the brokers advertise. Kafka's admin client reveals them only if it can
 * reach one of them.
 */
final class AdvertisedBrokers {
    private static final int TIMEOUT_MS = 3000;

    private AdvertisedBrokers() {}

    /** Empty if no broker answers there. */
    static List<Node> at(BootstrapAddress address, AdminClientConfig config) {
        Node bootstrap = new Node(-1, address.host(), address.port());
        try (Metrics metrics = new Metrics();
                NetworkClient client = client(config, metrics)) {
            if (!NetworkClientUtils.awaitReady(client, bootstrap, Time.SYSTEM, TIMEOUT_MS)) {
                return List.of();
            }
            ClientRequest request = client.newClientRequest(
                    bootstrap.idString(),
                    new MetadataRequest.Builder(List.of(), false),
                    Time.SYSTEM.milliseconds(),
                    true);
            var response = (MetadataResponse) NetworkClientUtils.sendAndReceive(client, request, Time.SYSTEM)
                    .responseBody();
            return List.copyOf(response.brokers());
        } catch (IOException | KafkaException noAnswer) {
            return List.of();
        }
    }

    private static NetworkClient client(AdminClientConfig config, Metrics metrics) {
        return ClientUtils.createNetworkClient(
                config,
                config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG),
                "barnabas-cli",
                metrics,
                "bootstrap",
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                1,
                TIMEOUT_MS,
                null,
                new ManualMetadataUpdater(),
                new DefaultHostResolver(),
                null,
                null);
    }
}
