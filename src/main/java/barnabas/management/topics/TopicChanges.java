package barnabas.management.topics;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.access.Permissions;
import barnabas.broker.MetadataCache;
import barnabas.controller.ControllerApi;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Refusal;
import barnabas.management.http.Visitor;
import barnabas.metadata.CreatedTopic;
import barnabas.metadata.NewTopic;
import barnabas.metadata.Reassignment;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Changes topics. {@code POST /api/topics} with {@code {"name":"orders","partitions":3}} creates one, and
 * {@code DELETE /api/topics/TOPIC} deletes it. {@code POST /api/topics/TOPIC/partitions/N/replicas} with
 * {@code {"replicas":[1,2,3]}} moves a partition.
 */
record TopicChanges(MetadataCache metadata, Supplier<@Nullable ControllerApi> controllerApi) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final String NAME = "name";
    private static final String PARTITIONS = "partitions";
    private static final String REPLICATION_FACTOR = "replicationFactor";
    private static final String CONFIGS = "configs";

    Route create(HttpRequest request) {
        return new JsonPost(NAME, PARTITIONS, REPLICATION_FACTOR, CONFIGS)
                .route(request, body -> create(request, body));
    }

    Route move(HttpRequest request, String topic, int partition) {
        return new JsonPost("replicas").route(request, body -> move(topic, partition, body));
    }

    private CompletionStage<HttpResponse> create(HttpRequest request, JsonNode body) {
        List<String> unknown = new ArrayList<>();
        body.fieldNames().forEachRemaining(field -> {
            if (!List.of(NAME, PARTITIONS, REPLICATION_FACTOR, CONFIGS).contains(field)) {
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
        NewTopic topic =
                new NewTopic(name, partitions.asInt(-1), factor.asInt(-1), Map.of(), configs(body.path(CONFIGS)));
        return askController(controller ->
                controller.createTopics(List.of(topic), false, TIMEOUT).thenApply(created -> created(created.get(0))));
    }

    private static Map<String, String> configs(JsonNode given) {
        Map<String, String> configs = new TreeMap<>();
        for (Map.Entry<String, JsonNode> config : given.properties()) {
            if (config.getValue().isContainerNode()) {
                throw Refusal.badRequest("The value of " + config.getKey()
                        + " must be a text or a number. Write a list as one text with commas.");
            }
            configs.put(config.getKey(), config.getValue().asText());
        }
        return configs;
    }

    private static boolean isCount(JsonNode count) {
        return count.isMissingNode() || (count.isInt() && count.asInt() > 0);
    }

    private static HttpResponse created(CreatedTopic topic) {
        return topic.outcome().succeeded()
                ? Json.response(
                        StatusCodes.CREATED,
                        new TopicViews.TopicSummary(
                                topic.name(),
                                topic.topicId().toString(),
                                topic.partitions(),
                                topic.replicationFactor()))
                : refusal(topic.outcome());
    }

    CompletionStage<HttpResponse> delete(String name) {
        TopicImage topic = metadata.image().topic(name);
        if (topic == null) {
            return Json.refuse(StatusCodes.NOT_FOUND, "There is no topic '" + name + "'.");
        }
        return askController(controller -> controller
                .deleteTopics(List.of(topic.id()), TIMEOUT)
                .thenApply(outcomes -> done(outcomes.get(0), new TopicViews.Deleted(name))));
    }

    private CompletionStage<HttpResponse> move(String name, int partition, JsonNode body) {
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
        return askController(controller -> controller
                .alterReassignments(List.of(new Reassignment(name, partition, replicas)), true, TIMEOUT)
                .thenApply(outcomes -> done(outcomes.get(0), new TopicViews.Moving(BrokerId.numbers(replicas)))));
    }

    private CompletionStage<HttpResponse> askController(Function<ControllerApi, CompletionStage<HttpResponse>> what) {
        ControllerApi controller = controllerApi.get();
        return controller == null
                ? Json.refuse(StatusCodes.SERVICE_UNAVAILABLE, "This broker is still starting. Try again.")
                : what.apply(controller);
    }

    private static HttpResponse done(Outcome outcome, Object view) {
        return outcome.succeeded() ? Json.ok(view) : refusal(outcome);
    }

    private static HttpResponse refusal(Outcome outcome) {
        String message = outcome.message() == null ? outcome.error().message() : outcome.message();
        StatusCode status =
                switch (outcome.error()) {
                    case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID -> StatusCodes.NOT_FOUND;
                    case TOPIC_ALREADY_EXISTS, REASSIGNMENT_IN_PROGRESS -> StatusCodes.CONFLICT;
                    case REQUEST_TIMED_OUT, NOT_CONTROLLER, UNKNOWN_SERVER_ERROR, KAFKA_STORAGE_ERROR -> StatusCodes
                            .SERVICE_UNAVAILABLE;
                    default -> StatusCodes.BAD_REQUEST;
                };
        return Json.failure(status, message);
    }
}
