package barnabas.gateway.admin;

import barnabas.access.Authorizer;
import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.balance.Transfers;
import barnabas.config.BrokerConfigLayers;
import barnabas.controller.ControllerApi;
import barnabas.events.Events;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.LeaderWaits;
import barnabas.metadata.FeatureSupport;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicDefaults;
import barnabas.model.BrokerId;
import barnabas.quota.Usage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The parts of this broker that the handlers of admin APIs use.
 *
 * @param authorization whether ACLs decide what clients may do
 * @param usage what clients have used of their quotas
 * @param metadataVoters the voters of the metadata log
 * @param features the features that the brokers support
 * @param nodeConfigs the settings of the configuration file, under Kafka's names
 * @param auditLog takes the events of the changes that do not pass the controller
 * @param dataDirectory the data directory of this broker
 * @param blocking runs tasks that may wait for the disk
 */
public record AdminContext(
        BrokerId self,
        MetadataCache metadata,
        ReplicaDirectory replicas,
        Leaders leaders,
        LeaderWaits leaderWaits,
        Transfers transfers,
        ControllerApi controller,
        Authorizer.Mode authorization,
        Usage usage,
        Supplier<Set<BrokerId>> metadataVoters,
        FeatureSupport features,
        Map<String, String> nodeConfigs,
        TopicDefaults topicDefaults,
        Events auditLog,
        Path dataDirectory,
        Executor blocking) {
    public AdminContext {
        nodeConfigs = Map.copyOf(nodeConfigs);
    }

    /**
     * Completes when this broker's metadata contain all users, ACLs and quotas that the controller has committed, or after a
     * second. Tools create an ACL with one broker, and expect it in the list of another one.
     */
    CompletionStage<?> awaitCurrentMetadata() {
        return controller.catchUp(metadata.image().featureLevel(), Duration.ofSeconds(1));
    }

    /** The controller, for the changes that this request asks for. */
    ControllerApi controllerFor(ApiRequest<?> request) {
        return controller.onBehalfOf(request.requester());
    }

    BrokerConfigLayers brokerConfigs(MetadataImage image) {
        return image.configLayers(self, nodeConfigs);
    }
}
