package barnabas.partition;

import barnabas.consensus.Input;
import barnabas.consensus.Output;
import barnabas.consensus.ReplicaId;
import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.log.LogView;
import barnabas.log.PartitionLog;
import barnabas.log.ReadResult;
import barnabas.model.PartitionId;
import barnabas.records.RecordBatches;
import barnabas.replication.RaftLink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends batches to the followers of a leader (rule A7). What was written last is still in memory. Other recent batches
 * are read from the log at once, older ones on the pool that may block. Its methods return what consensus has to learn;
 * null if that follows later or never. Then consensus asks again after a while. Used by the replica's actor only.
 */
final class FollowerReads {

    private final ReplicaContext shared;
    private final PartitionId id;
    private final RaftLink link;
    private final ReplicaMailbox mailbox;
    private final RecentBatches recent;
    /** For each follower that the throttle holds back, the newest request for batches. */
    private final Map<ReplicaId, Output.SendBatches> held = new HashMap<>();

    FollowerReads(ReplicaContext shared, PartitionId id, RaftLink link, ReplicaMailbox mailbox, RecentBatches recent) {
        this.shared = shared;
        this.id = id;
        this.link = link;
        this.mailbox = mailbox;
        this.recent = recent;
    }

    /** Sends the batches that consensus asks for. Replicas that do not vote yet are throttled. */
    @Nullable Input feed(Output.SendBatches feed, ReplicaStatus status, PartitionLog log) throws IOException {
        ReplicaId to = feed.head().to();
        held.remove(to);
        if (status.membership().contains(to)) {
            return read(feed, status, log);
        }
        int bytes = shared.throttle()
                .take(id, to.broker(), feed.maxBytes(), shared.links().nowMs());
        if (bytes > 0) {
            return read(
                    new Output.SendBatches(feed.head(), feed.endOffset(), bytes, feed.tombstonesBelow()), status, log);
        }
        shared.events()
                .emit(Event.of(
                                EventKind.THROTTLED,
                                shared.clock().millis(),
                                "broker " + to.broker() + " gets batches more slowly because of a replication throttle")
                        .at(id.topic(), id.partition()));
        held.put(to, feed);
        mailbox.startTimer(RaftCommand.Tick.HELD, shared.throttle().retryAfter(id));
        return null;
    }

    /** The requests that the throttle has held back, and that are still valid. */
    List<Output.SendBatches> takeHeld(ReplicaStatus status) {
        List<Output.SendBatches> again =
                held.values().stream().filter(feed -> isCurrent(feed, status)).toList();
        held.clear();
        return again;
    }

    private @Nullable Input read(Output.SendBatches feed, ReplicaStatus status, PartitionLog log) throws IOException {
        ByteBuffer inMemory = recent.read(from(feed), feed.maxBytes(), feed.endOffset());
        if (inMemory != null) {
            return send(feed, inMemory, status, log);
        }
        LogView view = log.view();
        if (view.isHot(from(feed))) {
            return send(feed, read(feed, view), status, log);
        }
        mailbox.whenDone(
                CompletableFuture.supplyAsync(() -> readCold(feed, view), shared.blocking()),
                (records, failure) -> new RaftCommand.FeedRead(feed, records, failure));
        return null;
    }

    private static @Nullable ByteBuffer readCold(Output.SendBatches feed, LogView view) {
        try {
            return read(feed, view);
        } catch (IOException broken) {
            throw new CompletionException(broken);
        }
    }

    private static @Nullable ByteBuffer read(Output.SendBatches feed, LogView view) throws IOException {
        return view.read(from(feed), feed.maxBytes(), feed.endOffset(), true) instanceof ReadResult.Batches read
                ? read.bytes()
                : null;
    }

    /** Whether this replica still leads in the epoch in which consensus asked for these batches. */
    static boolean isCurrent(Output.SendBatches feed, ReplicaStatus status) {
        return status.leads() && status.leaderEpoch() == feed.head().term();
    }

    /** Sends batches that have been read. Without any, or if the link drops them, consensus asks again later. */
    @Nullable Input send(Output.SendBatches feed, @Nullable ByteBuffer records, ReplicaStatus status, PartitionLog log) {
        ReplicaId to = feed.head().to();
        if (!status.membership().contains(to)) {
            int sent = records == null ? 0 : records.remaining();
            shared.throttle()
                    .sent(id, to.broker(), feed.maxBytes(), sent, shared.links().nowMs());
        }
        if (records == null) {
            return null;
        }
        long tombstonesBelow = log.tombstonesBelow();
        if (from(feed) < tombstonesBelow && feed.tombstonesBelow() < tombstonesBelow) {
            // A compaction has removed tombstones since consensus asked for these batches (rule M7).
            return new Input.TombstonesRemoved(tombstonesBelow);
        }
        long[] next = {from(feed)};
        RecordBatches.forEachHeader(records, (header, position) -> next[0] = header.nextOffset());
        boolean isQueued = link.send(feed.head(), records);
        return isQueued ? new Input.BatchesSent(to, from(feed), next[0], records.remaining()) : null;
    }

    private static long from(Output.SendBatches feed) {
        return feed.head().previous().endOffset();
    }
}
