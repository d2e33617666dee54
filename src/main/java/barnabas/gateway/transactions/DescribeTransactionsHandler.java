package barnabas.gateway.transactions;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.transaction.TransactionRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/** Answers DescribeTransactions (KIP-664). It leaves out topics that the client may not know of. */
final class DescribeTransactionsHandler
        implements ApiHandler<DescribeTransactionsRequestData, DescribeTransactionsResponseData> {
    private final TransactionContext context;

    DescribeTransactionsHandler(TransactionContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DESCRIBE_TRANSACTIONS;
    }

    @Override
    public void handle(
            ApiRequest<DescribeTransactionsRequestData> request, Reply<DescribeTransactionsResponseData> reply) {
        CompletionStage<DescribeTransactionsResponseData> all =
                CompletableFuture.completedFuture(new DescribeTransactionsResponseData());
        for (String id : request.body().transactionalIds()) {
            TransactionRequest.Describe describe = new TransactionRequest.Describe(id);
            all = all.thenCombine(
                    context.coordinators().ask(describe, TransactionContext.origin(request)), (response, state) -> {
                        response.transactionStates().add((TransactionState) state);
                        return response;
                    });
        }
        Answers.send(all, response -> removeHiddenTopics(response, request), reply);
    }

    private static DescribeTransactionsResponseData removeHiddenTopics(
            DescribeTransactionsResponseData response, ApiRequest<?> request) {
        response.transactionStates()
                .forEach(state -> state.topics()
                        .removeIf(topic -> !request.permissions()
                                .mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.topic())));
        return response;
    }
}
