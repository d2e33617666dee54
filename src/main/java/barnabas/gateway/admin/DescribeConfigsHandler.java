package barnabas.gateway.admin;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.ConfigDescriptions;
import barnabas.config.ConfigEntry;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.TopicImage;
import barnabas.model.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
import org.jspecify.annotations.Nullable;

/**
 * Answers DescribeConfigs for topics, this broker, all brokers together (the broker without a name), this broker's
 * loggers and consumer groups. Each resource is in the response once. If the list of keys is null or empty, all
 * settings are returned.
 */
final class DescribeConfigsHandler implements ApiHandler<DescribeConfigsRequestData, DescribeConfigsResponseData> {
    /**
     * Limit on groups in one response. Without it there would be none, because every group id has a configuration, even
     * if the group does not exist.
     */
    static final int GROUPS_MAX = 1000;

    private final AdminContext context;
    private final BrokerLoggers loggers;

    DescribeConfigsHandler(AdminContext context, BrokerLoggers loggers) {
        this.context = context;
        this.loggers = loggers;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DESCRIBE_CONFIGS;
    }

    @Override
    public void handle(ApiRequest<DescribeConfigsRequestData> request, Reply<DescribeConfigsResponseData> reply) {
        DescribeConfigsRequestData body = request.body();
        MetadataImage image = context.metadata().image();
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        Set<String> answered = new HashSet<>();
        int groups = 0;
        for (DescribeConfigsResource resource : body.resources()) {
            if (!answered.add(resource.resourceType() + ":" + resource.resourceName())) {
                continue;
            }
            boolean tooMany = resource.resourceType() == ConfigResource.Type.GROUP.id() && ++groups > GROUPS_MAX;
            response.results()
                    .add(
                            tooMany
                                    ? refused(resource, Errors.INVALID_REQUEST, "More than " + GROUPS_MAX + " groups")
                                    : describe(image, resource, body));
        }
        reply.send(response);
    }

    private DescribeConfigsResult describe(
            MetadataImage image, DescribeConfigsResource resource, DescribeConfigsRequestData body) {
        return switch (ConfigResource.Type.forId(resource.resourceType())) {
            case TOPIC -> describeTopic(image, resource, body);
            case BROKER -> describeBroker(image, resource, body);
            case BROKER_LOGGER -> describeLoggers(resource);
            case GROUP -> describeGroup(image, resource, body);
            default -> refused(resource, Errors.INVALID_REQUEST, ConfigTargets.unsupported(resource.resourceType()));
        };
    }

    private DescribeConfigsResult describeTopic(
            MetadataImage image, DescribeConfigsResource resource, DescribeConfigsRequestData body) {
        if (!Topic.isValid(resource.resourceName())) {
            return refused(resource, Errors.INVALID_TOPIC_EXCEPTION, Errors.INVALID_TOPIC_EXCEPTION.message());
        }
        TopicImage topic = image.topic(resource.resourceName());
        return topic == null
                ? refused(resource, Errors.UNKNOWN_TOPIC_OR_PARTITION, null)
                : described(resource, ConfigDescriptions.topic(topic.configs(), context.brokerConfigs(image)), body);
    }

    private DescribeConfigsResult describeBroker(
            MetadataImage image, DescribeConfigsResource resource, DescribeConfigsRequestData body) {
        String name = resource.resourceName();
        if (name.isEmpty()) {
            return described(resource, ConfigDescriptions.clusterDefaults(image.clusterConfigs()), body);
        }
        if (!name.equals(context.self().toString())) {
            return refused(
                    resource,
                    Errors.INVALID_REQUEST,
                    "This is broker " + context.self() + ": ask broker " + name + " for its settings.");
        }
        BrokerConfigLayers layers = context.topicDefaults().describe(context.brokerConfigs(image), image);
        return described(resource, ConfigDescriptions.broker(layers), body);
    }

    private DescribeConfigsResult describeLoggers(DescribeConfigsResource resource) {
        Outcome named = loggers.validateDescribed(resource.resourceName());
        return named.succeeded()
                ? result(resource, loggers.describe())
                : refused(resource, named.error(), named.message());
    }

    private DescribeConfigsResult describeGroup(
            MetadataImage image, DescribeConfigsResource resource, DescribeConfigsRequestData body) {
        String group = resource.resourceName();
        return group.isEmpty()
                ? refused(resource, Errors.INVALID_REQUEST, "The name of the group is empty.")
                : described(resource, ConfigDescriptions.group(image.groupConfigs(group), context.nodeConfigs()), body);
    }

    private static DescribeConfigsResult refused(
            DescribeConfigsResource resource, Errors error, @Nullable String message) {
        return new DescribeConfigsResult()
                .setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName())
                .setErrorCode(error.code())
                .setErrorMessage(message != null ? message : error.message());
    }

    private static DescribeConfigsResult described(
            DescribeConfigsResource resource, List<ConfigEntry> entries, DescribeConfigsRequestData body) {
        return result(
                resource, entries.stream().map(entry -> config(entry, body)).toList());
    }

    private static DescribeConfigsResult result(
            DescribeConfigsResource resource, List<DescribeConfigsResourceResult> configs) {
        List<String> keys = resource.configurationKeys();
        Set<String> wanted = keys == null ? Set.of() : new HashSet<>(keys);
        return new DescribeConfigsResult()
                .setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName())
                .setConfigs(configs.stream()
                        .filter(config -> wanted.isEmpty() || wanted.contains(config.name()))
                        .toList());
    }

    private static DescribeConfigsResourceResult config(ConfigEntry entry, DescribeConfigsRequestData body) {
        DescribeConfigsResourceResult config = new DescribeConfigsResourceResult()
                .setName(entry.name())
                .setValue(entry.value())
                .setReadOnly(entry.readOnly())
                .setIsSensitive(entry.type() == ConfigDef.Type.PASSWORD)
                .setConfigSource(entry.source().id())
                .setConfigType(type(entry).id());
        if (body.includeSynonyms()) {
            config.setSynonyms(entry.synonyms().stream()
                    .map(synonym -> new DescribeConfigsSynonym()
                            .setName(synonym.name())
                            .setValue(synonym.value())
                            .setSource(synonym.source().id()))
                    .toList());
        }
        return body.includeDocumentation() ? config.setDocumentation(entry.documentation()) : config;
    }

    private static ConfigType type(ConfigEntry entry) {
        return switch (entry.type()) {
            case BOOLEAN -> ConfigType.BOOLEAN;
            case STRING -> ConfigType.STRING;
            case INT -> ConfigType.INT;
            case SHORT -> ConfigType.SHORT;
            case LONG -> ConfigType.LONG;
            case DOUBLE -> ConfigType.DOUBLE;
            case LIST -> ConfigType.LIST;
            case CLASS -> ConfigType.CLASS;
            case PASSWORD -> ConfigType.PASSWORD;
        };
    }
}
