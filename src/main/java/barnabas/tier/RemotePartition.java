package barnabas.tier;

import barnabas.log.ClosedSegment;
import barnabas.log.LogView;
import barnabas.model.BrokerId;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;

/**
 * The remote side of a partition, for one leadership. Nothing fences it when that ends: it uploads only committed
 * batches, under names of its own, and deletes only below a log start that a majority has recorded.
 *
 * <p>No method blocks. The replica's actor asks for one piece of upkeep at a time.
 */
public final class RemotePartition {
    private final TieredStorage shared;
    private final LeaderEpochs epochs;
    private final RemoteList list;
    private final RemoteUpkeep upkeep;
    private final RemoteReads reads;
    private final KnownDamage damage;
    private volatile boolean ended;

    RemotePartition(TieredStorage shared, PartitionId id, LeaderEpochs epochs, LogOffsets offsets, Runnable wake) {
        this.shared = shared;
        this.epochs = epochs;
        RemoteReader reader = new RemoteReader(shared.storeOf(id.topic()), shared.keys(), id);
        this.list = new RemoteList(reader, epochs, offsets);
        this.upkeep = new RemoteUpkeep(shared, reader, list, epochs);
        this.damage = new KnownDamage(reader, list);
        this.reads = new RemoteReads(shared, reader, list, damage, wake);
    }

    public int leaderEpoch() {
        return epochs.own();
    }

    public RemoteReads reads() {
        return reads;
    }

    /** The epoch of the batch at an offset that is not below the local start. */
    public int epochOf(long offset) {
        return epochs.at(offset + 1).epoch();
    }

    /** The leader's log has moved. */
    public void follow(LogOffsets offsets) {
        list.follow(offsets);
    }

    /** Loads nothing. Only a partition that {@code copies} can lag. */
    public RemoteStatus status(LogView log, boolean copies) {
        RemoteLog listed = list.known();
        LogOffsets offsets = list.offsets();
        RemoteLog remote = listed == null ? new RemoteLog(List.of()) : listed.from(offsets.logStart());
        long end = remote.nextUpload(Math.max(offsets.localStart(), log.startOffset()));
        List<ClosedSegment> waiting = copies ? ClosedSegment.allFrom(log, end) : List.of();
        return new RemoteStatus(
                offsets.logStart(),
                offsets.localStart(),
                listed == null ? null : (Long) end,
                remote.sizeBytes(),
                waiting.size(),
                waiting.stream().mapToLong(ClosedSegment::sizeBytes).sum(),
                damage.first());
    }

    /** Lists the store if that is due, for a partition that uploads nothing. Completes as {@link #upload} does. */
    public CompletionStage<Long> list() {
        return run(() -> {
            damage.recheck();
            return list.current().nextUpload(list.offsets().localStart());
        });
    }

    /** Uploads the next segment if one is due. Completes with the offset at which the next upload begins. */
    public CompletionStage<Long> upload(LogView log, long lastStableOffset) {
        return run(() -> {
            long next = upkeep.upload(log, lastStableOffset);
            damage.recheck();
            return next;
        });
    }

    /** Completes with the offset below which the brokers may delete their segments, {@code due} at most (rule U8). */
    public CompletionStage<Long> confirmBelow(long due, Set<BrokerId> replicas) {
        return run(() -> upkeep.confirmBelow(due, replicas));
    }

    /** Deletes the objects below a log start that a majority has recorded (rule U16). Completes with that offset. */
    public CompletionStage<Long> deleteBelow(long recordedLogStart) {
        return run(() -> upkeep.deleteBelow(recordedLogStart));
    }

    private <T> CompletionStage<T> run(Callable<T> work) {
        return shared.upkeep().call(() -> {
            if (ended) {
                throw new CancellationException("the leadership has ended");
            }
            return work.call();
        });
    }

    /** Upkeep that has not begun is given up. */
    public void end() {
        ended = true;
    }
}
