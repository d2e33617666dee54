package barnabas.broker.mirror;

import barnabas.config.TopicSettings;
import barnabas.partition.Replica;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds out whether a log has records that its retention does not keep (rule Y27). */
final class DueRetention {
    private DueRetention() {}

    /** Completes with nothing if that is unknown. Never fails. */
    static CompletableFuture<Optional<Boolean>> of(Replica replica, long nowMs) {
        TopicSettings settings = replica.settings();
        Replica.Snapshot log = replica.snapshot();
        if (log.logEndOffset() <= log.logStartOffset()) {
            return CompletableFuture.completedFuture(Optional.of(false));
        }
        // The retention of a tiered topic also counts what is in the store.
        boolean mayBeTooLarge = settings.retentionBytes() >= 0
                && (settings.tiering().enabled() || replica.sizeBytes() > settings.retentionBytes());
        if (mayBeTooLarge || settings.retentionMs() < 0) {
            return CompletableFuture.completedFuture(Optional.of(mayBeTooLarge));
        }
        return replica.listOffset(0, log.leaderEpoch())
                .thenCombine(
                        replica.listOffset(Math.max(0, nowMs - settings.retentionMs()), log.leaderEpoch()),
                        (first, firstKept) -> first.offset() < 0
                                ? Optional.<Boolean>empty()
                                : Optional.of(firstKept.offset() != first.offset()))
                .exceptionally(failure -> Optional.empty())
                .toCompletableFuture();
    }
}
