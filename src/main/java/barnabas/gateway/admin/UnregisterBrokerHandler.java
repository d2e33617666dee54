package barnabas.gateway.admin;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Reply;
import barnabas.gateway.RequestTimeouts;
import barnabas.metadata.BrokerRemoval;
import barnabas.model.BrokerId;
import barnabas.model.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Handles UnregisterBroker (KIP-631): the cluster forgets a broker that is offline and has nothing left (rule W10). */
final class UnregisterBrokerHandler implements ApiHandler<UnregisterBrokerRequestData, UnregisterBrokerResponseData> {
    private final AdminContext context;

    UnregisterBrokerHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.UNREGISTER_BROKER;
    }

    @Override
    public void handle(ApiRequest<UnregisterBrokerRequestData> request, Reply<UnregisterBrokerResponseData> reply) {
        Answers.send(
                remove(request),
                outcome -> new UnregisterBrokerResponseData()
                        .setErrorCode(outcome.error().code())
                        .setErrorMessage(outcome.message()),
                reply);
    }

    private CompletionStage<Outcome> remove(ApiRequest<UnregisterBrokerRequestData> request) {
        int broker = request.body().brokerId();
        // A controller of an older version would not answer.
        Outcome valid = broker < 0
                ? Outcome.refused(Errors.BROKER_ID_NOT_REGISTERED, "A broker's id cannot be negative.")
                : BrokerRemoval.validateLevel(context.metadata().image());
        return valid.succeeded()
                ? context.controllerFor(request).removeBroker(new BrokerId(broker), RequestTimeouts.ofMetadata(0))
                : CompletableFuture.completedFuture(valid);
    }
}
