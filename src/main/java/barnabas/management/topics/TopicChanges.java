package barnabas.management.topics;

import static barnabas.management.http.ControllerRequests.TIMEOUT;
import static barnabas.management.http.ControllerRequests.requireDone;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.access.Permissions;
import barnabas.broker.MetadataCache;
import barnabas.config.TopicConfigs;
import barnabas.management.configs.GivenConfigs;
import barnabas.management.http.Confirmation;
import barnabas.management.http.ControllerRequests;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Refusal;
import barnabas.management.http.Visitor;
import barnabas.metadata.MorePartitions;
import barnabas.metadata.NewTopic;
import barnabas.metadata.Reassignment;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Creates and deletes topics, adds partitions, and moves their replicas. */
record TopicChanges(MetadataCache metadata, ControllerRequests controller) {
    private static final String NAME = "name";
    private static final String PARTITIONS = "partitions";
    private static final String REPLICATION_FACTOR = "replicationFactor";
    private static final String CONFIGS = "configs";

    Route create(HttpRequest request) {
        return new JsonPost(NAME, PARTITIONS, REPLICATION_FACTOR, CONFIGS, Confirmation.FIELD)
                .route(request, body -> create(request, body));
    }

    Route move(HttpRequest request, String topic, int partition) {
        return new JsonPost("replicas").route(request, body -> move(request, topic, partition, body));
    }

    private CompletionStage<HttpResponse> create(HttpRequest request, JsonNode body) {
        List<String> unknown = new ArrayList<>();
        body.fieldNames().forEachRemaining(field -> {
            if (!List.of(NAME, PARTITIONS, REPLICATION_FACTOR, CONFIGS, Confirmation.FIELD)
                    .contains(field)) {
                unknown.add(field);
            }
        });
        JsonNode partitions = body.path(PARTITIONS);
        JsonNode factor = body.path(REPLICATION_FACTOR);
        if (!unknown.isEmpty()
                || !body.path(NAME).isTextual()
                || !isCount(partitions)
                || !isCount(factor)
                || !(body.path(CONFIGS).isObject() || body.path(CONFIGS).isMissingNode())) {
            return Json.refuse(
                    StatusCodes.BAD_REQUEST,
                    "Expected a body like {\"name\":\"orders\",\"partitions\":3,\"replicationFactor\":3,"
                            + "\"configs\":{\"retention.ms\":\"86400000\"}}. Only the name is required.");
        }
        String name = body.path(NAME).asText();
        if (!Visitor.of(request)
                .permissions()
                .rulesAllow(AclOperation.CREATE, ResourceType.CLUSTER, Permissions.CLUSTER)) {
            Visitor.require(request, AclOperation.CREATE, ResourceType.TOPIC, name);
        }
        GivenConfigs configs = GivenConfigs.parse(body.path(CONFIGS), TopicConfigs::key);
        if (!Confirmation.isGiven(request, body)) {
            Confirmation.refuseIfAny(configs.doubts(), TopicConfig.RETENTION_MS_CONFIG);
        }
        NewTopic topic = new NewTopic(name, partitions.asInt(-1), factor.asInt(-1), Map.of(), configs.set());
        return controller
                .ask(request, api -> api.createTopics(List.of(topic), false, TIMEOUT))
                .thenApply(created -> {
                    requireDone(created.outcome(), wrongField(created.outcome(), configs));
                    return Json.response(
                            StatusCodes.CREATED,
                            new TopicViews.TopicSummary(
                                    created.name(),
                                    created.topicId().toString(),
                                    created.partitions(),
                                    created.replicationFactor()));
                });
    }

    private static @Nullable String wrongField(Outcome outcome, GivenConfigs configs) {
        return switch (outcome.error()) {
            case INVALID_TOPIC_EXCEPTION, TOPIC_ALREADY_EXISTS, INVALID_REQUEST -> NAME;
            case INVALID_PARTITIONS, POLICY_VIOLATION -> PARTITIONS;
            case INVALID_REPLICATION_FACTOR -> REPLICATION_FACTOR;
            default -> configs.namedIn(outcome);
        };
    }

    private static boolean isCount(JsonNode count) {
        return count.isMissingNode() || (count.isInt() && count.asInt() > 0);
    }

    Route addPartitions(HttpRequest request, String topic) {
        return new JsonPost(PARTITIONS).route(request, body -> {
            JsonNode total = body.path(PARTITIONS);
            if (!total.isInt()) {
                throw Refusal.badField(
                        PARTITIONS,
                        "The body must have the new number of partitions, for example {\"partitions\":12}.");
            }
            if (InternalTopicNames.isInternal(topic)) {
                throw Refusal.badRequest(
                        "With more partitions in " + topic + ", coordinators would not find what they have stored.");
            }
            List<MorePartitions> more = List.of(new MorePartitions(topic, total.asInt(), List.of()));
            return controller
                    .ask(request, api -> api.createPartitions(more, false, TIMEOUT))
                    .thenApply(outcome -> {
                        requireDone(outcome, PARTITIONS);
                        return Json.ok(new TopicViews.PartitionCount(topic, total.asInt()));
                    });
        });
    }

    CompletionStage<HttpResponse> delete(HttpRequest request, String name) {
        TopicImage topic = metadata.image().topic(name);
        if (topic == null) {
            return CompletableFuture.completedFuture(Refusal.unknownTopic(name).response());
        }
        if (InternalTopicNames.isInternal(name)) {
            return Json.refuse(
                    StatusCodes.BAD_REQUEST,
                    name + " is an internal topic. Without it, coordinators would lose all that they have stored.");
        }
        return controller
                .ask(request, api -> api.deleteTopics(List.of(topic.id()), TIMEOUT))
                .thenApply(outcome -> done(outcome, new TopicViews.Deleted(name)));
    }

    private CompletionStage<HttpResponse> move(HttpRequest request, String name, int partition, JsonNode body) {
        List<BrokerId> replicas = new ArrayList<>();
        for (JsonNode broker : body.path("replicas")) {
            if (!broker.isInt() || broker.asInt() < 0) {
                replicas.clear();
                break;
            }
            replicas.add(new BrokerId(broker.asInt()));
        }
        if (replicas.isEmpty() || body.size() != 1) {
            return Json.refuse(
                    StatusCodes.BAD_REQUEST,
                    "The body must list the brokers for the replicas, for example {\"replicas\":[1,2,3]}.");
        }
        return controller
                .ask(
                        request,
                        api -> api.alterReassignments(
                                List.of(new Reassignment(name, partition, replicas)), true, TIMEOUT))
                .thenApply(outcome -> done(outcome, new TopicViews.Moving(BrokerId.numbers(replicas))));
    }

    private static HttpResponse done(Outcome outcome, Object view) {
        requireDone(outcome);
        return Json.ok(view);
    }
}
