package barnabas.gateway.transactions;

import barnabas.broker.MetadataCache;
import barnabas.broker.transaction.LocalMarkers;
import barnabas.controller.ProducerIds;
import barnabas.coordinator.Origin;
import barnabas.coordinator.transaction.TransactionCoordinators;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.transaction.TransactionRequest;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The parts of this broker that the handlers of transactions use.
 *
 * @param markers ends transactions in the partitions that this broker leads
 */
public record TransactionContext(
        MetadataCache metadata, TransactionCoordinators coordinators, ProducerIds producerIds, LocalMarkers markers) {
    static Origin origin(ApiRequest<?> request) {
        return new Origin(
                request.version(),
                request.clientId(),
                "/" + request.peer().getHostAddress(),
                request.session().number());
    }

    /**
     * Asks the coordinator of the transactional id on this broker, and sends its response. {@link TransactionRequest}
     * documents the class of the response for each request.
     */
    <A extends ApiMessage> void ask(
            TransactionRequest request, ApiRequest<?> from, Function<Object, A> response, Reply<A> reply) {
        coordinators.ask(request, origin(from)).whenComplete((answer, failure) -> {
            if (failure != null) {
                reply.fail(failure);
            } else if (answer == null) {
                reply.disconnect(
                        "the request may be a late copy, so its producer has to send it over a new connection (rule X16)");
            } else {
                reply.send(response.apply(answer));
            }
        });
    }
}
