package barnabas.client;

import akka.Done;
import akka.actor.Cancellable;
import barnabas.client.ConsumerMessage.Committable;
import barnabas.client.ConsumerMessage.CommittableOffsetBatch;
import barnabas.client.ConsumerMessage.OffsetGathering;
import barnabas.client.net.ClientRuntime;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that one {@link Committer} has gathered. They are committed when the batch is full, when its oldest
 * offset has waited for {@code max-interval}, or when a source waits for them. The last two happen in the client's
 * threads, so they also happen while the application blocks the committer's stage. Thread-safe.
 */
final class OffsetCollector {
    /** @param result completes in the actor of a source */
    record Commit(CommittableOffsetBatch batch, CompletionStage<Done> result) {}

    private final CommitterSettings settings;
    private final ClientRuntime runtime;
    private final Runnable committed;
    private final OffsetGathering gathering;
    private final Map<CommitHandle, Set<TopicPartition>> seen = new HashMap<>();
    private final ArrayDeque<Commit> commits = new ArrayDeque<>();
    /** Always the same object, because the sources recognize the committer by it. */
    private final Runnable commitNow = this::commit;

    private CompletionStage<Done> last = CompletableFuture.completedFuture(Done.getInstance());
    private @Nullable Cancellable timer;
    private boolean due;

    /** @param committed runs in any thread when {@link #poll} has another commit */
    OffsetCollector(CommitterSettings settings, ClientRuntime runtime, Runnable committed) {
        this.settings = settings;
        this.runtime = runtime;
        this.committed = committed;
        this.gathering = new OffsetGathering(settings.when(), this::onOffset);
    }

    synchronized void add(Committable more) {
        gathering.add(more);
        if (due || gathering.size() >= settings.maxBatch()) {
            commit();
        } else if (timer == null && gathering.size() > 0) {
            timer = runtime.after(settings.maxInterval(), this::commit);
        }
    }

    private void onOffset(CommitHandle source, TopicPartition partition) {
        Set<TopicPartition> partitions = seen.get(source);
        if (partitions == null) {
            seen.keySet().removeIf(CommitHandle::hasEnded); // a committer can outlive many restarted sources
            partitions = new HashSet<>();
            seen.put(source, partitions);
        }
        if (partitions.add(partition)) {
            source.attach(commitNow, partition);
        }
        due |= source.wantsCommitNow(); // after attaching, so that the start of a hurry is never missed
    }

    /** Commits what is gathered. Returns the result of the last commit, which may be an earlier one. */
    synchronized CompletionStage<Done> commit() {
        due = false;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        if (gathering.size() > 0) {
            CommittableOffsetBatch batch = gathering.take();
            last = batch.commit();
            commits.add(new Commit(batch, last));
            committed.run();
        }
        return last;
    }

    /** Removes the oldest commit and returns it, or null if there is none. */
    synchronized @Nullable Commit poll() {
        return commits.poll();
    }

    synchronized boolean hasCommits() {
        return !commits.isEmpty();
    }

    /** Commits the rest. After the response, it tells the sources that no more commits will come. */
    synchronized void close() {
        CompletionStage<Done> rest = commit();
        seen.forEach(
                (source, partitions) -> rest.whenComplete((done, failure) -> source.detach(commitNow, partitions)));
        seen.clear();
    }
}
