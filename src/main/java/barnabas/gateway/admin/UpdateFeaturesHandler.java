package barnabas.gateway.admin;

import barnabas.gateway.Answers;
import barnabas.gateway.ApiHandler;
import barnabas.gateway.ApiRequest;
import barnabas.gateway.Features;
import barnabas.gateway.Reply;
import barnabas.gateway.RequestTimeouts;
import barnabas.metadata.Decision;
import barnabas.metadata.FeatureLevelChange;
import barnabas.model.FeatureLevel;
import barnabas.model.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Handles UpdateFeatures (KIP-584): raises the cluster's feature level. If one update in a request is refused, none is
 * made.
 *
 * <p>This broker checks the updates before it asks the controller, because a controller of an older version would not
 * understand the request.
 */
final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequestData, UpdateFeaturesResponseData> {
    /** Since this version, a response does not list the features. A refusal never does. */
    private static final short ONE_RESULT_SINCE = 2;

    private final AdminContext context;

    UpdateFeaturesHandler(AdminContext context) {
        this.context = context;
    }

    @Override
    public ApiKeys api() {
        return ApiKeys.UPDATE_FEATURES;
    }

    @Override
    public void handle(ApiRequest<UpdateFeaturesRequestData> request, Reply<UpdateFeaturesResponseData> reply) {
        UpdateFeaturesRequestData body = request.body();
        Map<String, Outcome> outcomes = new LinkedHashMap<>();
        int level = 0;
        for (FeatureUpdateKey update : body.featureUpdates()) {
            Decision<Outcome> decision = decide(update);
            outcomes.put(update.feature(), decision.answer());
            if (!decision.records().isEmpty()) {
                level = update.maxVersionLevel();
            }
        }
        boolean refused = outcomes.values().stream().anyMatch(outcome -> !outcome.succeeded());
        CompletionStage<Outcome> raised = level == 0 || refused || body.validateOnly()
                ? CompletableFuture.completedFuture(Outcome.DONE)
                : context.controllerFor(request).raiseFeatureLevel(level, RequestTimeouts.ofMetadata(body.timeoutMs()));
        Answers.send(
                raised,
                outcome -> {
                    outcomes.computeIfPresent(
                            FeatureLevel.NAME, (name, before) -> before.succeeded() ? outcome : before);
                    return response(outcomes, request.version());
                },
                reply);
    }

    private Decision<Outcome> decide(FeatureUpdateKey update) {
        if (update.feature().equals(FeatureLevel.NAME)) {
            return FeatureLevelChange.raise(
                    context.metadata().image(),
                    List.copyOf(context.metadataVoters().get()),
                    update.maxVersionLevel(),
                    context.features());
        }
        // Scripts for Kafka switch share groups on like this. They are on already, so nothing changes (rule Q1).
        int shareVersion =
                Features.of(context.metadata().image().featureLevel()).shareVersion();
        if (update.feature().equals(Features.SHARE_VERSION)
                && update.maxVersionLevel() > 0
                && update.maxVersionLevel() <= shareVersion) {
            return Decision.withoutRecords(Outcome.DONE);
        }
        return Decision.withoutRecords(Outcome.refused(
                Errors.INVALID_UPDATE_VERSION,
                "The feature '" + update.feature() + "' cannot be changed. The only feature that can be changed is '"
                        + FeatureLevel.NAME + "'."));
    }

    private static UpdateFeaturesResponseData response(Map<String, Outcome> outcomes, short version) {
        UpdateFeaturesResponseData response = new UpdateFeaturesResponseData();
        for (Outcome outcome : outcomes.values()) {
            if (!outcome.succeeded()) {
                return response.setErrorCode(outcome.error().code()).setErrorMessage(outcome.message());
            }
        }
        if (version < ONE_RESULT_SINCE) {
            outcomes.keySet()
                    .forEach(feature -> response.results()
                            .add(new UpdatableFeatureResult()
                                    .setFeature(feature)
                                    .setErrorMessage(null)));
        }
        response.setErrorMessage(null);
        return response;
    }
}
