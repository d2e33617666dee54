package barnabas.coordinator.group;

import barnabas.coordinator.Lead;
import barnabas.coordinator.ManualCoordinator;
import barnabas.coordinator.Origin;
import barnabas.coordinator.Work;
import barnabas.events.Events;
import barnabas.group.CommittedOffset;
import barnabas.group.GroupRecord;
import barnabas.group.GroupRecord.OffsetCommitted;
import barnabas.group.GroupRequest;
import barnabas.group.GroupSettings;
import barnabas.group.GroupView;
import barnabas.metadata.Clusters;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.partition.TransactionCoordination;
import barnabas.records.LogRecord;
import barnabas.records.RecordBatches;
import barnabas.transaction.EndRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Runs the coordinator of groups without its actor. Simulations provide the replica of {@code __consumer_offsets} and the
 * time. As the actor does, it begins with loading.
 */
public final class SimulatedGroups {
    /** What an actor does for its coordinator. */
    public interface Host {
        long nowMs();

        void after(Duration delay, Runnable then);

        /** Runs {@code then} with the next message of the coordinator. */
        void soon(Runnable then);

        /** The result of a write is unknown, so the groups must be loaded again. */
        void loadAgain();
    }

    private final Replica replica;
    private final Host host;
    private final ActiveGroups groups;
    private final ManualCoordinator coordinator;
    private boolean isLoaded;
    private int underWay;
    private boolean isOver;

    public SimulatedGroups(Replica replica, TransactionCoordination transactions, Host host) {
        this.replica = replica;
        this.host = host;
        this.groups = groups(transactions);
        this.coordinator =
                new ManualCoordinator(replica, groups, replica.snapshot().logEndOffset());
    }

    private ActiveGroups groups(TransactionCoordination transactions) {
        Lead lead = new Lead(
                replica,
                replica.snapshot().leaderEpoch(),
                new Results(),
                () -> Instant.ofEpochMilli(host.nowMs()),
                () -> host.nowMs() * 1_000_000);
        return new ActiveGroups.Parts(GroupSettings.DEFAULTS, () -> Clusters.EMPTY, Events.NONE, transactions)
                .create(lead);
    }

    /** Loads what is committed. Returns whether requests are served from now on. */
    public boolean load() {
        if (!coordinator.load()) {
            return false;
        }
        isLoaded = true;
        coordinator.begin();
        settle();
        return true;
    }

    /** Brings the results of work back to the coordinator. */
    private final class Results implements Work {
        @Override
        public void later(Runnable step) {
            whenDone(CompletableFuture.completedFuture(null), (done, failure) -> step.run());
        }

        @Override
        public <T> void whenDone(CompletionStage<T> work, BiConsumer<@Nullable T, @Nullable Throwable> then) {
            underWay++;
            work.whenComplete((result, failure) -> host.soon(() -> {
                underWay--;
                if (!isOver) {
                    then.accept(result, failure);
                    settle();
                }
            }));
        }
    }

    private void settle() {
        if (!isLoaded || isOver) {
            return;
        } else if (!coordinator.proceed()) {
            end();
            host.loadAgain();
            return;
        }
        Duration due = coordinator.newlyDue();
        if (due != null) {
            host.after(due, () -> {
                if (!isOver) {
                    coordinator.onTime();
                    settle();
                }
            });
        }
    }

    /**
     * Handles a request.
     *
     * @param reply gets null if the connection has to be closed without a response (rule X16)
     */
    public void ask(GroupRequest request, int version, long connection, Consumer<@Nullable Message> reply) {
        if (!isLoaded || isOver) {
            reply.accept(request.refused(isOver ? Errors.NOT_COORDINATOR : Errors.COORDINATOR_LOAD_IN_PROGRESS));
            return;
        }
        Origin origin = new Origin((short) version, "client", "/127.0.0.1", topic -> true, connection);
        CompletableFuture<Object> response = new CompletableFuture<>();
        response.thenApply(Message.class::cast).thenAccept(reply);
        if (request instanceof GroupRequest.CommitTransactionalOffsets commit) {
            groups.commit(commit, origin, response);
        } else {
            groups.runtime().ask(request, origin, response);
        }
        settle();
    }

    /** Ends a transaction in this partition of {@code __consumer_offsets}. */
    public void endTransaction(EndRequest request, Consumer<Errors> reply) {
        if (!isLoaded || isOver) {
            reply.accept(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        CompletableFuture<Errors> response = new CompletableFuture<>();
        response.thenAccept(reply);
        groups.endTransaction(request, response);
        settle();
    }

    /** Another replica leads from now on. */
    public void end() {
        isOver = true;
        if (isLoaded) {
            coordinator.end();
        }
    }

    /** Whether the groups have applied everything that is in the log. */
    public boolean isSettled() {
        return isLoaded && !isOver && underWay == 0;
    }

    /** Whether a group is just changing its members. */
    public boolean isRebalancing() {
        return isLoaded
                && groups.views().groups().stream()
                        .anyMatch(group -> group.state().endsWith("Rebalance"));
    }

    /** The committed offsets of all groups. */
    public Map<String, Map<TopicPartition, CommittedOffset>> offsets() {
        return isLoaded ? offsets(groups) : Map.of();
    }

    /** The same as another coordinator would load them from a replica. */
    public Map<String, Map<TopicPartition, CommittedOffset>> offsetsIn(Replica other) {
        ActiveGroups anew = groups(TransactionCoordination.NONE);
        new ManualCoordinator(other, anew, other.snapshot().highWatermark()).load();
        return offsets(anew);
    }

    private static Map<String, Map<TopicPartition, CommittedOffset>> offsets(ActiveGroups of) {
        Map<String, Map<TopicPartition, CommittedOffset>> offsets = new HashMap<>();
        for (GroupView group : of.views().groups()) {
            if (!group.offsets().isEmpty()) {
                offsets.put(group.id(), group.offsets());
            }
        }
        return offsets;
    }

    /** The offsets that a batch of {@code __consumer_offsets} commits. */
    public static List<OffsetCommitted> offsetsIn(ByteBuffer batch) {
        List<OffsetCommitted> offsets = new ArrayList<>();
        RecordBatches.records(batch).forEach(record -> {
            if (GroupRecordCodec.decode(record) instanceof OffsetCommitted committed) {
                offsets.add(committed);
            }
        });
        return offsets;
    }

    /** A record as it is in the log, for simulations that run the groups without this class. */
    public static LogRecord encode(GroupRecord record) {
        return GroupRecordCodec.encode(record, 0);
    }

    public static GroupRecord decode(LogRecord record) {
        return Objects.requireNonNull(GroupRecordCodec.decode(record));
    }
}
