package barnabas.gateway.groups;

import barnabas.broker.Leaders;
import barnabas.broker.MetadataCache;
import barnabas.broker.queue.ShareLeaders;
import barnabas.coordinator.Origin;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.events.Events;
import barnabas.gateway.ApiRequest;
import barnabas.group.GroupRequest;
import barnabas.metadata.MetadataImage;
import barnabas.model.PartitionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * The parts of this broker that the handlers of consumer-group APIs use.
 *
 * @param shareLeaders those of the whole cluster
 * @param createsStateTopic creates {@code __transaction_state}, which does not exist yet
 * @param heartbeatWaitClients names of client software (KIP-511) whose members continue to consume while a heartbeat
 *     waits for its response
 * @param auditLog takes the events of deleted groups and of offsets that were reset
 */
public record GroupContext(
        MetadataCache metadata,
        Leaders leaders,
        GroupCoordinators coordinators,
        ShareLeaders shareLeaders,
        Consumer<MetadataImage> createsStateTopic,
        Set<String> heartbeatWaitClients,
        Events auditLog) {
    public GroupContext {
        heartbeatWaitClients = Set.copyOf(heartbeatWaitClients);
    }

    /**
     * Asks the group's coordinator on this broker. {@link GroupRequest} documents the class of the response for each
     * request.
     */
    CompletionStage<Message> ask(GroupRequest request, ApiRequest<?> from) {
        PartitionId partition = GroupCoordinators.partitionOf(metadata.image(), request.group());
        if (partition == null) {
            return CompletableFuture.completedFuture(request.refused(Errors.COORDINATOR_NOT_AVAILABLE));
        }
        return coordinators.ask(partition, request, origin(from));
    }

    /** The same for offsets of a transaction. Null if the client's connection has to be closed without a response. */
    CompletionStage<@Nullable Message> commit(GroupRequest.CommitTransactionalOffsets request, ApiRequest<?> from) {
        PartitionId partition = GroupCoordinators.partitionOf(metadata.image(), request.group());
        return partition == null
                ? CompletableFuture.completedFuture(request.refused(Errors.COORDINATOR_NOT_AVAILABLE))
                : coordinators.commit(partition, request, origin(from));
    }

    /** What the group's coordinator on this broker knows of it. */
    CompletionStage<GroupCoordinators.View> view(String group) {
        PartitionId partition = GroupCoordinators.partitionOf(metadata.image(), group);
        return partition == null
                ? CompletableFuture.completedFuture(new GroupCoordinators.View(Errors.COORDINATOR_NOT_AVAILABLE, null))
                : coordinators.view(partition, group);
    }

    private static Origin origin(ApiRequest<?> from) {
        return new Origin(
                from.version(),
                from.clientId(),
                "/" + from.peer().getHostAddress(),
                topic -> from.permissions().mayKnowOf(AclOperation.DESCRIBE, ResourceType.TOPIC, topic),
                from.session().number());
    }

    /** The same for a request about several groups. The responses have the order of {@code requests}. */
    <A> CompletionStage<List<A>> askAll(List<? extends GroupRequest> requests, Class<A> type, ApiRequest<?> from) {
        CompletionStage<List<A>> all = CompletableFuture.completedFuture(new ArrayList<>());
        for (GroupRequest request : requests) {
            all = all.thenCombine(ask(request, from), (answers, answer) -> {
                answers.add(type.cast(answer));
                return answers;
            });
        }
        return all;
    }
}
