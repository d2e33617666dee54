package barnabas.coordinator;

import barnabas.events.Events;
import barnabas.group.CommittedOffset;
import barnabas.group.GroupRecord.OffsetCommitted;
import barnabas.group.GroupRequest;
import barnabas.group.GroupSettings;
import barnabas.group.GroupView;
import barnabas.metadata.MetadataImage;
import barnabas.model.TopicPartition;
import barnabas.partition.Replica;
import barnabas.partition.TransactionCoordination;
import barnabas.records.RecordBatches;
import barnabas.transaction.EndRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Runs the coordinator of groups without its actor. Simulations provide the replica of {@code __consumer_offsets} and the
 * time. As {@link PartitionCoordinator}, it begins with loading.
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
    private final long loadTo;
    private final GroupLoading loading;
    private @Nullable ActiveGroups state;
    private int underWay;
    private boolean isOver;

    public SimulatedGroups(Replica replica, TransactionCoordination transactions, Host host) {
        this.replica = replica;
        this.host = host;
        this.loadTo = replica.snapshot().logEndOffset();
        this.loading = new GroupLoading(replica, parts(transactions, host));
    }

    private static GroupCoordinator.Parts parts(TransactionCoordination transactions, Host host) {
        return new GroupCoordinator.Parts(
                new GroupCoordinators(new RunningCoordinators()),
                GroupSettings.DEFAULTS,
                () -> Instant.ofEpochMilli(host.nowMs()),
                () -> host.nowMs() * 1_000_000,
                () -> MetadataImage.EMPTY,
                Events.NONE,
                transactions);
    }

    /** Loads what is committed. Returns whether requests are served from now on. */
    public boolean load() {
        while (!loading.isThrough(loadTo)) {
            if (!loading.piece()) {
                return false;
            }
        }
        ActiveGroups loaded = loading.state(lead(), new Results());
        state = loaded;
        loaded.begin();
        settle();
        return true;
    }

    private Lead lead() {
        return new Lead(replica, replica.snapshot().leaderEpoch());
    }

    /** Brings the results of work back to the coordinator. */
    private final class Results implements Coordinated.Work {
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
        ActiveGroups serving = state;
        if (serving == null || isOver) {
            return;
        } else if (!serving.proceed()) {
            end();
            host.loadAgain();
            return;
        }
        Duration due = serving.newlyDue();
        if (due != null) {
            host.after(due, () -> {
                if (!isOver) {
                    serving.onTime();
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
        ActiveGroups serving = state;
        if (serving == null || isOver) {
            reply.accept(request.refused(isOver ? Errors.NOT_COORDINATOR : Errors.COORDINATOR_LOAD_IN_PROGRESS));
            return;
        }
        Origin origin = new Origin((short) version, "client", "/127.0.0.1", topic -> true, connection);
        if (request instanceof GroupRequest.CommitTransactionalOffsets commit && serving.isLate(commit, origin)) {
            reply.accept(null);
            return;
        }
        CompletableFuture<Message> response = new CompletableFuture<>();
        response.thenAccept(reply);
        serving.ask(new ActiveGroups.Ask(request, origin, response));
        settle();
    }

    /** Ends a transaction in this partition of {@code __consumer_offsets}. */
    public void endTransaction(EndRequest request, Consumer<Errors> reply) {
        ActiveGroups serving = state;
        if (serving == null || isOver) {
            reply.accept(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        CompletableFuture<Errors> response = new CompletableFuture<>();
        response.thenAccept(reply);
        serving.endTransaction(request, response);
        settle();
    }

    /** Another replica leads from now on. */
    public void end() {
        isOver = true;
        if (state != null) {
            state.end(Errors.NOT_COORDINATOR);
        }
    }

    /** Whether the groups have applied everything that is in the log. */
    public boolean isSettled() {
        return state != null && !isOver && underWay == 0;
    }

    /** Whether a group is just changing its members. */
    public boolean isRebalancing() {
        return state != null
                && state.views().groups().stream()
                        .anyMatch(group -> group.state().endsWith("Rebalance"));
    }

    /** The committed offsets of all groups. */
    public Map<String, Map<TopicPartition, CommittedOffset>> offsets() {
        return state == null ? Map.of() : offsets(state);
    }

    /** The same as another coordinator would load them from a replica. */
    public Map<String, Map<TopicPartition, CommittedOffset>> offsetsIn(Replica other) {
        GroupLoading anew = new GroupLoading(other, parts(TransactionCoordination.NONE, host));
        long end = other.snapshot().highWatermark();
        while (!anew.isThrough(end) && anew.piece()) {
            // the next piece
        }
        return offsets(anew.state(lead(), new Results()));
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
}
