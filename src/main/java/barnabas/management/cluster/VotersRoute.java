package barnabas.management.cluster;

import static barnabas.management.http.Json.respond;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.Route;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.controller.ControllerApi;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Visitor;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /api/cluster/voters} lists all brokers, and whether each is to vote on the cluster's metadata. {@code
 * POST} with {@code {"add":4}} or {@code {"remove":2}} adds or removes a voter (rule M2 in
 * docs/internals/replication.md).
 */
record VotersRoute(
        ClusterView cluster, Supplier<@Nullable ControllerApi> controllerApi, Supplier<List<BrokerId>> intendedVoters) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    Route list() {
        return respond(new ClusterViews.Voters(voters()));
    }

    Route change(HttpRequest request) {
        return new JsonPost("add", "remove").route(request, body -> change(request, body));
    }

    private List<ClusterViews.Voter> voters() {
        Leader leader = cluster.leaders().leader(PartitionId.METADATA);
        Set<BrokerId> inSync = leader == null ? Set.of() : leader.inSync();
        List<BrokerId> intended = intendedVoters.get();
        Set<BrokerId> all = new TreeSet<>(cluster.registered());
        all.addAll(intended);
        return all.stream()
                .map(broker -> {
                    boolean leads = leader != null && leader.broker().equals(broker);
                    boolean votes = inSync.contains(broker);
                    return new ClusterViews.Voter(
                            broker.value(),
                            intended.contains(broker),
                            state(broker, leads, votes, intended.contains(broker)));
                })
                .toList();
    }

    /** The leader announces only voters as in sync. So a broker that is in sync votes, even if it is to be removed. */
    private String state(BrokerId broker, boolean leads, boolean inSync, boolean intended) {
        if (!cluster.leaders().isAlive(broker)) {
            return "away";
        }
        if (leads) {
            return "controller";
        }
        if (inSync) {
            return intended ? "in step" : "leaving";
        }
        return intended ? "behind" : "learns";
    }

    private CompletionStage<HttpResponse> change(HttpRequest request, JsonNode asked) {
        boolean add = asked.path("add").isInt();
        JsonNode named = asked.path(add ? "add" : "remove");
        // Jackson would read true as 1, and 1.5 too.
        int broker = named.isInt() || named.isTextual() ? named.asInt(-1) : -1;
        if (broker < 0 || asked.size() != 1) {
            return Json.refuse(
                    StatusCodes.BAD_REQUEST,
                    "The body must name one broker, for example {\"add\":4} or {\"remove\":2}.");
        }
        ControllerApi controller = controllerApi.get();
        if (controller == null) {
            return Json.refuse(StatusCodes.SERVICE_UNAVAILABLE, "This broker is still starting. Try again.");
        }
        return controller
                .onBehalfOf(Visitor.requester(request))
                .changeMetadataVoters(new BrokerId(broker), add, TIMEOUT)
                .thenApply(this::response);
    }

    private HttpResponse response(Outcome outcome) {
        return switch (outcome.error()) {
            case NONE -> Json.ok(new ClusterViews.Voters(voters()));
            case BROKER_ID_NOT_REGISTERED, DUPLICATE_VOTER, VOTER_NOT_FOUND, INVALID_REQUEST ->
                Json.failure(StatusCodes.CONFLICT, String.valueOf(outcome.message()));
            default -> Json.failure(StatusCodes.SERVICE_UNAVAILABLE, "The outcome is unknown: " + outcome.message());
        };
    }
}
