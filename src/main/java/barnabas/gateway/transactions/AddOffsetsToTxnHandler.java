package barnabas.gateway.transactions;

import barnabas.coordinator.group.GroupCoordinators;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.model.PartitionId;
import barnabas.transaction.TransactionRequest;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Handles AddOffsetsToTxn: adds the offsets of a consumer group to a transaction. */
final class AddOffsetsToTxnHandler implements ApiHandler<AddOffsetsToTxnRequestData, AddOffsetsToTxnResponseData> {
    private final TransactionContext context;

    AddOffsetsToTxnHandler(TransactionContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.ADD_OFFSETS_TO_TXN;
    }

    @Override
    public void handle(ApiRequest<AddOffsetsToTxnRequestData> request, Reply<AddOffsetsToTxnResponseData> reply) {
        PartitionId offsets = GroupCoordinators.partitionOf(
                context.metadata().image(), request.body().groupId());
        if (offsets == null) {
            reply.send(new AddOffsetsToTxnResponseData().setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code()));
            return;
        }
        context.ask(
                new TransactionRequest.AddOffsets(request.body(), offsets.topicPartition()),
                request,
                AddOffsetsToTxnResponseData.class::cast,
                reply);
    }
}
