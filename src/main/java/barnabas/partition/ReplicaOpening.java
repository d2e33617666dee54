package barnabas.partition;

import barnabas.config.TopicSettings.Flush;
import barnabas.consensus.Batch;
import barnabas.consensus.Control;
import barnabas.consensus.HardState;
import barnabas.consensus.LogIntegrity;
import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.consensus.RestoredState;
import barnabas.journal.OpenLog;
import barnabas.log.DamagedLogException;
import barnabas.log.LogOrigin;
import barnabas.log.LogView;
import barnabas.log.PartitionLog;
import barnabas.log.ReadResult;
import barnabas.log.directory.BootId;
import barnabas.log.directory.ReplicaRecord;
import barnabas.log.directory.ReplicaRecord.AckedFrom;
import barnabas.model.Position;
import barnabas.model.Starts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Collects what consensus needs to know of a replica whose log was just opened, from the log and from
 * {@code state.log}.
 */
record ReplicaOpening(ReplicaStorage storage) {
    /**
     * Rule L5: flushes the end of the log BEFORE its position counts. Rule M5: BEFORE the first append, records that
     * the log is no longer clean. If records may have been lost, that stays recorded until the replica is sound again.
     */
    CompletionStage<ReplicaEvent> prepare(OpenLog open, ReplicaEvent.Recovered recovered, Flush flush) {
        PartitionLog log = open.log();
        ReplicaRecord before = storage.state();
        boolean mayHaveLost = before.mayHaveLost(BootId.current(), flush == Flush.OS);
        LogIntegrity integrity =
                before.damaged() ? LogIntegrity.DAMAGED : mayHaveLost ? LogIntegrity.MAY_HAVE_LOST : LogIntegrity.SOUND;
        return storage.shared()
                .flusher()
                .flush(log, log.endOffset())
                .thenCompose(flushed -> storage.update(state -> mayHaveLost
                        ? state.withFlushed(flushed).acking(AckedFrom.PAGE_CACHE, BootId.current())
                        : state.withFlushed(flushed).opened(BootId.current(), ackedFrom(flush))))
                .thenApplyAsync(
                        state -> prepare(open, recovered, state, integrity),
                        storage.shared().blocking());
    }

    private ReplicaEvent prepare(
            OpenLog open, ReplicaEvent.Recovered recovered, ReplicaRecord state, LogIntegrity integrity) {
        List<Long> control = List.copyOf(recovered.replayed().controlOffsets());
        RestoredState opened = restoreState(open.log(), state, committed(open, state), recovered.replayed(), integrity);
        try {
            long committed = opened.commitPoint();
            long stable = recovered.replayed().producers().lastStableOffset(committed);
            return new ReplicaEvent.Ready(
                    open, recovered, opened, ClientOffsets.of(open.log().view(), stable, committed, control));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    static AckedFrom ackedFrom(Flush flush) {
        return flush == Flush.OS ? AckedFrom.PAGE_CACHE : AckedFrom.DISK;
    }

    /**
     * Rule A3: a checkpoint is kept only when its position is committed, and {@code state.log} records the high
     * watermark from time to time.
     */
    private static long committed(OpenLog open, ReplicaRecord state) {
        return Math.max(state.highWatermark(), open.recoveredFrom().endOffset());
    }

    private RestoredState restoreState(
            PartitionLog log, ReplicaRecord state, long committed, Replayed replayed, LogIntegrity integrity) {
        try {
            LogView view = log.view();
            NavigableMap<Long, Membership> memberships = new TreeMap<>();
            for (long offset : replayed.controlOffsets()) {
                for (Batch batch : ReceivedBatches.of(readBatch(view, offset)).descriptors()) {
                    if (batch.control() instanceof Control.Voters voters) {
                        memberships.put(batch.baseOffset(), voters.membership());
                    }
                }
            }
            replayed.retainControlOffsets(memberships.keySet());
            LogOrigin origin = log.origin();
            Position base = origin.position();
            Optional<MirrorEra> era = storage.shared().eras().apply(storage.id());
            Membership initial = era.isPresent() // rule Y2
                    ? Membership.NONE
                    : storage.shared().founders().apply(storage.id());
            Membership created = origin.voters().isEmpty() ? initial : membership(origin.voters());
            Membership ofLog =
                    memberships.isEmpty() ? created : memberships.lastEntry().getValue();
            Membership latest = ofLog.size() == 0 && era.isPresent() ? era.get().voters() : ofLog;
            return new RestoredState(
                    storage.shared().self(),
                    new HardState(state.term(), vote(state), recordedStarts(state, origin)),
                    base,
                    view.endOffset(),
                    epochStarts(view, latest),
                    Math.max(base.endOffset(), Math.min(committed, view.endOffset())),
                    created,
                    memberships,
                    integrity);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /**
     * The file {@code log-start} is ahead of {@code state.log} after a reset, and if that has lost the record (rule
     * U5).
     */
    private static Starts recordedStarts(ReplicaRecord state, LogOrigin origin) {
        return state.starts().max(new Starts(origin.position().endOffset(), origin.explicitLogStart()));
    }

    /**
     * For each epoch, its first offset. If damage hides one, the replica has to copy the log from its leader (rule L8).
     * A single voter has none, so it serves what is left, and needs only the latest epoch.
     */
    private static NavigableMap<Long, Integer> epochStarts(LogView view, Membership voters) throws IOException {
        try {
            return view.epochStarts();
        } catch (DamagedLogException damaged) {
            if (voters.voters().size() > 1) {
                throw damaged;
            }
            return new TreeMap<>(Map.of(view.startOffset(), view.latestEpoch()));
        }
    }

    private static Membership membership(List<ReplicaRecord.Vote> voters) {
        return new Membership(voters.stream()
                .map(voter -> ReplicaId.of(voter.broker(), voter.directoryId()))
                .toList());
    }

    private static ByteBuffer readBatch(LogView view, long offset) throws IOException {
        return view.read(offset, 1, Long.MAX_VALUE, true) instanceof ReadResult.Batches read
                ? read.bytes()
                : ByteBuffer.allocate(0);
    }

    private static @Nullable ReplicaId vote(ReplicaRecord state) {
        ReplicaRecord.Vote vote = state.vote();
        return vote == null ? null : ReplicaId.of(vote.broker(), vote.directoryId());
    }
}
