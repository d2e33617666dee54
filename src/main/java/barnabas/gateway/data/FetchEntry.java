package barnabas.gateway.data;

import barnabas.partition.Replica;
import java.util.function.BiConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A partition that a client fetches: what the client asks for, what it got last, and the registrations with the
 * replica. Guarded by its {@link FetchWatch}.
 */
final class FetchEntry {
    /** Waits for one change of a replica. */
    private final class Registration implements Runnable {
        private final IsolationLevel isolation;
        private final Replica.Waiting waiting;
        /** Null after the change, so that a session that nobody uses holds no closed replica. */
        private volatile @Nullable Replica replica;

        Registration(Replica replica, IsolationLevel isolation) {
            this.isolation = isolation;
            this.replica = replica;
            this.waiting = replica.awaitChange(this, isolation);
        }

        @Override
        public void run() {
            replica = null;
            changed.accept(FetchEntry.this, isolation);
        }
    }

    private final BiConsumer<FetchEntry, IsolationLevel> changed;
    private PartitionFetch fetch;
    private long order;
    private long highWatermark = -1;
    private long lastStableOffset = -1;
    private long logStartOffset = -1;
    private @Nullable Registration anyChange;

    /** Whether the offsets above come from a read that followed this registration. */
    private boolean isSentSinceRegistration;
    /** Only this one wakes a reader of committed records (rule X27). */
    private @Nullable Registration stableChange;

    /** @param changed runs on the replica's thread, with the isolation level of the readers that it should wake */
    FetchEntry(PartitionFetch fetch, long order, BiConsumer<FetchEntry, IsolationLevel> changed) {
        this.fetch = fetch;
        this.order = order;
        this.changed = changed;
    }

    PartitionFetch fetch() {
        return fetch;
    }

    void fetch(PartitionFetch newer) {
        fetch = newer;
    }

    /** Entries with a lower place are read first. */
    long order() {
        return order;
    }

    void order(long later) {
        order = later;
    }

    /** The replica, if it has not changed since {@link #register}. Closing is a change. */
    @Nullable Replica unchangedReplica() {
        return anyChange == null ? null : anyChange.replica;
    }

    /** Has the next change of {@code replica} reported. Registrations that still wait for it are kept. */
    void register(Replica replica, IsolationLevel isolation) {
        isSentSinceRegistration &= replica.equals(unchangedReplica());
        anyChange = renew(anyChange, replica, IsolationLevel.READ_UNCOMMITTED);
        if (isolation == IsolationLevel.READ_COMMITTED) {
            stableChange = renew(stableChange, replica, isolation);
        }
    }

    private Registration renew(@Nullable Registration old, Replica replica, IsolationLevel isolation) {
        if (old != null && replica.equals(old.replica)) {
            return old;
        }
        cancel(old);
        return new Registration(replica, isolation);
    }

    void unregister() {
        cancel(anyChange);
        cancel(stableChange);
        anyChange = null;
        stableChange = null;
    }

    private static void cancel(@Nullable Registration registration) {
        if (registration != null && registration.replica != null) {
            registration.waiting.cancel();
        }
    }

    /** Whether a response must contain {@code result}. The first result of an entry is always returned. */
    boolean mustBeReturned(PartitionResult result) {
        PartitionData data = result.data();
        return data.errorCode() != Errors.NONE.code()
                || result.bytes() > 0
                || data.highWatermark() != highWatermark
                || data.lastStableOffset() != lastStableOffset
                || data.logStartOffset() != logStartOffset
                || data.divergingEpoch().epoch() >= 0
                || data.preferredReadReplica() >= 0;
    }

    /**
     * Whether the client has read all that it may see. A result without records does not prove that, because the
     * response may have been full. An offset above the high watermark does not count: the log may be truncated below
     * it, and no replica reports that.
     */
    boolean isAtEnd(IsolationLevel isolation) {
        long end = isolation == IsolationLevel.READ_COMMITTED ? lastStableOffset : highWatermark;
        return end <= fetch.offset() && fetch.offset() <= highWatermark;
    }

    /** Whether a fetch only says that the client has got all that the leader has, so that a read would find nothing. */
    boolean confirmsLastResponse(PartitionFetch next) {
        Replica replica = unchangedReplica();
        return isSentSinceRegistration
                && replica != null
                && next.offset() == highWatermark
                && lastStableOffset == highWatermark
                && next.currentLeaderEpoch() == fetch.currentLeaderEpoch()
                && next.lastFetchedEpoch() < 0
                && replica.leads();
    }

    /**
     * The client gets {@code data}.
     *
     * @param isOfLastPass false if the entry may have been registered again since the read
     */
    void onSent(PartitionData data, boolean isOfLastPass) {
        isSentSinceRegistration = isOfLastPass;
        // After an error the client must learn that the partition works again, even if nothing else changed.
        boolean failed = data.errorCode() != Errors.NONE.code();
        highWatermark = failed ? -1 : data.highWatermark();
        lastStableOffset = failed ? -1 : data.lastStableOffset();
        logStartOffset = failed ? -1 : data.logStartOffset();
        if (failed) {
            unregister(); // a replica that closed just before the registration never reports a change
        }
    }
}
