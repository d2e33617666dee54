package barnabas.gateway.transactions;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.group.TopicRegex;
import barnabas.transaction.TransactionRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Answers ListTransactions (KIP-664) with the transactions that are coordinated on this broker. Tools ask all brokers.
 */
final class ListTransactionsHandler implements ApiHandler<ListTransactionsRequestData, ListTransactionsResponseData> {
    private final TransactionContext context;

    ListTransactionsHandler(TransactionContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.LIST_TRANSACTIONS;
    }

    @Override
    public void handle(ApiRequest<ListTransactionsRequestData> request, Reply<ListTransactionsResponseData> reply) {
        String pattern = request.body().transactionalIdPattern();
        if (pattern != null
                && !pattern.isEmpty()
                && !TopicRegex.validate(pattern).isEmpty()) {
            reply.send(new ListTransactionsResponseData().setErrorCode(Errors.INVALID_REGULAR_EXPRESSION.code()));
            return;
        }
        TransactionRequest.List list = new TransactionRequest.List(
                request.body(),
                id -> request.permissions().mayKnowOf(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id));
        Answers.send(
                context.coordinators().askAll(list, TransactionContext.origin(request)),
                responses -> merge(responses, pattern),
                reply);
    }

    private static ListTransactionsResponseData merge(List<Object> responses, @Nullable String pattern) {
        ListTransactionsResponseData all = new ListTransactionsResponseData();
        List<TransactionState> found = new ArrayList<>();
        for (Object response : responses) {
            ListTransactionsResponseData one = (ListTransactionsResponseData) response;
            if (one.errorCode() != Errors.NONE.code()) {
                all.setErrorCode(one.errorCode());
            }
            all.setUnknownStateFilters(one.unknownStateFilters());
            found.addAll(one.transactionStates());
        }
        if (pattern != null && !pattern.isEmpty()) {
            Set<String> matching = TopicRegex.resolve(
                    pattern,
                    found.stream().map(TransactionState::transactionalId).collect(Collectors.toSet()));
            found.removeIf(state -> !matching.contains(state.transactionalId()));
        }
        return all.setTransactionStates(found);
    }
}
