package barnabas.gateway.data;

import barnabas.broker.MetadataCache;
import barnabas.broker.PartitionStatuses;
import barnabas.controller.ControllerApi;
import barnabas.events.Requester;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.ChangeQuota;
import barnabas.gateway.LeaderWaits;
import barnabas.gateway.Referral;
import barnabas.gateway.Reply;
import barnabas.logging.LogThrottle;
import barnabas.metadata.CreatedTopic;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.NewTopic;
import barnabas.metadata.TopicImage;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers Metadata with brokers, topics and leaders. It creates a topic that is requested by name and does not exist,
 * if the client, its quota and the configuration allow it.
 */
public final class MetadataHandler implements ApiHandler<MetadataRequestData, MetadataResponseData> {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataHandler.class);

    private static final Duration CREATE_TIMEOUT = Duration.ofSeconds(5);
    /** Short, because later responses on the connection have to wait for this one. */
    private static final Duration FIRST_LEADER_TIMEOUT = Duration.ofMillis(500);

    /** Short for the same reason. It is reached only if the controller is lost or busy. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMillis(100);

    /** A response with more partitions takes milliseconds, so it is not built on the connection's thread. */
    static final int PARTITIONS_INLINE_MAX = 5_000;

    private static final short NO_TOPICS_SINCE = 1;
    private static final short BY_ID_SINCE = 12;

    private final MetadataCache metadata;
    private final MetadataAnswer answer;
    private final ControllerApi controller;
    private final LeaderWaits leaderWaits;
    private final SharedCatchUp catchUp;
    private final boolean autoCreate;
    private final Executor largeResponses;
    /** One line a minute, because clients ask again many times a second. */
    private final LogThrottle<Errors> refusals = new LogThrottle<>(60_000, 1);

    private final long startedNanos = System.nanoTime();

    public MetadataHandler(
            MetadataCache metadata,
            MetadataAnswer answer,
            ControllerApi controller,
            LeaderWaits leaderWaits,
            boolean autoCreate,
            Executor largeResponses) {
        this.metadata = metadata;
        this.answer = answer;
        this.controller = controller;
        this.leaderWaits = leaderWaits;
        this.catchUp =
                new SharedCatchUp(() -> controller.catchUp(metadata.image().featureLevel(), CATCH_UP_TIMEOUT));
        this.autoCreate = autoCreate;
        this.largeResponses = largeResponses;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.METADATA;
    }

    @Override
    public void handle(ApiRequest<MetadataRequestData> request, Reply<MetadataResponseData> reply) {
        MetadataRequestData body = request.body();
        MetadataImage image = metadata.image();
        List<MetadataRequestTopic> asked = body.topics();
        if (asked == null || (asked.isEmpty() && request.version() < NO_TOPICS_SINCE)) {
            send(request, reply, image.partitionCount(), () -> answerAll(metadata.image(), request));
            return;
        }
        // As in Kafka, a topic beyond the quota stays unknown, and the client asks again.
        ChangeQuota quota = new ChangeQuota(request.usage(), request, true);
        List<NewTopic> missing =
                autoCreate && body.allowAutoTopicCreation() ? topicsToCreate(image, asked, quota) : List.of();
        CompletionStage<MetadataImage> ready;
        if (!missing.isEmpty()) {
            ready = create(missing, quota, request.requester());
        } else if (asked.stream().anyMatch(topic -> find(image, topic) == null)) {
            // Another broker may have shown the topic to this client already (rule C10).
            ready = catchUp.await().thenCompose(caughtUp -> awaitLeaders(metadata.image(), asked));
        } else {
            ready = awaitLeaders(image, asked);
        }
        ready.whenComplete((current, failure) -> {
            if (failure == null) {
                sendNamed(current, request, reply);
            } else {
                reply.fail(failure);
            }
        });
    }

    private CompletionStage<MetadataImage> create(List<NewTopic> missing, ChangeQuota quota, Requester requester) {
        return controller
                .onBehalfOf(requester)
                .createTopics(missing, false, CREATE_TIMEOUT)
                .thenApply(quota::onOutcome)
                .thenApply(this::warnOfLimits)
                .thenCompose(created -> leaderWaits.await(created, CREATE_TIMEOUT))
                .thenApply(done -> metadata.image());
    }

    /** A Metadata response has no place for the reason, so the client only sees that the topic stays unknown. */
    private List<CreatedTopic> warnOfLimits(List<CreatedTopic> topics) {
        for (CreatedTopic topic : topics) {
            Outcome outcome = topic.outcome();
            if (outcome.error() == Errors.POLICY_VIOLATION
                    && refusals.tryAdmit(outcome.error(), System.currentTimeMillis())) {
                LOG.warn("topic={} is not created automatically: {}", topic.name(), outcome.message());
            }
        }
        return topics;
    }

    private void send(
            ApiRequest<MetadataRequestData> request,
            Reply<MetadataResponseData> reply,
            long partitions,
            Supplier<MetadataResponseData> builder) {
        Supplier<MetadataResponseData> response = () -> {
            MetadataResponseData built = builder.get();
            Referral referral = answer.referToOthers(built, metadata.image(), request.listener());
            if (referral != null) {
                reply.refer(referral);
                built.setThrottleTimeMs(answer.referralThrottleMs(built, metadata.image(), request.software()));
            }
            return built;
        };
        if (partitions > PARTITIONS_INLINE_MAX) {
            reply.sendLarge(largeResponses, response);
            return;
        }
        try {
            reply.send(response.get());
        } catch (RuntimeException bug) {
            reply.fail(bug); // the caller may be a future, which would hide it
        }
    }

    private void sendNamed(
            MetadataImage image, ApiRequest<MetadataRequestData> request, Reply<MetadataResponseData> reply) {
        long partitions = 0;
        for (MetadataRequestTopic asked : request.body().topics()) {
            TopicImage topic = find(image, asked);
            partitions += topic == null ? 0 : topic.partitions().size();
        }
        send(request, reply, partitions, () -> answer(image, request));
    }

    private static @Nullable TopicImage find(MetadataImage image, MetadataRequestTopic asked) {
        return asked.name() == null || !asked.topicId().equals(Uuid.ZERO_UUID)
                ? image.topic(asked.topicId())
                : image.topic(asked.name());
    }

    private MetadataResponseData answerAll(MetadataImage image, ApiRequest<MetadataRequestData> request) {
        PartitionStatuses statuses = answer.statuses(image);
        MetadataResponseData response = answer.responseWithBrokers(image, statuses, request);
        // kafkajs sends no name, and throws at a partition without a leader, also if it has no use for the topic. All
        // other clients get the whole list, or a tool would take a broker with an unlisted topic for empty.
        boolean mayBeKafkaJs = request.software().isEmpty();
        image.topics().values().stream()
                .filter(topic -> isPastFirstElections(topic, statuses) || !mayBeKafkaJs)
                .forEach(topic -> answer.add(response, statuses, topic, request.body()));
        return response;
    }

    /** Remembers a new topic whose partitions all have leaders, so that it stays listed when one of them is lost. */
    private boolean isPastFirstElections(TopicImage topic, PartitionStatuses statuses) {
        if (!metadata.awaitsFirstLeaders(topic.id(), startedNanos)) {
            return true;
        }
        boolean hasLeader = topic.partitions().stream()
                .allMatch(partition -> statuses.of(topic, partition).leader() != null);
        if (hasLeader) {
            metadata.markLeadersElected(topic.id());
        }
        return hasLeader;
    }

    /**
     * Returns the image as soon as new partitions have leaders. In Kafka, the controller names the leaders when it creates the
     * topic. Here the partitions elect them some milliseconds later, and a client that finds none asks again only after
     * its back-off.
     *
     * <p>This matters to a consumer of a deleted topic with the same name. By the time it asks again, the new topic may
     * have records up to the consumer's old position. Then the consumer would continue there, and never notice that
     * these are other records.
     *
     * <p>The answer also waits for elections that the loss of a broker has just caused (rule C8).
     */
    private CompletionStage<MetadataImage> awaitLeaders(MetadataImage image, List<MetadataRequestTopic> topics) {
        List<CreatedTopic> newTopics = new ArrayList<>();
        List<TopicImage> otherTopics = new ArrayList<>();
        long partitions = 0;
        for (MetadataRequestTopic asked : topics) {
            TopicImage topic = find(image, asked);
            if (topic != null && metadata.hasNewPartitions(topic.id())) {
                int count = topic.partitions().size();
                newTopics.add(new CreatedTopic(topic.name(), Outcome.DONE, topic.id(), count, -1, Map.of()));
            } else if (topic != null) {
                otherTopics.add(topic);
                partitions += topic.partitions().size();
            }
        }
        CompletionStage<?> known = newTopics.isEmpty() && partitions <= PARTITIONS_INLINE_MAX
                ? leaderWaits.awaitElections(otherTopics)
                : leaderWaits.await(newTopics, FIRST_LEADER_TIMEOUT);
        // A newer image could have further partitions, whose leaders nobody has waited for.
        return known.thenApply(done -> image);
    }

    private static List<NewTopic> topicsToCreate(
            MetadataImage image, List<MetadataRequestTopic> asked, ChangeQuota quota) {
        Map<String, NewTopic> missing = new LinkedHashMap<>();
        for (MetadataRequestTopic topic : asked) {
            String name = topic.name();
            boolean creatable = name != null
                    && topic.topicId().equals(Uuid.ZERO_UUID)
                    && image.topic(name) == null
                    && Topic.isValid(name)
                    && !InternalTopicNames.isInternal(name);
            // Only the controller knows how many partitions the topic gets, so the others are counted afterwards.
            if (creatable
                    && !missing.containsKey(name)
                    && quota.tryAcquire(name, 1).succeeded()) {
                missing.put(name, NewTopic.withDefaults(name));
            }
        }
        return new ArrayList<>(missing.values());
    }

    private MetadataResponseData answer(MetadataImage image, ApiRequest<MetadataRequestData> request) {
        PartitionStatuses statuses = answer.statuses(image);
        MetadataResponseData response = answer.responseWithBrokers(image, statuses, request);
        Set<Object> answered = new HashSet<>();
        for (MetadataRequestTopic topic : request.body().topics()) {
            boolean byId = topic.name() == null || !topic.topicId().equals(Uuid.ZERO_UUID);
            if (!answered.add(byId ? topic.topicId() : topic.name())) {
                continue; // As in Kafka, a topic is in the response once, even if the client names it more than once.
            }
            if (byId) {
                addById(response, image, statuses, topic, request);
            } else {
                addByName(response, image, statuses, topic.name(), request.body());
            }
        }
        return response;
    }

    private void addById(
            MetadataResponseData response,
            MetadataImage image,
            PartitionStatuses statuses,
            MetadataRequestTopic asked,
            ApiRequest<MetadataRequestData> request) {
        if (request.version() < BY_ID_SINCE) { // KIP-516: the field exists, but must not be used yet
            answer.addError(response, "", asked.topicId(), Errors.INVALID_REQUEST);
            return;
        }
        TopicImage topic = image.topic(asked.topicId());
        if (topic == null) {
            answer.addError(response, null, asked.topicId(), Errors.UNKNOWN_TOPIC_ID);
        } else {
            answer.add(response, statuses, topic, request.body());
        }
    }

    private void addByName(
            MetadataResponseData response,
            MetadataImage image,
            PartitionStatuses statuses,
            String name,
            MetadataRequestData body) {
        TopicImage topic = image.topic(name);
        if (topic != null) {
            answer.add(response, statuses, topic, body);
        } else if (!Topic.isValid(name)) {
            answer.addError(response, name, Uuid.ZERO_UUID, Errors.INVALID_TOPIC_EXCEPTION);
        } else {
            // Also if the topic could not be created: after other errors, clients wait until their metadata expires.
            answer.addError(response, name, Uuid.ZERO_UUID, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }
}
