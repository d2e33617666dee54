package barnabas.coordinator.schema;

import barnabas.coordinator.CoordinatorRequests;
import barnabas.coordinator.Origin;
import barnabas.coordinator.RunningCoordinators;
import barnabas.metadata.MetadataImage;
import barnabas.model.InternalTopicNames;
import barnabas.schema.SchemaRequest;
import barnabas.schema.SchemaResponse;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;

/** Sends requests to the registry's coordinator, if that is on this broker. Thread-safe. */
public final class SchemaCoordinator {
    /** The broker that has got a request checks its permissions, so the coordinator need not know the client. */
    private static final Origin BROKER = new Origin((short) 0, "", "");

    private final CoordinatorRequests<ActiveSchemas> requests;
    private final Supplier<MetadataImage> image;

    public SchemaCoordinator(RunningCoordinators running, Supplier<MetadataImage> image) {
        this.requests = new CoordinatorRequests<>(running, InternalTopicNames.SCHEMAS);
        this.image = image;
    }

    /** Never fails. */
    public CompletionStage<SchemaResponse> ask(SchemaRequest request) {
        return requests.<SchemaResponse>ask(
                CoordinatorRequests.partitionOf(image.get(), InternalTopicNames.SCHEMAS, ""),
                (schemas, reply) -> {
                    // The runtime would refuse the request in the same way as one that it has begun.
                    if (schemas.runtime().refusal() == Errors.NONE) {
                        schemas.runtime().ask(request, BROKER, reply);
                    } else {
                        reply.complete(new SchemaResponse.NotServing());
                    }
                },
                error -> new SchemaResponse.NotServing());
    }
}
