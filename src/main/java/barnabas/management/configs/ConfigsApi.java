package barnabas.management.configs;

import static akka.http.javadsl.server.PathMatchers.segment;
import static barnabas.management.http.Endpoint.TOPIC_PATH;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.checksEachResource;
import static barnabas.management.http.Guarded.requires;
import static barnabas.management.http.Json.respond;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.server.PathMatcher1;
import akka.http.javadsl.server.Route;
import barnabas.access.Permissions;
import barnabas.broker.ClusterView;
import barnabas.config.BrokerConfigLayers;
import barnabas.config.ConfigDescriptions;
import barnabas.config.ConfigEntry;
import barnabas.config.ConfigEntry.Source;
import barnabas.config.GroupConfigs;
import barnabas.config.TopicConfigs;
import barnabas.config.TopicRows;
import barnabas.controller.ControllerApi;
import barnabas.management.http.ControllerRequests;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Refusal;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import barnabas.metadata.ConfigChanges;
import barnabas.metadata.ConfigChanges.Target;
import barnabas.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Describes and changes the settings of topics and groups, as DescribeConfigs and IncrementalAlterConfigs do. */
public final class ConfigsApi implements Subject {
    private static final String CONFIGS = "configs";

    private final ClusterView cluster;
    private final Map<String, String> nodeConfigs;
    private final ControllerRequests controller;

    /** @param nodeConfigs the settings of the configuration file, under Kafka's names */
    public ConfigsApi(
            ClusterView cluster, Map<String, String> nodeConfigs, Supplier<@Nullable ControllerApi> controller) {
        this.cluster = cluster;
        this.nodeConfigs = nodeConfigs;
        this.controller = new ControllerRequests(controller);
    }

    @Override
    public List<Endpoint> endpoints() {
        PathMatcher1<String> ofTopic = TOPIC_PATH.slash(CONFIGS);
        PathMatcher1<String> ofGroup = api("groups").slash(segment()).slash(CONFIGS);
        return List.of(
                get(api("topic-defaults"), checksEachResource(request -> respond(defaults(Visitor.of(request))))),
                get(ofTopic, name -> requires(DESCRIBE_CONFIGS, TOPIC, name, request -> respond(ofTopic(name)))),
                post(
                        ofTopic,
                        name -> requires(ALTER_CONFIGS, TOPIC, name, request -> change(request, Target.TOPIC, name))),
                get(ofGroup, name -> requires(DESCRIBE_CONFIGS, GROUP, name, request -> respond(ofGroup(name)))),
                post(
                        ofGroup,
                        name -> requires(ALTER_CONFIGS, GROUP, name, request -> change(request, Target.GROUP, name))));
    }

    private ConfigViews.NewTopicDefaults defaults(Visitor visitor) {
        List<ConfigViews.Config> configs = ofTopic(Map.of());
        if (!visitor.permissions().mayKnowOf(DESCRIBE_CONFIGS, CLUSTER, Permissions.CLUSTER)) {
            return new ConfigViews.NewTopicDefaults(
                    null,
                    null,
                    configs.stream().map(ConfigViews.Config::withoutDefault).toList());
        }
        BrokerConfigLayers broker = broker();
        return new ConfigViews.NewTopicDefaults(
                broker.value(TopicRows.DEFAULT_PARTITIONS),
                broker.value(TopicRows.DEFAULT_REPLICATION_FACTOR),
                configs);
    }

    private ConfigViews.Configs ofTopic(String name) {
        TopicImage topic = cluster.image().topic(name);
        if (topic == null) {
            throw Refusal.unknownTopic(name);
        }
        return new ConfigViews.Configs(ofTopic(topic.configs()));
    }

    private List<ConfigViews.Config> ofTopic(Map<String, String> own) {
        return ConfigDescriptions.topic(own, broker()).stream()
                .map(entry -> view(entry, Source.TOPIC, TopicConfigs.meaning(entry.name())))
                .toList();
    }

    private ConfigViews.Configs ofGroup(String name) {
        return new ConfigViews.Configs(
                ConfigDescriptions.group(cluster.image().groupConfigs(name), nodeConfigs).stream()
                        .map(entry -> view(entry, Source.GROUP, entry.documentation()))
                        .toList());
    }

    private BrokerConfigLayers broker() {
        return cluster.image().configLayers(cluster.self(), nodeConfigs);
    }

    private static ConfigViews.Config view(ConfigEntry entry, Source own, String meaning) {
        String byDefault = entry.synonyms().stream()
                .filter(synonym -> synonym.source() != own)
                .findFirst()
                .map(ConfigEntry.Synonym::value)
                .orElse(null);
        return new ConfigViews.Config(
                entry.name(), entry.source() == own ? entry.value() : null, byDefault, meaning, entry.hasEffect());
    }

    /** Makes all changes or none, and responds with all settings. */
    private Route change(HttpRequest request, Target target, String name) {
        boolean isTopic = target == Target.TOPIC;
        return new JsonPost(CONFIGS).route(request, body -> {
            if (!body.path(CONFIGS).isObject()) {
                throw Refusal.badField(
                        CONFIGS,
                        "Expected a body like {\"configs\":{\"NAME\":\"7d\",\"OTHER\":null}}. Null returns a setting to its"
                                + " default.");
            }
            GivenConfigs given =
                    GivenConfigs.parse(body.path(CONFIGS), isTopic ? TopicConfigs::key : GroupConfigs::key);
            List<ConfigChanges> changes = List.of(new ConfigChanges(target, name, given.changes(), false));
            return controller
                    .ask(api -> api.changeConfigs(changes, false, ControllerRequests.TIMEOUT))
                    .thenApply(outcome -> {
                        ControllerRequests.requireDone(outcome, given.namedIn(outcome));
                        return Json.ok(isTopic ? ofTopic(name) : ofGroup(name));
                    });
        });
    }
}
