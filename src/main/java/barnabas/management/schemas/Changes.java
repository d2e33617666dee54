package barnabas.management.schemas;

import barnabas.broker.schema.RegistryApi;
import barnabas.events.ChangeEvents;
import barnabas.events.Events;
import barnabas.management.http.Visitor;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaResponse;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Asks the coordinator for changes, and reports each one as an event that names its user (rule R19). */
record Changes(RegistryApi registry, Events auditLog) {
    /**
     * @param subject {@link SubjectSettings#GLOBAL} for the global settings
     * @param details what the event says about the response; empty if nothing has changed
     */
    <R extends SchemaResponse> CompletionStage<R> make(
            Call call,
            String subject,
            SchemaRequest.Change change,
            Class<R> response,
            Function<R, Map<String, ?>> details) {
        ChangeEvents events = Visitor.changes(call.request(), auditLog);
        AtomicBoolean mayHaveChanged = new AtomicBoolean();
        return registry.ask(change, RegistryApi.PATIENCE, () -> mayHaveChanged.set(true))
                .thenApply(response::cast)
                .whenComplete((answer, failure) -> {
                    Map<String, ?> changed = answer == null ? Map.of() : details.apply(answer);
                    if (!changed.isEmpty()) {
                        events.schemasChanged(subject, changed);
                    } else if (mayHaveChanged.get()) {
                        events.withUnknownOutcome().schemasChanged(subject, Map.of());
                    }
                });
    }
}
