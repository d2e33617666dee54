package barnabas.gateway.groups;

import barnabas.broker.Leaders.Leader;
import barnabas.broker.PartitionStatuses;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Features;
import barnabas.gateway.Referral;
import barnabas.gateway.Reply;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.model.Outcome;
import barnabas.model.PartitionId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/**
 * Answers FindCoordinator. A group's coordinator is the leader of its partition of {@code __consumer_offsets}, that of a
 * transactional id the leader of its partition of {@code __transaction_state}. Since version 4, a request can name
 * several. There are no share coordinators, because a group's coordinator stores its share partitions. The error is
 * UNSUPPORTED_VERSION, because clients report it with its message.
 */
final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequestData, FindCoordinatorResponseData> {
    private static final short BATCHED_SINCE = 4;
    private static final int NO_NODE = -1;

    private final GroupContext context;

    FindCoordinatorHandler(GroupContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.FIND_COORDINATOR;
    }

    @Override
    public void handle(ApiRequest<FindCoordinatorRequestData> request, Reply<FindCoordinatorResponseData> reply) {
        FindCoordinatorRequestData body = request.body();
        FindCoordinatorResponseData response = new FindCoordinatorResponseData();
        List<String> keys = request.version() < BATCHED_SINCE ? List.of(body.key()) : body.coordinatorKeys();
        List<Coordinator> found = keys.stream()
                .map(key -> find(body.keyType(), key, request.listener()))
                .toList();
        if (request.version() < BATCHED_SINCE) {
            Coordinator only = found.get(0);
            response.setErrorCode(only.errorCode())
                    .setErrorMessage(
                            only.errorCode() == Errors.NONE.code() ? Errors.NONE.message() : only.errorMessage())
                    .setNodeId(only.nodeId())
                    .setHost(only.host())
                    .setPort(only.port());
        } else {
            response.coordinators().addAll(found);
        }
        boolean lacksOne = found.stream().anyMatch(one -> one.errorCode() == Errors.COORDINATOR_NOT_AVAILABLE.code());
        if (lacksOne
                && new PartitionStatuses(context.leaders(), context.metadata().image()).mayBeCutOff()) {
            reply.refer(Referral.NO_MAJORITY);
        }
        reply.send(response);
    }

    private Coordinator find(byte keyType, String key, String listener) {
        MetadataImage image = context.metadata().image();
        Outcome refusal = refusal(keyType, key, image);
        if (!refusal.succeeded()) {
            return refused(key, refusal);
        }
        PartitionId partition = keyType == CoordinatorType.GROUP.id()
                ? GroupCoordinators.partitionOf(image, key)
                : TransactionCoordinators.partitionOf(image, key);
        if (partition == null && keyType == CoordinatorType.TRANSACTION.id()) {
            context.createsStateTopic().accept(image);
        }
        Leader leader = partition == null ? null : context.leaders().leader(partition);
        BrokerImage broker = leader == null ? null : image.brokers().get(leader.broker());
        if (broker == null) {
            return refused(
                    key, Outcome.refused(Errors.COORDINATOR_NOT_AVAILABLE, Errors.COORDINATOR_NOT_AVAILABLE.message()));
        }
        BrokerImage.Place address = broker.address(listener);
        return new Coordinator()
                .setKey(key)
                .setNodeId(broker.id().value())
                .setHost(address.host())
                .setPort(address.port());
    }

    private static Coordinator refused(String key, Outcome refusal) {
        return new Coordinator()
                .setKey(key)
                .setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.message())
                .setNodeId(NO_NODE)
                .setPort(NO_NODE);
    }

    private static Outcome refusal(byte keyType, String key, MetadataImage image) {
        if (keyType == CoordinatorType.GROUP.id()) {
            return key.getBytes(StandardCharsets.UTF_8).length > Short.MAX_VALUE
                    ? Outcome.refused(Errors.INVALID_GROUP_ID, "The group id is too long.")
                    : Outcome.DONE;
        }
        if (keyType == CoordinatorType.TRANSACTION.id()) {
            return image.featureLevel() < Features.TRANSACTIONS_SINCE
                    ? Outcome.refused(
                            Errors.UNSUPPORTED_VERSION,
                            "Transactions need feature level " + Features.TRANSACTIONS_SINCE
                                    + ". When all brokers have the new version, run 'barnabas cluster finalize'.")
                    : Outcome.DONE;
        }
        if (keyType == CoordinatorType.SHARE.id()) {
            return Outcome.refused(
                    Errors.UNSUPPORTED_VERSION,
                    "Barnabas has no share coordinators. The coordinator of a share group stores its state.");
        }
        return Outcome.refused(Errors.INVALID_REQUEST, "Unknown coordinator type: " + keyType);
    }
}
