package barnabas.partition;

import barnabas.tier.CachedReads;
import barnabas.tier.NotLoadedException;
import barnabas.tier.RemoteDamageException;
import barnabas.tier.RemotePartition;
import barnabas.tier.RemoteStatus;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers for the store of a {@link LocalReplica}, from the state that the replica has published last. */
record PublishedStore(Supplier<Published> published, Executor blocking) implements RecordsInStore {
    @Override
    public boolean hasOnlyCopyOf(long offset) {
        return published.get().isOnlyInStore(offset);
    }

    @Override
    public @Nullable RemoteStatus status() {
        return published.get().remoteStatus();
    }

    @Override
    public OptionalLong estimateTime(long offset) {
        RemotePartition remote = published.get().remote();
        return remote == null ? OptionalLong.empty() : remote.reads().estimateTime(offset);
    }

    @Override
    public CompletionStage<Boolean> load(long offset, Duration atMost) {
        if (!hasOnlyCopyOf(offset)) {
            return CompletableFuture.completedFuture(true);
        }
        return StoreWaits.until(() -> tryLoad(offset), atMost, false, blocking);
    }

    private boolean tryLoad(long offset) throws NotLoadedException {
        Published now = published.get();
        try {
            if (now.remote() != null && now.isOnlyInStore(offset)) {
                now.remote().reads().read(Math.max(offset, now.logStart()), new CachedReads.Limits(0, 0, false, true));
            }
            return true;
        } catch (RemoteDamageException damage) {
            return false;
        }
    }
}
