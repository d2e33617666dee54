package barnabas.management;

import static akka.http.javadsl.server.PathMatchers.segment;

import akka.actor.typed.Scheduler;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/**
 * {@code /api/transactions} lists and describes the transactions of the cluster.
 * {@code POST /api/transactions/ID/abort} aborts one and fences its producer.
 */
final class TransactionsRoute extends AllDirectives {
    private final ClusterTransactions transactions;

    TransactionsRoute(ManagementServices services, Scheduler scheduler) {
        this.transactions = new ClusterTransactions(services, scheduler);
    }

    Route route() {
        return pathPrefix(
                "transactions",
                () -> concat(
                        pathEnd(() -> get(() -> extractRequest(
                                request -> parameterMap(given -> completeWithFuture(list(request, given)))))),
                        path(
                                segment(),
                                id -> get(() -> extractRequest(request -> completeWithFuture(answered(() -> transactions
                                        .transaction(id)
                                        .thenApply(found -> seen(Visitor.of(request), found))))))),
                        path(segment().slash("abort"), id -> new JsonPost()
                                .route(body -> body.isEmpty()
                                        ? answered(() -> transactions.abort(id))
                                        : CompletableFuture.completedFuture(
                                                Json.failure(StatusCodes.BAD_REQUEST, "The body must be {}."))))));
    }

    /** The open transactions of a partition. */
    Route ofPartition(String topic, int partition) {
        return get(() -> extractRequest(request -> completeWithFuture(answered(
                () -> transactions.of(topic, partition).thenApply(found -> seen(Visitor.of(request), found))))));
    }

    private CompletionStage<HttpResponse> list(HttpRequest request, Map<String, String> given) {
        int limit = (int) Numbers.of(given, "limit", 1, ApiRoutes.PAGE_MAX, ApiRoutes.PAGE_DEFAULT);
        TransactionFilter filter = TransactionFilter.parse(given);
        if (filter.topic() != null) {
            Visitor.require(request, AclOperation.DESCRIBE, ResourceType.TOPIC, filter.topic());
        }
        Visitor visitor = Visitor.of(request);
        VisibleList<Views.TransactionSummary> list = new VisibleList<>(
                (most, after) -> transactions
                        .transactions(filter, most, after)
                        .thenApply(page -> new VisibleList.Page<>(page.transactions(), page.incomplete(), page.next())),
                Views.TransactionSummary::id,
                id -> mayDescribe(visitor, id));
        return answered(() -> list.page(limit, given.getOrDefault("after", ""))
                .thenApply(page -> new Views.Transactions(page.items(), page.incomplete(), page.next())));
    }

    private static <V> CompletionStage<HttpResponse> answered(Supplier<CompletionStage<V>> question) {
        return CompletableFuture.completedFuture(question)
                .thenCompose(Supplier::get)
                .thenApply(Json::ok);
    }

    private static Views.Transaction seen(Visitor visitor, Views.Transaction transaction) {
        return transaction.with(transaction.partitions().stream()
                .filter(visitor::mayDescribePartition)
                .toList());
    }

    private static Views.PartitionTransactions seen(Visitor visitor, Views.PartitionTransactions open) {
        return new Views.PartitionTransactions(
                open.lastStableOffset(),
                open.highWatermark(),
                open.transactions().stream()
                        .map(transaction -> transaction.id() == null || mayDescribe(visitor, transaction.id())
                                ? transaction
                                : transaction.anonymous())
                        .toList());
    }

    private static boolean mayDescribe(Visitor visitor, String id) {
        return visitor.mayDescribe(ResourceType.TRANSACTIONAL_ID, id);
    }
}
