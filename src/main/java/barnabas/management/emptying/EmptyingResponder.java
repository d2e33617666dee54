package barnabas.management.emptying;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.broker.RecordDeletion;
import barnabas.events.ChangeEvents;
import barnabas.events.Events;
import barnabas.events.Requester;
import barnabas.management.emptying.EmptyingViews.DeletedOffsets;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** The actor on each broker that deletes records of the partitions that it leads, for the management ports. */
final class EmptyingResponder {
    /** The actor's name, directly under the guardian. */
    static final String NAME = "emptying";

    sealed interface Command extends BrokerService.Message {}

    /**
     * Asks for the deletion. The leader reports it, so that it has its event also if the response is lost.
     *
     * @param topicId keeps the request away from a new topic of the same name
     * @param request the method and the path of the HTTP request
     */
    record Delete(
            String topic,
            String topicId,
            List<DeletedOffsets> partitions,
            Requester requester,
            String request,
            ActorRef<Deleted> replyTo)
            implements Command {}

    /** In the order of the partitions. */
    record Deleted(List<Errors> errors) implements BrokerService.Message {}

    private EmptyingResponder() {}

    static Behavior<Command> create(RecordDeletion deletion, Events auditLog) {
        Behavior<Command> responder = Behaviors.receive(Command.class)
                .onMessage(Delete.class, delete -> {
                    delete(deletion, new ChangeEvents(auditLog, delete.requester(), delete.request()), delete)
                            .thenAccept(errors -> delete.replyTo().tell(new Deleted(errors)));
                    return Behaviors.same();
                })
                .build();
        return Behaviors.supervise(responder).onFailure(SupervisorStrategy.restart());
    }

    private static CompletionStage<List<Errors>> delete(RecordDeletion deletion, ChangeEvents changes, Delete delete) {
        CompletionStage<List<Errors>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (DeletedOffsets offsets : delete.partitions()) {
            PartitionId partition =
                    new PartitionId(delete.topic(), offsets.partition(), Uuid.fromString(delete.topicId()));
            all = all.thenCombine(deletion.delete(partition, offsets.before(), changes), (errors, deleted) -> {
                errors.add(deleted.error());
                return errors;
            });
        }
        return all;
    }
}
