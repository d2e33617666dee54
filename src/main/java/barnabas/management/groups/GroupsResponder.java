package barnabas.management.groups;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import barnabas.broker.BrokerService;
import barnabas.broker.ClusterView;
import barnabas.broker.MetadataCache;
import barnabas.broker.ReplicaDirectory;
import barnabas.broker.queue.ShareLeaders;
import barnabas.coordinator.group.GroupCoordinators;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The actor on each broker that answers other brokers' questions about the groups that its broker coordinates,
 * and about offsets and lag in partitions that its broker leads. It also changes groups when an operator requests it.
 * If a question fails, it sends no answer, and the other broker's timeout ends the wait.
 */
public final class GroupsResponder {
    /**
     * The actor's name, directly under the guardian. Answers may be large, so it is among the
     * {@code large-message-destinations}.
     */
    public static final String NAME = "groups";

    /** The most positions in one question. Each takes the reading of a record. */
    static final int MEASURED_AT_ONCE = 200;

    public sealed interface Command extends BrokerService.Message {}

    /** A response, which may be large. */
    sealed interface Answer extends BrokerService.CompressedMessage {}

    /**
     * Requests a page of groups. The response is {@link Listed}.
     *
     * @param withLags null for all groups, without their lags
     */
    public record ListGroups(
            int limit,
            String after,
            ActorRef<Listed> replyTo,
            @Nullable WithLags withLags) implements Command {}

    /**
     * The groups whose lags are to be measured. Needs feature level 5.
     *
     * @param contains a text that their names must contain, in any case
     * @param topic a topic that they must read, and the only one that counts for their lag; null for any
     */
    public record WithLags(String contains, @Nullable String topic) {}

    public record Listed(GroupViews.Groups groups) implements Answer {}

    /** Requests the description of a group. The response is {@link Described}. */
    public record DescribeGroup(String group, ActorRef<Described> replyTo) implements Command {}

    /** The result of {@link GroupsReader#group}. */
    public record Described(Errors error, GroupViews.@Nullable Group group) implements Answer {}

    /** An offset that a group has committed. */
    public record Position(String topic, int partition, long committed) {}

    /** Requests the lag of at most {@link #MEASURED_AT_ONCE} positions in partitions that this broker leads. */
    public record MeasureLags(List<Position> positions, ActorRef<Measured> replyTo) implements Command {}

    /** The lags, in the order of the positions. */
    public record Measured(List<GroupViews.Lag> lags) implements Answer {}

    /** A partition whose offsets are requested. */
    record At(String topic, int partition) {}

    /**
     * Requests offsets of at most {@link #MEASURED_AT_ONCE} partitions that this broker leads. The response is
     * {@link Located}.
     *
     * @param timestamp the time to look up, in milliseconds; null for none
     */
    public record Locate(List<At> partitions, @Nullable Long timestamp, ActorRef<Located> replyTo) implements Command {}

    /** The offsets, in the order of the partitions. */
    public record Located(List<Extent> extents) implements Answer {}

    /**
     * The start and end of a partition, and the first offset at or after the requested time. {@code atTimestamp} is
     * null if no record is that late.
     */
    public record Extent(
            Errors error, long start, long end, @Nullable Long atTimestamp) {}

    /**
     * Sets the offsets of a group that has no members. Either all of them are set or none. The response is
     * {@link Outcome}.
     */
    public record CommitOffsets(String group, List<Position> offsets, ActorRef<Outcome> replyTo) implements Command {}

    /**
     * Like {@link CommitOffsets} for a share group, which it creates if there is none (rule Q8). Needs feature level 3.
     */
    public record ResetShares(String group, List<Position> offsets, ActorRef<Outcome> replyTo) implements Command {}

    /** Deletes a group that has no members, with all its offsets. The response is {@link Outcome}. */
    record DeleteGroup(String group, ActorRef<Outcome> replyTo) implements Command {}

    public record Outcome(Errors error) implements Answer {}

    private GroupsResponder() {}

    /**
     * Answers from the coordinators and replicas of this broker.
     *
     * @param blocking threads that may read records
     */
    public static Behavior<Command> create(
            ClusterView cluster,
            GroupCoordinators coordinators,
            ReplicaDirectory replicas,
            ShareLeaders shareLeaders,
            Executor blocking) {
        MetadataCache metadata = cluster.metadata();
        SharesReader shares = new SharesReader(shareLeaders, metadata, blocking);
        GroupsReader reader = new GroupsReader(coordinators, metadata, replicas);
        LagLists lagLists = new LagLists(cluster, coordinators, shares, blocking);
        GroupsWriter writer = new GroupsWriter(coordinators, metadata);
        Behavior<Command> responder = Behaviors.receive(Command.class)
                .onMessage(ListGroups.class, list -> {
                    CompletionStage<GroupViews.Groups> page = list.withLags() == null
                            ? reader.groups(list.limit(), list.after())
                            : lagLists.page(list.limit(), list.after(), list.withLags());
                    page.thenAccept(groups -> list.replyTo().tell(new Listed(groups)));
                    return Behaviors.same();
                })
                .onMessage(DescribeGroup.class, describe -> {
                    reader.group(describe.group(), shares)
                            .thenAccept(found -> describe.replyTo().tell(new Described(found.error(), found.group())));
                    return Behaviors.same();
                })
                .onMessage(MeasureLags.class, measure -> {
                    CompletableFuture.runAsync(() -> measure.replyTo().tell(measured(reader, measure)), blocking);
                    return Behaviors.same();
                })
                .onMessage(Locate.class, locate -> {
                    reader.extents(locate.partitions(), locate.timestamp())
                            .thenAccept(extents -> locate.replyTo().tell(new Located(extents)));
                    return Behaviors.same();
                })
                .onMessage(CommitOffsets.class, commit -> {
                    writer.commit(commit.group(), commit.offsets())
                            .thenAccept(error -> commit.replyTo().tell(new Outcome(error)));
                    return Behaviors.same();
                })
                .onMessage(ResetShares.class, reset -> {
                    writer.resetShares(reset.group(), reset.offsets())
                            .thenAccept(error -> reset.replyTo().tell(new Outcome(error)));
                    return Behaviors.same();
                })
                .onMessage(DeleteGroup.class, delete -> {
                    writer.delete(delete.group())
                            .thenAccept(error -> delete.replyTo().tell(new Outcome(error)));
                    return Behaviors.same();
                })
                .build();
        return Behaviors.supervise(responder).onFailure(SupervisorStrategy.restart());
    }

    private static Measured measured(GroupsReader reader, MeasureLags measure) {
        return new Measured(measure.positions().stream()
                .map(at -> reader.lag(at.topic(), at.partition(), at.committed()))
                .toList());
    }
}
