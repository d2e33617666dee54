package barnabas.controller;

import barnabas.config.BalanceMode;
import barnabas.events.Events;
import barnabas.metadata.FeatureSupport;
import barnabas.metadata.InternalTopics;
import barnabas.metadata.TopicDefaults;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Map;

/**
 * What the controller needs to start.
 *
 * @param self this broker
 * @param initialMode the balancer's mode, if this controller forms a new cluster (rule W1)
 * @param founders the brokers that created the metadata log (rule M2)
 * @param nodeConfigs the settings in this broker's configuration file, by Kafka's names
 * @param features the feature levels that the brokers announce; called on the controller's thread
 * @param events receives an event for each change of the metadata and for each refusal
 */
public record ControllerSettings(
        BrokerId self,
        TopicDefaults defaults,
        InternalTopics internalTopics,
        BalanceMode initialMode,
        List<BrokerId> founders,
        Map<String, String> nodeConfigs,
        FeatureSupport features,
        Events events) {
    public ControllerSettings {
        founders = List.copyOf(founders);
        nodeConfigs = Map.copyOf(nodeConfigs);
    }
}
