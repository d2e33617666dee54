package barnabas.simulation.transaction;

import barnabas.coordinator.group.SimulatedGroups;
import barnabas.group.CommittedOffset;
import barnabas.group.GroupRecord.OffsetCommitted;
import barnabas.group.GroupRequest;
import barnabas.group.TransactionalProducer;
import barnabas.model.TopicPartition;
import barnabas.partition.TransactionCoordination;
import barnabas.simulation.World;
import barnabas.transaction.EndRequest;
import barnabas.transaction.JoinResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator of all groups. It runs where the partition of {@code __consumer_offsets} has its leader, and loads the
 * groups from its log.
 */
final class GroupServer implements Server<GroupRequest>, SimulatedGroups.Host {
    private static final long CLOCK_MS = 1_000_000_000;
    /** From this version on, TxnOffsetCommit belongs to the newer protocol. */
    private static final int NEWER_PROTOCOL = 5;

    private final World world;
    private final Partition partition;
    private final Connections.Numbers numbers;
    private final Flaw flaw;
    private final TransactionCoordination transactions;
    /** The newest connection of each producer to the current coordinator. */
    private Map<TransactionalProducer, Long> connections = new HashMap<>();

    private final CompactedReplica compacted;
    private SimulatedGroups groups;

    GroupServer(Partition partition, Simulation simulation) {
        this.world = simulation.world;
        this.partition = partition;
        this.numbers = simulation.numbers;
        this.flaw = simulation.flaw;
        this.transactions = question -> {
            CompletableFuture<JoinResult> answer = new CompletableFuture<>();
            partition.ask(question, answer::complete);
            return answer;
        };
        this.compacted = new CompactedReplica(partition, flaw);
        this.groups = take();
        load(groups);
    }

    private SimulatedGroups take() {
        return new SimulatedGroups(new OffsetsReplica(partition, flaw), transactions, this);
    }

    /** Another replica of the partition leads. */
    void leaderChanged() {
        groups.end();
        loadAgain();
    }

    @Override
    public void loadAgain() {
        connections = new HashMap<>();
        groups = take();
        load(groups);
    }

    private void load(SimulatedGroups loading) {
        if (loading == groups && !loading.load()) {
            world.after(5, () -> load(loading));
        }
    }

    // What the coordinator needs

    @Override
    public long nowMs() {
        return CLOCK_MS + world.nowMs();
    }

    @Override
    public void after(Duration delay, Runnable then) {
        world.after(delay.toMillis(), then);
    }

    @Override
    public void soon(Runnable then) {
        world.after(0, then);
    }

    // Requests

    @Override
    public int broker() {
        return partition.log.leaderNumber();
    }

    @Override
    public void ask(
            int toBroker,
            long connection,
            int version,
            String client,
            GroupRequest request,
            Consumer<@Nullable Object> reply) {
        if (toBroker != broker()) {
            reply.accept(request.refused(Errors.NOT_COORDINATOR));
        } else if (!isInGap(connection, version, request)) {
            groups.ask(request, version, connection, reply::accept);
        }
    }

    /**
     * Whether nothing protects the older protocol from this late request: the coordinator has seen no newer connection of
     * the producer yet. Rule X16 names this gap.
     */
    private boolean isInGap(long connection, int version, GroupRequest request) {
        if (version >= NEWER_PROTOCOL || !(request instanceof GroupRequest.CommitTransactionalOffsets commit)) {
            return false;
        }
        boolean isNewest = connections.merge(commit.producer(), connection, Math::max) == connection;
        return isNewest && !numbers.isOpen(connection);
    }

    /** Ends a transaction in the groups. */
    void end(EndRequest request, Consumer<Errors> reply) {
        if (flaw == Flaw.REBALANCES_SWALLOW_ENDS && groups.isRebalancing()) {
            reply.accept(Errors.NONE);
        } else {
            groups.endTransaction(request, reply);
        }
    }

    // Checks

    /** I7: live state is the same as loaded state, before and after compaction. */
    void check() {
        if (groups.isSettled() && partition.log.isCommitted()) {
            Map<String, Map<TopicPartition, CommittedOffset>> live = groups.offsets();
            compacted.compact();
            for (OffsetsReplica log : List.of(new OffsetsReplica(partition, flaw), compacted)) {
                Map<String, Map<TopicPartition, CommittedOffset>> loaded = groups.offsetsIn(log);
                if (!live.equals(loaded)) {
                    throw new AssertionError("I7: the groups have " + live + ", and the log has " + loaded);
                }
            }
        }
    }

    /** I7: when all transactions have ended, the last committed record of each partition counts. */
    void checkAll() {
        if (!groups.isSettled()) {
            throw new AssertionError("I9: the coordinator of groups does not serve");
        }
        check();
        CommittedLog log = partition.log.committed();
        Map<String, Map<TopicPartition, Long>> expected = new HashMap<>();
        for (int index = 0; index < log.size(); index++) {
            Entry entry = log.entry(index);
            boolean counts = !entry.header().isControl() && !Boolean.FALSE.equals(log.result(index));
            if (counts) {
                for (OffsetCommitted committed : SimulatedGroups.offsetsIn(entry.batch())) {
                    expected.computeIfAbsent(committed.group(), group -> new HashMap<>())
                            .put(committed.partition(), committed.offset().offset());
                }
            }
        }
        Map<String, Map<TopicPartition, Long>> found = new HashMap<>();
        groups.offsets()
                .forEach((group, offsets) -> offsets.forEach((of, offset) ->
                        found.computeIfAbsent(group, id -> new HashMap<>()).put(of, offset.offset())));
        if (!found.equals(expected)) {
            throw new AssertionError("I7: the groups have " + found + " instead of " + expected);
        }
    }
}
