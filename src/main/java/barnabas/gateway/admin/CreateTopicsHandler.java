package barnabas.gateway.admin;

import barnabas.config.BrokerConfigLayers;
import barnabas.config.ConfigDescriptions;
import barnabas.config.ConfigEntry;
import barnabas.config.TopicRows;
import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.ChangeQuota;
import barnabas.gateway.Reply;
import barnabas.gateway.RequestTimeouts;
import barnabas.metadata.CreatedTopic;
import barnabas.metadata.NewTopic;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles CreateTopics through the controller. Since version 5, the response contains the configuration of the new
 * topics (KIP-525).
 */
final class CreateTopicsHandler implements ApiHandler<CreateTopicsRequestData, CreateTopicsResponseData> {
    private static final short CONFIGS_SINCE = 5;
    private static final short QUOTA_ERROR_SINCE = 6;

    private final AdminContext context;

    CreateTopicsHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.CREATE_TOPICS;
    }

    @Override
    public void handle(ApiRequest<CreateTopicsRequestData> request, Reply<CreateTopicsResponseData> reply) {
        CreateTopicsRequestData body = request.body();
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        ChangeQuota quota = new ChangeQuota(context.usage(), request, request.version() >= QUOTA_ERROR_SINCE);
        List<NewTopic> topics = new ArrayList<>();
        Set<String> repeated =
                Repeats.in(body.topics().stream().map(CreatableTopic::name).toList());
        Set<String> refused = new HashSet<>();
        for (CreatableTopic topic : body.topics()) {
            Outcome validation = repeated.contains(topic.name())
                    ? Outcome.refused(Errors.INVALID_REQUEST, "The request names this topic more than once.")
                    : validateForm(topic);
            if (validation.succeeded() && !body.validateOnly()) {
                validation = quota.tryAcquire(topic.name(), partitions(topic));
            }
            if (validation.succeeded()) {
                topics.add(newTopic(topic));
            } else if (refused.add(topic.name())) {
                response.topics().add(result(CreatedTopic.refused(topic.name(), validation)));
            }
        }
        if (topics.isEmpty()) {
            reply.send(response.setThrottleTimeMs(quota.throttleMs()));
            return;
        }
        Duration timeout = RequestTimeouts.ofMetadata(body.timeoutMs());
        Answers.send(
                context.controllerFor(request)
                        .createTopics(topics, body.validateOnly(), timeout)
                        .thenApply(quota::onOutcome)
                        .thenCompose(created -> context.leaderWaits().await(created, timeout)),
                created -> addResults(response, created, request.version()).setThrottleTimeMs(quota.throttleMs()),
                reply);
    }

    /** How many partitions would be new. */
    private int partitions(CreatableTopic topic) {
        if (context.metadata().image().topic(topic.name()) != null) {
            return 0;
        }
        if (!topic.assignments().isEmpty()) {
            return topic.assignments().size();
        }
        return topic.numPartitions() > 0
                ? topic.numPartitions()
                : context.brokerConfigs(context.metadata().image()).value(TopicRows.DEFAULT_PARTITIONS);
    }

    /** Checks for errors that a {@link NewTopic} cannot represent. */
    private static Outcome validateForm(CreatableTopic topic) {
        for (CreatableTopicConfig config : topic.configs()) {
            if (config.value() == null) {
                return Outcome.refused(Errors.INVALID_CONFIG, "The setting " + config.name() + " needs a value.");
            }
        }
        Set<Integer> partitions = new HashSet<>();
        for (CreatableReplicaAssignment assignment : topic.assignments()) {
            if (!partitions.add(assignment.partitionIndex())) {
                return Outcome.refused(
                        Errors.INVALID_REPLICA_ASSIGNMENT,
                        "The assignment has partition " + assignment.partitionIndex() + " more than once.");
            }
            Outcome idCheck = BrokerIds.validate(assignment.brokerIds());
            if (!idCheck.succeeded()) {
                return idCheck;
            }
        }
        return Outcome.DONE;
    }

    private static NewTopic newTopic(CreatableTopic topic) {
        Map<Integer, List<BrokerId>> assignment = new HashMap<>();
        topic.assignments().forEach(one -> assignment.put(one.partitionIndex(), BrokerIds.of(one.brokerIds())));
        Map<String, String> configs = new HashMap<>();
        topic.configs().forEach(config -> configs.put(config.name(), config.value()));
        return new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor(), assignment, configs);
    }

    private CreateTopicsResponseData addResults(
            CreateTopicsResponseData response, List<CreatedTopic> created, short version) {
        BrokerConfigLayers broker = context.brokerConfigs(context.metadata().image());
        for (CreatedTopic topic : created) {
            CreatableTopicResult result = result(topic);
            if (version >= CONFIGS_SINCE && topic.outcome().succeeded()) {
                result.setConfigs(ConfigDescriptions.topic(topic.configs(), broker).stream()
                        .map(CreateTopicsHandler::config)
                        .toList());
            }
            response.topics().add(result);
        }
        return response;
    }

    private static CreatableTopicResult result(CreatedTopic topic) {
        return new CreatableTopicResult()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setErrorCode(topic.outcome().error().code())
                .setErrorMessage(topic.outcome().message())
                .setNumPartitions(topic.partitions())
                .setReplicationFactor((short) topic.replicationFactor());
    }

    private static CreatableTopicConfigs config(ConfigEntry entry) {
        return new CreatableTopicConfigs()
                .setName(entry.name())
                .setValue(entry.value())
                .setReadOnly(entry.readOnly())
                .setConfigSource(entry.source().id());
    }
}
