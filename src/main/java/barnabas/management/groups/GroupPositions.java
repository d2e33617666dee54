package barnabas.management.groups;

import akka.actor.typed.ActorRef;
import akka.http.javadsl.model.StatusCodes;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.Leaders.Leader;
import barnabas.management.groups.GroupsResponder.Described;
import barnabas.management.groups.GroupsResponder.Outcome;
import barnabas.management.http.Refusal;
import barnabas.model.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/** Lets another subject store its position in a topic as the offsets of a group. Checks no permissions. Thread-safe. */
public final class GroupPositions {
    private final GroupResponders responders;

    public GroupPositions(ClusterView cluster) {
        this.responders = new GroupResponders(cluster);
    }

    /** A group without its lag; empty if it does not exist. Fails with a {@link Refusal} if that is not known. */
    public CompletionStage<Optional<GroupViews.Group>> describe(String group) {
        if (responders.partitionOf(group) == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return this.<Described>ask(group, replyTo -> new GroupsResponder.DescribeGroup(group, replyTo))
                .handle((described, late) -> {
                    if (described == null || described.error() != Errors.NONE) {
                        throw new Refusal(
                                StatusCodes.SERVICE_UNAVAILABLE,
                                "The coordinator of '" + group + "' does not respond. Try again.");
                    }
                    return Optional.ofNullable(described.group());
                });
    }

    /** Sets one offset of a group without members. Never fails. */
    public CompletionStage<Errors> commit(String group, TopicPartition partition, long offset) {
        var positions = List.of(new GroupsResponder.Position(partition.topic(), partition.partition(), offset));
        return this.<Outcome>ask(group, replyTo -> new GroupsResponder.CommitOffsets(group, positions, replyTo))
                .handle((outcome, late) -> outcome == null ? Errors.COORDINATOR_NOT_AVAILABLE : outcome.error());
    }

    private <A extends BrokerService.Message> CompletionStage<A> ask(
            String group, Function<ActorRef<A>, GroupsResponder.Command> request) {
        Leader coordinator = responders.coordinator(group);
        return coordinator == null
                ? CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception())
                : responders.service().ask(coordinator.broker(), request);
    }
}
