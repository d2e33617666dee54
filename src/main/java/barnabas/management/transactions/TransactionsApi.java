package barnabas.management.transactions;

import static barnabas.management.http.Endpoint.PARTITION_PATH;
import static barnabas.management.http.Endpoint.api;
import static barnabas.management.http.Endpoint.get;
import static barnabas.management.http.Endpoint.post;
import static barnabas.management.http.Guarded.checksEachResource;
import static barnabas.management.http.Guarded.requires;
import static barnabas.management.http.Json.respondLater;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;

import akka.actor.typed.Behavior;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.PathMatcher1;
import akka.http.javadsl.server.Route;
import barnabas.broker.ClusterView;
import barnabas.broker.ReplicaDirectory;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.management.http.Endpoint;
import barnabas.management.http.Json;
import barnabas.management.http.JsonPost;
import barnabas.management.http.Parameters;
import barnabas.management.http.PathNames;
import barnabas.management.http.RequestLimits;
import barnabas.management.http.Subject;
import barnabas.management.http.VisibleList;
import barnabas.management.http.Visitor;
import java.util.List;
import java.util.Map;

/**
 * {@code /api/transactions} lists and describes the transactions of the cluster.
 * {@code POST /api/transactions/ID/abort} aborts one and fences its producer.
 */
public final class TransactionsApi implements Subject {

    private final ClusterTransactions transactions;
    private final Behavior<TransactionsResponder.Command> responder;

    public TransactionsApi(ClusterView cluster, TransactionCoordinators coordinators, ReplicaDirectory replicas) {
        this.transactions = new ClusterTransactions(cluster);
        this.responder = TransactionsResponder.create(cluster.self(), coordinators, cluster.metadata(), replicas);
    }

    @Override
    public Map<String, Behavior<?>> responders() {
        return Map.of(TransactionsResponder.NAME, responder);
    }

    @Override
    public List<Endpoint> endpoints() {
        PathMatcher1<String> one = api("transactions").slash(PathNames.name());
        return List.of(
                get(api("transactions"), checksEachResource(this::list)),
                get(one, id -> requires(DESCRIBE, TRANSACTIONAL_ID, id, request -> describe(request, id))),
                post(one.slash("abort"), id -> requires(WRITE, TRANSACTIONAL_ID, id, request -> abort(request, id))),
                get(
                        PARTITION_PATH.slash("transactions"),
                        (topic, partition) ->
                                requires(READ, TOPIC, topic, request -> openIn(request, topic, partition))));
    }

    private Route list(HttpRequest request) {
        Map<String, String> parameters = Parameters.of(request);
        int limit = RequestLimits.pageSize(parameters);
        TransactionFilter filter = TransactionFilter.parse(parameters);
        if (filter.topic() != null) {
            Visitor.require(request, DESCRIBE, TOPIC, filter.topic());
        }
        Visitor visitor = Visitor.of(request);
        VisibleList<TransactionViews.TransactionSummary> list = new VisibleList<>(
                (most, after) -> transactions.transactions(filter, most, after),
                TransactionViews.TransactionSummary::id,
                id -> mayDescribe(visitor, id));
        return respondLater(list.page(limit, parameters.getOrDefault("after", ""))
                .thenApply(page -> new TransactionViews.Transactions(page.items(), page.incomplete(), page.next())));
    }

    private Route describe(HttpRequest request, String id) {
        return respondLater(transactions.transaction(id).thenApply(found -> visibleTo(Visitor.of(request), found)));
    }

    private Route abort(HttpRequest request, String id) {
        return new JsonPost()
                .route(
                        request,
                        body -> body.isEmpty()
                                ? transactions.abort(id).thenApply(Json::ok)
                                : Json.refuse(StatusCodes.BAD_REQUEST, "The body must be {}."));
    }

    private Route openIn(HttpRequest request, String topic, int partition) {
        return respondLater(
                transactions.openIn(topic, partition).thenApply(found -> visibleTo(Visitor.of(request), found)));
    }

    private static TransactionViews.Transaction visibleTo(Visitor visitor, TransactionViews.Transaction transaction) {
        return transaction.with(transaction.partitions().stream()
                .filter(visitor::mayDescribePartition)
                .toList());
    }

    private static TransactionViews.PartitionTransactions visibleTo(
            Visitor visitor, TransactionViews.PartitionTransactions open) {
        return new TransactionViews.PartitionTransactions(
                open.lastStableOffset(),
                open.highWatermark(),
                open.transactions().stream()
                        .map(transaction -> transaction.id() == null || mayDescribe(visitor, transaction.id())
                                ? transaction
                                : transaction.anonymous())
                        .toList());
    }

    private static boolean mayDescribe(Visitor visitor, String id) {
        return visitor.mayDescribe(TRANSACTIONAL_ID, id);
    }
}
