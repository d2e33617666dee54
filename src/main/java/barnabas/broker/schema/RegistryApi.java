package barnabas.broker.schema;

import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaResponse;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The schema registry, as any broker can ask it. Thread-safe. */
public interface RegistryApi {
    /** Rule R6: clients get 503 if an election takes longer than this. */
    Duration PATIENCE = Duration.ofSeconds(5);

    /**
     * Asks the coordinator. The stage fails with a {@link barnabas.schema.SchemaRefusal} for each error.
     *
     * @param patience how long the request is repeated while there is no coordinator
     * @param onUnknownOutcome runs if an attempt at a change got no answer, so that the change may have been made
     */
    CompletionStage<SchemaResponse> ask(SchemaRequest request, Duration patience, Runnable onUnknownOutcome);

    /** Asks a question that changes nothing. */
    default <R extends SchemaResponse> CompletionStage<R> read(SchemaRequest request, Class<R> response) {
        return ask(request, PATIENCE, () -> {}).thenApply(response::cast);
    }
}
