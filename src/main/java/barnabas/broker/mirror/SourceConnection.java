package barnabas.broker.mirror;

import barnabas.client.consume.ConsumeOptions;
import barnabas.client.consume.Fetcher;
import barnabas.client.consume.Start;
import barnabas.client.net.Brokers;
import barnabas.client.net.ClientActor;
import barnabas.client.net.Failure;
import barnabas.client.net.Loop;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one copier to its source. They are replaced when the source's file changes, and some seconds after the
 * source has refused them. Used in the copier's loop only.
 */
final class SourceConnection implements Brokers.Listener {
    private static final int PARTITION_BYTES_MAX = 2 << 20;
    private static final int WAIT_MS = 500;

    /** Rule Y6: a read up to the last stable offset would miss markers of committed transactions. */
    private static final ConsumeOptions OPTIONS = new ConsumeOptions(
            /* minBytes= */ 1,
            WAIT_MS,
            FetchedBytes.MAX,
            PARTITION_BYTES_MAX,
            FetchedBytes.MAX,
            /* readCommitted= */ false,
            ConsumeOptions.Reset.NONE,
            /* rack= */ "",
            /* checkCrcs= */ false,
            SourceFiles.REQUEST_TIMEOUT.toMillis(),
            /* waitsForTopics= */ true,
            ConsumeOptions.Jumps.IGNORED);

    private static final Duration LEADER_SEARCH = Duration.ofMillis(500);

    private record Open(Brokers brokers, Fetcher fetcher) {}

    private final ClientActor actor;
    private final WatchedSource file;
    private final Fetcher.Listener listener;
    private @Nullable Source used;
    private @Nullable Open open;
    private @Nullable String failure;
    private long reopenAtMs = Long.MIN_VALUE;
    private final Map<TopicPartition, Start> unsent = new HashMap<>();

    SourceConnection(ClientActor actor, WatchedSource file, Fetcher.Listener listener) {
        this.actor = actor;
        this.file = file;
        this.listener = listener;
    }

    Loop loop() {
        return actor;
    }

    /** Returns true if the connections were replaced, so that no partition is assigned any more. */
    boolean reopenIfDue() {
        Source current = file.current();
        if (current == null || (current.equals(used) && (open != null || actor.nowMs() < reopenAtMs))) {
            return false;
        }
        close();
        used = current;
        if (current instanceof Source.Usable usable) {
            Brokers brokers = new Brokers(actor, actor.links(usable.connection()), usable.connection(), this);
            open = new Open(
                    brokers,
                    new Fetcher(actor, brokers, OPTIONS, LEADER_SEARCH, SourceFiles.FIRST_PAUSE, true, listener));
            brokers.refresh(); // also without partitions, so that a new leader on this broker continues at once
        } else if (current instanceof Source.Unusable unusable) {
            failure = unusable.reason();
            reopenAtMs = Long.MAX_VALUE;
        }
        return true;
    }

    /** Returns false while there are no connections. */
    boolean assign(TopicPartition partition, Start start) {
        if (open != null) {
            if (unsent.isEmpty()) {
                actor.execute(this::assignUnsent);
            }
            unsent.put(partition, start);
        }
        return open != null;
    }

    /** The fetcher looks at all its partitions for each call, so thousands are assigned together. */
    private void assignUnsent() {
        Map<TopicPartition, Start> starts = Map.copyOf(unsent);
        unsent.clear();
        if (open != null) {
            open.fetcher().assign(starts);
        }
    }

    void unassign(TopicPartition partition) {
        unsent.remove(partition);
        if (open != null) {
            open.fetcher().unassign(Set.of(partition));
        }
    }

    /** Only for the fetcher's listener, which is not called while there are no connections. */
    Fetcher fetcher() {
        return Objects.requireNonNull(open).fetcher();
    }

    /** Fetches again if that was held back for lack of memory. */
    void resume() {
        if (open != null) {
            open.fetcher().planSoon();
        }
    }

    int sourceBrokers() {
        return open == null ? 0 : open.brokers().metadata().nodes().size();
    }

    /** Why no broker of the source can be asked at all; null if one can. */
    @Nullable String failure() {
        return failure;
    }

    String lastFailure() {
        return open == null ? "its file was not read yet" : open.brokers().lastFailure();
    }

    @Override
    public void onMetadata() {
        failure = null;
        if (open != null) {
            open.fetcher().onMetadata();
        }
    }

    @Override
    public void onBroken(Failure broken) {
        close();
        failure = broken.message();
        reopenAtMs = actor.nowMs() + SourceFiles.PAUSE_MAX.toMillis();
        file.markFailed();
    }

    void close() {
        Open closing = open;
        open = null;
        unsent.clear();
        if (closing != null) {
            closing.fetcher().close();
            closing.brokers().close();
        }
    }
}
