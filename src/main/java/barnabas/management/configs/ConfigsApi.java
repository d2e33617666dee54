package barnabas.management.configs;

import static barnabas.management.http.Endpoint.GROUP_PATH;
import static barnabas.management.http.Endpoint.TOPIC_PATH;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.checksEachResource;
import static barnabas.management.http.Guarded.requires;
import static barnabas.management.http.Guarded.requiresOnCluster;
import static barnabas.management.http.Json.respond;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.resource.ResourceType.CLUSTER;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.PathMatcher0;
import akka.http.javadsl.server.PathMatcher1;
import akka.http.javadsl.server.Route;
import barnabas.access.Permissions;
import barnabas.broker.ClusterView;
import barnabas.broker.balance.RecentUsage;
import barnabas.config.BrokerConfigLayers;
import barnabas.config.BrokerConfigs;
import barnabas.config.ConfigDescriptions;
import barnabas.config.ConfigEntry;
import barnabas.config.ConfigEntry.Source;
import barnabas.config.GroupConfigs;
import barnabas.config.RecordLosses;
import barnabas.config.TopicConfigs;
import barnabas.config.TopicRows;
import barnabas.controller.ControllerApi;
import barnabas.management.groups.GroupResponders;
import barnabas.management.http.Confirmation;
import barnabas.management.http.ControllerRequests;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Refusal;
import barnabas.management.http.Subject;
import barnabas.management.http.Visitor;
import barnabas.metadata.ConfigChanges;
import barnabas.metadata.ConfigChanges.Target;
import barnabas.metadata.TopicDefaults;
import barnabas.metadata.TopicImage;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes and changes the settings of topics, groups and the cluster, as DescribeConfigs and IncrementalAlterConfigs do. */
public final class ConfigsApi implements Subject {
    private static final String CONFIGS = "configs";
    private static final String DRY_RUN = "dryRun";
    private static final String ALL_BROKERS = "";

    private final ClusterView cluster;
    private final Map<String, String> nodeConfigs;
    private final TopicDefaults topicDefaults;
    private final LossCheck losses;
    private final ControllerRequests controller;

    /** @param nodeConfigs the settings of the configuration file, under Kafka's names */
    public ConfigsApi(
            ClusterView cluster,
            Map<String, String> nodeConfigs,
            TopicDefaults topicDefaults,
            RecentUsage usage,
            Supplier<@Nullable ControllerApi> controller) {
        this.cluster = cluster;
        this.nodeConfigs = nodeConfigs;
        this.topicDefaults = topicDefaults;
        this.losses = new LossCheck(new GroupResponders(cluster), usage);
        this.controller = new ControllerRequests(controller);
    }

