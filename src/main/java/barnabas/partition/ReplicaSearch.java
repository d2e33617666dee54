package barnabas.partition;

import barnabas.partition.Replica.EpochEnd;
import barnabas.tier.NotLoadedException;
import barnabas.tier.RemoteDamageException;
import barnabas.tier.RemoteSearch;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Finds offsets in the log of a leader, by time and by leader epoch. {@link Replica} describes the answers. */
record ReplicaSearch(LocalReplica replica, Executor blocking) {
    CompletionStage<OffsetAndTimestamp> listOffset(long timestamp, int currentLeaderEpoch, IsolationLevel isolation) {
        Published now = replica.published();
        Errors error = replica.checkEpoch(now, currentLeaderEpoch);
        if (error != Errors.NONE) {
            return CompletableFuture.completedFuture(OffsetAndTimestamp.refused(error));
        }
        if (!now.leads()) {
            return CompletableFuture.completedFuture(OffsetAndTimestamp.refused(Errors.NOT_LEADER_OR_FOLLOWER));
        }
        boolean knowsLatest = now.coversElection() && replica.serves(now);
        if (!knowsLatest && !OffsetSearch.asksForAStart(timestamp)) {
            return CompletableFuture.completedFuture(OffsetAndTimestamp.refused(Errors.OFFSET_NOT_AVAILABLE));
        }
        OffsetAndTimestamp known = new OffsetSearch(now, isolation).known(timestamp);
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        RemoteSearch inStore =
                now.remote() == null ? null : new RemoteSearch(now.remote().reads());
        return StoreWaits.until(
                () -> search(timestamp, now, isolation, inStore),
                StoreWaits.SEARCH_TIMEOUT,
                OffsetAndTimestamp.refused(Errors.KAFKA_STORAGE_ERROR),
                blocking);
    }

    private OffsetAndTimestamp search(
            long timestamp, Published asked, IsolationLevel isolation, @Nullable RemoteSearch inStore)
            throws NotLoadedException {
        try {
            return new OffsetSearch(asked, isolation).searchWithRetries(replica::published, timestamp, inStore);
        } catch (RemoteDamageException damage) {
            return OffsetAndTimestamp.refused(Errors.KAFKA_STORAGE_ERROR);
        } catch (IOException broken) {
            replica.reportUnreadable(broken);
            return OffsetAndTimestamp.refused(Errors.KAFKA_STORAGE_ERROR);
        }
    }

    EpochEnd endOfEpoch(int currentLeaderEpoch, int leaderEpoch) {
        Published now = replica.published();
        Errors error = replica.checkEpoch(now, currentLeaderEpoch);
        if (error != Errors.NONE) {
            return new EpochEnd(error, -1, -1);
        }
        // A leader without a lease may have been replaced, and must not deny the epoch of its successor.
        if (!now.leads() || (leaderEpoch > now.leaderEpoch() && !replica.serves(now))) {
            return new EpochEnd(Errors.NOT_LEADER_OR_FOLLOWER, -1, -1);
        }
        try {
            barnabas.log.EpochEnd end = EpochEnds.of(now.log(), now.leaderEpoch(), leaderEpoch);
            return new EpochEnd(Errors.NONE, end.epoch(), end.endOffset());
        } catch (IOException broken) {
            replica.reportUnreadable(broken);
            return new EpochEnd(Errors.KAFKA_STORAGE_ERROR, -1, -1);
        }
    }
}
