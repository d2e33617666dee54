package barnabas.partition;

import barnabas.consensus.ReplicaId;
import barnabas.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A replica of a mirrored partition, as the copier of its mirror sees it (rule Y6). Thread-safe. No stage fails. */
public interface CopyTarget {
    /** Accepts nothing. */
    CopyTarget NONE = new CopyTarget() {
        @Override
        public boolean leadsIn(int epoch) {
            return false;
        }

        @Override
        public long highWatermark() {
            return 0;
        }

        @Override
        public CompletionStage<Optional<End>> end() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public CompletionStage<Result> copy(Copy copy) {
            return CompletableFuture.completedFuture(Result.REFUSED);
        }

        @Override
        public CompletionStage<Optional<NextVoters>> nextVoters() {
            return CompletableFuture.completedFuture(Optional.empty());
        }
    };

    /**
     * Where a leader continues to copy.
     *
     * @param lastBatch null if the log has no batch
     */
    record End(int epoch, long offset, @Nullable BatchHeader lastBatch) {}

    /**
     * What a response of the source adds to the log.
     *
     * @param batches one batch in each buffer, without a gap from {@code expectedEnd} on. The leader stamps its epoch
     *     into them. Empty if only the log start has moved
     * @param sourceStart the log start follows this (rule Y10)
     * @param missesRecords whether the source has deleted records before they were copied (rule Y11). If so, its start is
     *     above {@code expectedEnd}, and the first batch is a filler
     */
    record Copy(int epoch, long expectedEnd, List<ByteBuffer> batches, long sourceStart, boolean missesRecords) {}

    /**
     * The voters of the next era.
     *
     * @param epoch that of the leader who wants these voters
     */
    record NextVoters(int epoch, List<ReplicaId> voters) {}

    enum Result {
        COMMITTED,
        /** The replica does not copy in this epoch or at this offset, has lost its leadership since, or has to raise its log start first. */
        REFUSED,
        /** Nothing was appended, because the source may have removed the marker of an open transaction. */
        MAY_MISS_MARKER
    }

    /** Whether the replica leads in this epoch, even without a lease. */
    boolean leadsIn(int epoch);

    long highWatermark();

    /** Empty unless the replica may copy now, and has written all that it has accepted. */
    CompletionStage<Optional<End>> end();

    /** Further copies may follow before the stage completes. */
    CompletionStage<Result> copy(Copy copy);

    /** Empty unless the replica leads, and is ready for the next step towards its target (rule Y5). */
    CompletionStage<Optional<NextVoters>> nextVoters();
}
