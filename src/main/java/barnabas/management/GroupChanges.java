package barnabas.management;

import akka.actor.typed.Scheduler;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Changes consumer groups that have no members. {@code POST /api/groups/GROUP/offsets} with {@code {"to":"start"}} sets
 * a group's offsets, as {@code barnabas group seek} does. {@code DELETE /api/groups/GROUP} deletes a group.
 */
final class GroupChanges extends AllDirectives {
    private final GroupSeeks seeks;

    GroupChanges(ManagementServices services, Scheduler scheduler) {
        this.seeks = new GroupSeeks(services.metadata(), new GroupResponders(services, scheduler));
    }

    Route seek(String group) {
        return extractRequest(request -> new JsonPost(SeekOrder.FIELDS).route(body -> seek(request, group, body)));
    }

    Route delete(String group) {
        return delete(() -> completeWithFuture(answered(() -> seeks.delete(group))));
    }

    private CompletionStage<HttpResponse> seek(HttpRequest request, String group, JsonNode body) {
        SeekOrder order;
        try {
            order = SeekOrder.parse(body);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(
                    Json.failure(StatusCodes.BAD_REQUEST, String.valueOf(e.getMessage())));
        }
        return answered(() -> seeks.seek(request, group, order));
    }

    private static <V> CompletionStage<HttpResponse> answered(Supplier<CompletionStage<V>> change) {
        return CompletableFuture.completedFuture(change)
                .thenCompose(Supplier::get)
                .thenApply(Json::ok);
    }
}
