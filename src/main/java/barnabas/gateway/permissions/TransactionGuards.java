package barnabas.gateway.permissions;

import static org.apache.kafka.common.protocol.ApiKeys.ADD_OFFSETS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.ADD_PARTITIONS_TO_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_TRANSACTIONS;
import static org.apache.kafka.common.protocol.ApiKeys.END_TXN;
import static org.apache.kafka.common.protocol.ApiKeys.INIT_PRODUCER_ID;
import static org.apache.kafka.common.protocol.ApiKeys.TXN_OFFSET_COMMIT;
import static org.apache.kafka.common.protocol.ApiKeys.WRITE_TXN_MARKERS;

import barnabas.access.Permissions;
import barnabas.gateway.Admission;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Guard;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The rules for producers, with and without a transactional id. AddPartitionsToTxn checks its topics in the handler,
 * because one refusal concerns all partitions. ListTransactions leaves out what the client may not know of.
 */
final class TransactionGuards {
    private static final PartsGuard<
                    TxnOffsetCommitRequestData,
                    TxnOffsetCommitResponseData,
                    TxnOffsetCommitRequestTopic,
                    TxnOffsetCommitResponseTopic>
            OFFSETS = new PartsGuard<>(
                    TXN_OFFSET_COMMIT,
                    TxnOffsetCommitRequestData::topics,
                    TxnOffsetCommitResponseData::topics,
                    (response, refused) -> response.setTopics(PermissionTable.concat(response.topics(), refused)),
                    (request, topic) -> PermissionTable.authorizeTopic(
                            request, TXN_OFFSET_COMMIT, AclOperation.READ, topic.name()));

    private TransactionGuards() {}

    static List<Guard<?, ?>> all() {
        return List.of(
                new Check<InitProducerIdRequestData, ApiMessage>(INIT_PRODUCER_ID, TransactionGuards::producerId),
                ofId(ADD_PARTITIONS_TO_TXN, AddPartitionsToTxnRequestData::v3AndBelowTransactionalId),
                ofId(END_TXN, EndTxnRequestData::transactionalId),
                new Check<AddOffsetsToTxnRequestData, ApiMessage>(ADD_OFFSETS_TO_TXN, TransactionGuards::addOffsets),
                new Check<>(TXN_OFFSET_COMMIT, TransactionGuards::commitOffsets),
                new Check<ApiMessage, ApiMessage>(WRITE_TXN_MARKERS, TransactionGuards::writeMarkers),
                new PartsGuard<>(
                        DESCRIBE_TRANSACTIONS,
                        DescribeTransactionsRequestData::transactionalIds,
                        DescribeTransactionsResponseData::transactionStates,
                        (response, refused) -> response.setTransactionStates(
                                PermissionTable.concat(response.transactionStates(), refused)),
                        (request, id) ->
                                authorizeTransactionalId(request, DESCRIBE_TRANSACTIONS, AclOperation.DESCRIBE, id)));
    }

    private static <Q extends ApiMessage> Guard<Q, ApiMessage> ofId(ApiKeys api, Function<Q, String> id) {
        return new Check<>(
                api,
                request -> PermissionTable.admitUnless(
                        authorizeTransactionalId(request, api, AclOperation.WRITE, id.apply(request.body()))));
    }

    private static Errors authorizeTransactionalId(
            ApiRequest<?> request, ApiKeys api, AclOperation operation, String id) {
        return request.permissions().allow(api.name, operation, ResourceType.TRANSACTIONAL_ID, id)
                ? Errors.NONE
                : Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    }

    private static Admission<ApiMessage> producerId(ApiRequest<InitProducerIdRequestData> request) {
        String transactionalId = request.body().transactionalId();
        if (transactionalId != null) {
            Errors error = authorizeTransactionalId(request, INIT_PRODUCER_ID, AclOperation.WRITE, transactionalId);
            return PermissionTable.admitUnless(
                    error == Errors.NONE && request.body().enable2Pc()
                            ? authorizeTransactionalId(
                                    request, INIT_PRODUCER_ID, AclOperation.TWO_PHASE_COMMIT, transactionalId)
                            : error);
        }
        return PermissionTable.admitUnless(
                request.permissions().mayWriteToAnyTopic()
                        ? Errors.NONE
                        : PermissionTable.authorizeCluster(request, INIT_PRODUCER_ID, AclOperation.IDEMPOTENT_WRITE));
    }

    private static Admission<ApiMessage> addOffsets(ApiRequest<AddOffsetsToTxnRequestData> request) {
        Errors error = authorizeTransactionalId(
                request, ADD_OFFSETS_TO_TXN, AclOperation.WRITE, request.body().transactionalId());
        return PermissionTable.admitUnless(
                error != Errors.NONE
                        ? error
                        : PermissionTable.authorizeGroup(
                                request,
                                ADD_OFFSETS_TO_TXN,
                                AclOperation.READ,
                                request.body().groupId()));
    }

    private static Admission<TxnOffsetCommitResponseData> commitOffsets(
            ApiRequest<TxnOffsetCommitRequestData> request) {
        TxnOffsetCommitRequestData body = request.body();
        Errors error = authorizeTransactionalId(request, TXN_OFFSET_COMMIT, AclOperation.WRITE, body.transactionalId());
        if (error == Errors.NONE) {
            error = PermissionTable.authorizeGroup(request, TXN_OFFSET_COMMIT, AclOperation.READ, body.groupId());
        }
        return error == Errors.NONE ? OFFSETS.admit(request) : new Admission.Refused<>(error);
    }

    private static Admission<ApiMessage> writeMarkers(ApiRequest<ApiMessage> request) {
        boolean mayAlter =
                request.permissions().rulesAllow(AclOperation.ALTER, ResourceType.CLUSTER, Permissions.CLUSTER);
        return PermissionTable.admitUnless(
                mayAlter
                        ? Errors.NONE
                        : PermissionTable.authorizeCluster(request, WRITE_TXN_MARKERS, AclOperation.CLUSTER_ACTION));
    }
}
