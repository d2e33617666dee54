package barnabas.broker.schema;

import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.DeletedTopics;
import barnabas.broker.Leaders;
import barnabas.controller.ControllerApi;
import barnabas.metadata.FeatureLevelChange;
import barnabas.metadata.MetadataImage;
import barnabas.model.FeatureLevel;
import barnabas.model.InternalTopicNames;
import barnabas.model.Outcome;
import barnabas.schema.Registry;
import barnabas.schema.SchemaError;
import barnabas.schema.SchemaIds;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaResponse;
import barnabas.schema.SchemaResponse.Interrupted;
import barnabas.schema.SchemaResponse.NotServing;
import barnabas.schema.SchemaResponse.Refused;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/** Finds the coordinator of the registry, asks it, and asks its successor if it is replaced (rule R6). Thread-safe. */
public final class ClusterRegistry implements RegistryApi {
    /** A request may wait behind other changes. Akka's HTTP server gives up after 20 s. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(12);

    /** The pause between two attempts, and between two looks at the coordinator that has not answered yet. */
    private static final Duration LOOK_EVERY = Duration.ofMillis(25);

    private final ClusterView cluster;
    private final Supplier<@Nullable ControllerApi> controller;
    private final ExecutionContext executor;
    private final Executor answers;
    private final BrokerService<SchemasResponder.Ask> service;

    /**
     * @param controller gives null until this broker has registered
     * @param answers continues with each answer. Akka's futures would take as many threads as there are requests
     */
    public ClusterRegistry(
            ClusterView cluster,
            Supplier<@Nullable ControllerApi> controller,
            ExecutionContext executor,
            Executor answers) {
        this.cluster = cluster;
        this.controller = controller;
        this.executor = executor;
        this.answers = answers;
        this.service = new BrokerService<>(cluster, SchemasResponder.NAME, FeatureLevel.SCHEMAS, ANSWER_MAX);
    }

    @Override
    public CompletionStage<SchemaResponse> ask(SchemaRequest request, Duration patience, Runnable onUnknownOutcome) {
        Exchange exchange = new Exchange(request, System.nanoTime() + patience.toNanos(), onUnknownOutcome);
        exchange.attempt();
        return exchange.result;
    }

    /** The attempts at one request, of which one runs at a time. */
    private final class Exchange {
        private final SchemaRequest request;
        private final long deadlineNanos;
        private final Runnable onUnknownOutcome;
        private final CompletableFuture<SchemaResponse> result = new CompletableFuture<>();

        Exchange(SchemaRequest request, long deadlineNanos, Runnable onUnknownOutcome) {
            this.request = request;
            this.deadlineNanos = deadlineNanos;
            this.onUnknownOutcome = onUnknownOutcome;
        }

        void attempt() {
            askOnce(request)
                    .whenCompleteAsync(
                            (response, failure) -> onResponse(response == null ? new Interrupted() : response),
                            answers);
        }

        private void onResponse(SchemaResponse response) {
            boolean mayHaveChanged = response instanceof Interrupted && !request.onlyReads();
            if (mayHaveChanged) {
                onUnknownOutcome.run();
            }
            if (response instanceof Refused refused) {
                result.completeExceptionally(refused.error().because(refused.message()));
            } else if (!(response instanceof NotServing || response instanceof Interrupted)) {
                result.complete(response);
            } else if (mayHaveChanged && !request.repeatable()) {
                fail("The registry's coordinator has not confirmed the deletion. It may have been made.");
            } else if (System.nanoTime() - deadlineNanos >= 0) {
                fail("The registry's coordinator does not answer. It is busy, or lacks a majority of the replicas of "
                        + InternalTopicNames.SCHEMAS + ". Try again.");
            } else {
                later(this::attempt, () -> fail("The broker is stopping."));
            }
        }

        private void fail(String sentence) {
            result.completeExceptionally(SchemaError.UNAVAILABLE.because(sentence));
        }
    }

    private CompletionStage<SchemaResponse> askOnce(SchemaRequest request) {
        MetadataImage image = cluster.image();
        Outcome level = FeatureLevelChange.require(image, FeatureLevel.SCHEMAS, "The schema registry");
        if (!level.succeeded()) {
            return CompletableFuture.completedFuture(
                    new Refused(SchemaError.UNAVAILABLE, String.valueOf(level.message())));
        }
        if (image.topic(InternalTopicNames.SCHEMAS) == null) {
            return withoutTopic(request);
        }
        Leaders.Leader coordinator = cluster.leader(InternalTopicNames.SCHEMAS, 0);
        if (coordinator == null || !service.isAvailableOn(coordinator.broker())) {
            return CompletableFuture.completedFuture(new NotServing());
        }
        CompletableFuture<SchemaResponse> response = service.<SchemasResponder.Answer>ask(
                        coordinator.broker(), replyTo -> new SchemasResponder.Ask(request, replyTo))
                .thenApply(SchemasResponder.Answer::response);
        watch(coordinator, response);
        return response;
    }

    /** A broker that has died never answers. One that has only handed over does, so it gets one more look to do that. */
    private void watch(Leaders.Leader asked, CompletableFuture<SchemaResponse> response) {
        Runnable giveUp = () -> response.complete(new Interrupted());
        later(
                () -> {
                    if (response.isDone()) {
                        return;
                    }
                    Leaders.Leader now = cluster.leader(InternalTopicNames.SCHEMAS, 0);
                    if (now != null && now.epoch() == asked.epoch()) {
                        watch(asked, response);
                    } else {
                        later(giveUp, giveUp);
                    }
                },
                giveUp);
    }

    /**
     * Rule R1: what an empty registry can answer needs no topic. This broker's metadata may be behind, so the controller has
     * to confirm that there is none.
     */
    private CompletionStage<SchemaResponse> withoutTopic(SchemaRequest request) {
        ControllerApi api = controller.get();
        if (api == null) {
            return CompletableFuture.completedFuture(new NotServing());
        }
        List<Registry.Answer> ofEmptyRegistry =
                new Registry(Long.MAX_VALUE, SchemaIds.COUNTED).on(0, request).answers();
        if (ofEmptyRegistry.isEmpty()) {
            return api.createSchemaTopic(PATIENCE).thenApply(ClusterRegistry::afterCreation);
        }
        return new DeletedTopics(api)
                .isUnknownToController(InternalTopicNames.SCHEMAS)
                .thenApply(isUnknown -> isUnknown ? ofEmptyRegistry.get(0).response() : new NotServing());
    }

    private static SchemaResponse afterCreation(Outcome created) {
        return created.succeeded() || created.error().exception() instanceof RetriableException
                ? new NotServing()
                : new Refused(
                        SchemaError.UNAVAILABLE,
                        "The topic " + InternalTopicNames.SCHEMAS + " cannot be created: " + created.message());
    }

    private void later(Runnable step, Runnable whenStopping) {
        try {
            cluster.scheduler().scheduleOnce(LOOK_EVERY, step, executor);
        } catch (IllegalStateException schedulerHasEnded) {
            whenStopping.run();
        }
    }
}