    @Override
    public List<Endpoint> endpoints() {
        PathMatcher1<String> ofTopic = TOPIC_PATH.slash(CONFIGS);
        PathMatcher1<String> ofGroup = GROUP_PATH.slash(CONFIGS);
        PathMatcher0 ofCluster = api("cluster").slash(CONFIGS);
        return List.of(
                get(ofCluster, requiresOnCluster(DESCRIBE_CONFIGS, request -> respond(ofCluster()))),
                post(
                        ofCluster,
                        requiresOnCluster(ALTER_CONFIGS, request -> change(request, Target.BROKER, ALL_BROKERS))),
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
        BrokerConfigLayers broker = topicDefaults.describe(broker(), cluster.image());
        return new ConfigViews.NewTopicDefaults(
                broker.value(TopicRows.DEFAULT_PARTITIONS),
                broker.value(TopicRows.DEFAULT_REPLICATION_FACTOR),
                configs);
    }

    private ConfigViews.Configs ofTopic(String name) {
        return new ConfigViews.Configs(ofTopic(existing(name).configs()));
    }

    private TopicImage existing(String name) {
        TopicImage topic = cluster.image().topic(name);
        if (topic == null) {
            throw Refusal.unknownTopic(name);
        }
        return topic;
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

    /** The settings that can be changed for all brokers. */
    private ConfigViews.Configs ofCluster() {
        BrokerConfigLayers layers =
                new BrokerConfigLayers(Map.of(), cluster.image().clusterConfigs(), nodeConfigs);
        return new ConfigViews.Configs(ConfigDescriptions.broker(layers).stream()
                .filter(entry -> !entry.readOnly())
                .map(entry -> view(entry, Source.CLUSTER, entry.documentation()))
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

    /**
     * Makes all changes or none, and responds with all settings. A dry run responds with what would be deleted. If that is
     * anything, the change needs a confirmation.
     */
    private Route change(HttpRequest request, Target target, String name) {
        return new JsonPost(CONFIGS, DRY_RUN, Confirmation.FIELD).route(request, body -> {
            if (!body.path(CONFIGS).isObject()
                    || !(body.path(DRY_RUN).isMissingNode()
                            || body.path(DRY_RUN).isBoolean())) {
                throw Refusal.badField(
                        CONFIGS,
                        "Expected a body like {\"configs\":{\"NAME\":\"7d\",\"OTHER\":null},\"dryRun\":false}. Null returns a"
                                + " setting to its default.");
            }
            refuseMisspeltDryRun(body);
            boolean dryRun = body.path(DRY_RUN).asBoolean();
            GivenConfigs given = parse(target, body.path(CONFIGS));
            List<ConfigChanges> changes = List.of(new ConfigChanges(target, name, given.changes(), false));
            Function<Boolean, CompletionStage<?>> ask = validateOnly -> controller
                    .ask(request, api -> api.changeConfigs(changes, validateOnly, ControllerRequests.TIMEOUT))
                    .thenAccept(outcome -> ControllerRequests.requireDone(outcome, given.namedIn(outcome)));
            Supplier<CompletionStage<HttpResponse>> make =
                    () -> ask.apply(false).thenApply(done -> Json.ok(all(target, name)));
            if (Confirmation.isGiven(request, body) && !dryRun) {
                return make.get();
            }
            return ask.apply(true)
                    .thenCompose(valid -> deletions(Visitor.of(request), target, name, given))
                    .thenApply(deletes -> Stream.concat(given.doubts().stream(), deletes.stream())
                            .toList())
                    .thenCompose(deletes -> {
                        if (dryRun) {
                            return CompletableFuture.completedFuture(Json.ok(new ConfigViews.CheckedConfigs(deletes)));
                        }
                        Confirmation.refuseIfAny(deletes, null);
                        return make.get();
                    });
        });
    }

    /** Other unknown fields are ignored, but this one would make a change that was only to be checked. */
    private static void refuseMisspeltDryRun(JsonNode body) {
        body.fieldNames().forEachRemaining(field -> {
            if (!field.equals(DRY_RUN) && field.matches("(?i).*dry.*|validate.?only")) {
                throw Refusal.badField(field, "Write " + DRY_RUN + " instead of " + field + ". Nothing was changed.");
            }
        });
    }

    private static GivenConfigs parse(Target target, JsonNode configs) {
        GivenConfigs given = GivenConfigs.parse(
                configs,
                switch (target) {
                    case TOPIC -> TopicConfigs::key;
                    case GROUP -> GroupConfigs::key;
                    case BROKER -> BrokerConfigs::key;
                });
        // For Kafka's tools, the controller stores any name for a broker, so a typing error would go unnoticed.
        for (String name : given.set().keySet()) {
            if (target == Target.BROKER && BrokerConfigs.key(name) == null) {
                throw Refusal.badField(name, "There is no setting " + name + ".");
            }
        }
        return given;
    }

    private ConfigViews.Configs all(Target target, String name) {
        return switch (target) {
            case TOPIC -> ofTopic(name);
            case GROUP -> ofGroup(name);
            case BROKER -> ofCluster();
        };
    }

    private CompletionStage<List<String>> deletions(Visitor visitor, Target target, String name, GivenConfigs given) {
        return switch (target) {
            case TOPIC -> deletionsOfTopic(visitor, existing(name), given);
            case BROKER -> deletionsByDefaults(visitor, given);
            case GROUP -> CompletableFuture.completedFuture(List.of());
        };
    }

    private CompletionStage<List<String>> deletionsOfTopic(Visitor visitor, TopicImage topic, GivenConfigs given) {
        RecordLosses possible = new RecordLosses(
                TopicConfigs.settings(topic.configs(), broker()),
                TopicConfigs.settings(given.appliedTo(topic.configs()), broker()));
        return visitor.mayDescribe(TOPIC, topic.name())
                ? losses.describe(List.of(topic), same -> possible)
                        .thenApply(byTopic -> byTopic.getOrDefault(topic.name(), List.of()))
                : CompletableFuture.completedFuture(
                        possible.describe(List.of(), topic.partitions().size()));
    }

    /** What is set for this broker alone does not count, because it would hide what the other brokers delete. */
    private CompletionStage<List<String>> deletionsByDefaults(Visitor visitor, GivenConfigs given) {
        BrokerConfigLayers before =
                new BrokerConfigLayers(Map.of(), cluster.image().clusterConfigs(), nodeConfigs);
        BrokerConfigLayers after = new BrokerConfigLayers(Map.of(), given.appliedTo(before.cluster()), nodeConfigs);
        Function<TopicImage, RecordLosses> lossesOf = topic -> new RecordLosses(
                TopicConfigs.settings(topic.configs(), before), TopicConfigs.settings(topic.configs(), after));
        Map<Boolean, List<TopicImage>> byVisibility = cluster.image().topics().values().stream()
                .filter(topic -> lossesOf.apply(topic).arePossible())
                .collect(Collectors.partitioningBy(topic -> visitor.mayDescribe(TOPIC, topic.name())));
        return losses.describe(byVisibility.getOrDefault(true, List.of()), lossesOf)
                .thenApply(byTopic -> RecordLosses.ofDefaults(
                        byTopic, !byVisibility.getOrDefault(false, List.of()).isEmpty()));
    }
}
