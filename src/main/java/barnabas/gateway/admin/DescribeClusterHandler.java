package barnabas.gateway.admin;

import barnabas.broker.Leaders;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.AuthorizedOperations;
import barnabas.gateway.Reply;
import barnabas.metadata.BrokerImage;
import barnabas.metadata.MetadataImage;
import barnabas.model.PartitionId;
import java.util.Objects;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Answers DescribeCluster with the cluster's id, its brokers and the controller, which is the leader of the metadata
 * log. Offline brokers are included if the client asks for them.
 */
final class DescribeClusterHandler implements ApiHandler<DescribeClusterRequestData, DescribeClusterResponseData> {
    /** KIP-919: the type of endpoint that the client expects. */
    private static final byte BROKERS = 1;

    private static final byte CONTROLLERS = 2;
    private static final int NO_CONTROLLER = -1;

    private final AdminContext context;

    DescribeClusterHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.DESCRIBE_CLUSTER;
    }

    @Override
    public void handle(ApiRequest<DescribeClusterRequestData> request, Reply<DescribeClusterResponseData> reply) {
        byte endpoint = request.body().endpointType();
        if (endpoint == BROKERS) {
            reply.send(describe(context.metadata().image(), request.body(), request.listener()));
        } else if (endpoint == CONTROLLERS) {
            reply.send(refused(
                    Errors.MISMATCHED_ENDPOINT_TYPE,
                    "This is the address of a broker. There are no separate controllers, so use bootstrap.servers."));
        } else {
            reply.send(
                    refused(Errors.UNSUPPORTED_ENDPOINT_TYPE, "There are no endpoints of the type " + endpoint + "."));
        }
    }

    private DescribeClusterResponseData describe(
            MetadataImage image, DescribeClusterRequestData request, String listener) {
        Leaders.Leader controller = context.leaders().leader(PartitionId.METADATA);
        DescribeClusterResponseData response = new DescribeClusterResponseData()
                .setClusterId(Objects.requireNonNullElse(image.clusterId(), ""))
                .setControllerId(
                        controller == null ? NO_CONTROLLER : controller.broker().value());
        for (BrokerImage broker : image.brokers().values()) {
            boolean offline = !context.leaders().isAlive(broker.id());
            if (offline && !request.includeFencedBrokers()) {
                continue;
            }
            BrokerImage.Place address = broker.address(listener);
            response.brokers()
                    .add(new DescribeClusterBroker()
                            .setBrokerId(broker.id().value())
                            .setHost(address.host())
                            .setPort(address.port())
                            .setRack(broker.rack())
                            .setIsFenced(offline));
        }
        return request.includeClusterAuthorizedOperations()
                ? response.setClusterAuthorizedOperations(AuthorizedOperations.CLUSTER)
                : response;
    }

    private static DescribeClusterResponseData refused(Errors error, String message) {
        return new DescribeClusterResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }
}
