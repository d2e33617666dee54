package barnabas.management.topics;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.broker.MetadataCache;
import barnabas.broker.balance.Transfers;
import barnabas.broker.balance.Transfers.LeaderTransfer;
import barnabas.events.Events;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Visitor;
import barnabas.metadata.PartitionImage;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/**
 * {@code POST /api/topics/TOPIC/partitions/N/leader} with {@code {"broker":2}} makes another broker the partition's
 * leader.
 */
record LeaderRoute(MetadataCache metadata, Transfers transfers, Events auditLog) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    Route transfer(HttpRequest request, String topic, int partition) {
        return new JsonPost("broker").route(request, body -> transfer(request, topic, partition, body));
    }

    private CompletionStage<HttpResponse> transfer(HttpRequest request, String name, int partition, JsonNode body) {
        int to = broker(body.path("broker"));
        if (to < 0) {
            return Json.refuse(
                    StatusCodes.BAD_REQUEST, "The body must name the new leader, for example {\"broker\":2}.");
        }
        TopicImage topic = metadata.image().topic(name);
        PartitionImage assignment = topic == null ? null : topic.partition(partition);
        if (topic == null || assignment == null) {
            return Json.refuse(StatusCodes.NOT_FOUND, "There is no partition '" + name + "-" + partition + "'.");
        }
        if (!assignment.replicas().contains(new BrokerId(to))) {
            return Json.refuse(
                    StatusCodes.CONFLICT,
                    "Broker " + to + " has no replica of this partition. Its replicas are on brokers "
                            + assignment.replicas() + ".");
        }
        PartitionId id = new PartitionId(name, partition, topic.id());
        return transfers
                .transfer(List.of(new LeaderTransfer(id, new BrokerId(to))), TIMEOUT)
                .thenApply(outcomes -> {
                    if (outcomes.get(0) == Errors.NONE) {
                        Visitor.changes(request, auditLog).leaderMoved(name, partition, to);
                    }
                    return response(outcomes.get(0), to);
                });
    }

    private static HttpResponse response(Errors outcome, int to) {
        return switch (outcome) {
            case NONE -> Json.ok(new TopicViews.Moved(to));
            case PREFERRED_LEADER_NOT_AVAILABLE ->
                Json.failure(StatusCodes.CONFLICT, "Broker " + to + " is not in sync, or did not catch up in time.");
            case REASSIGNMENT_IN_PROGRESS ->
                Json.failure(StatusCodes.CONFLICT, "The leadership is already being transferred. Try again.");
            case LEADER_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER, ELECTION_NOT_NEEDED ->
                Json.failure(StatusCodes.CONFLICT, "The partition has no leader at the moment. Try again.");
            default -> Json.failure(StatusCodes.SERVICE_UNAVAILABLE, "The outcome is unknown: " + outcome.message());
        };
    }

    /** The broker's number, -1 if the body contains none. */
    private static int broker(JsonNode broker) {
        return broker.isInt() && broker.asInt() >= 0 ? broker.asInt() : -1;
    }
}
