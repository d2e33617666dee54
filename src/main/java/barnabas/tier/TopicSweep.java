package barnabas.tier;

import barnabas.log.WallClock;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One pass over a cluster's topics in the store, which marks and removes the deleted ones (rule U19). */
final class TopicSweep {
    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final Logger LOG = LoggerFactory.getLogger(TopicSweep.class);

    /** What a broker knows of a topic id. */
    enum TopicState {
        EXISTS,
        DELETED,
        /** The metadata may be behind, or may have been lost in part. So this is no reason to delete. */
        UNKNOWN
    }

    /**
     * @param unknown the folders of unknown topics without a mark
     * @param nextAfter when the next pass is due
     */
    record Result(List<String> unknown, Duration nextAfter) {}

    private final ObjectStore store;
    private final WallClock clock;
    private final Duration keepDeleted;
    private final List<String> unknown = new ArrayList<>();
    private final List<StoreKeys.TopicFolder> expired = new ArrayList<>();
    private @Nullable StoreException firstFailure;
    private long nextAfterMs = INTERVAL.toMillis();

    TopicSweep(ObjectStore store, WallClock clock, Duration keepDeleted) {
        this.store = store;
        this.clock = clock;
        this.keepDeleted = keepDeleted;
    }

    /**
     * Marks come FIRST, because removing can take hours, or fail each time. Blocks.
     *
     * @throws StoreException if a request has failed. A failure in one topic does not hold up the others
     */
    Result run(StoreKeys cluster, Function<Uuid, TopicState> states) throws IOException {
        for (String ofName : store.children(cluster.topics()).folders()) {
            for (String ofId : store.children(ofName).folders()) {
                StoreKeys.TopicFolder topic = StoreKeys.TopicFolder.of(ofId);
                if (topic != null) {
                    goOnAfterFailure(() -> sweep(topic, states.apply(topic.id())));
                }
            }
        }
        for (StoreKeys.TopicFolder topic : expired) {
            goOnAfterFailure(() -> remove(topic));
        }
        if (firstFailure != null) {
            throw firstFailure;
        }
        return new Result(List.copyOf(unknown), Duration.ofMillis(nextAfterMs));
    }

    private interface Step {
        void run() throws IOException;
    }

    private void goOnAfterFailure(Step step) throws IOException {
        try {
            step.run();
        } catch (StoreException failed) {
            firstFailure = firstFailure == null ? failed : firstFailure;
        }
    }

    private void sweep(StoreKeys.TopicFolder topic, TopicState state) throws IOException {

        ObjectStore.Children children = store.children(topic.key());
        Optional<ObjectStore.Listed> mark = children.objects().stream()
                .filter(object -> object.key().equals(topic.deletionMark()))
                .findFirst();
        if (state == TopicState.EXISTS) {
            if (mark.isPresent()) {
                // A backup has brought it back. With the old mark, its next deletion could not be undone.
                store.delete(topic.deletionMark());
            }
        } else if (mark.isPresent()) {
            noteExpiry(topic, mark.get().storedMs());
        } else if (hasObjects(topic, children.folders())) {
            if (state == TopicState.DELETED) {
                store.put(topic.deletionMark(), ObjectStore.Content.EMPTY);
                nextAfterMs = Math.min(nextAfterMs, keepDeleted.toMillis());
            } else {
                unknown.add(topic.key());
            }
        }
    }

    private boolean hasObjects(StoreKeys.TopicFolder topic, List<String> partitions) throws StoreException {
        for (String partition : partitions) {
            if (!objects(topic, partition).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** What others have put there is left alone. */
    private List<ObjectStore.Listed> objects(StoreKeys.TopicFolder topic, String partition) throws StoreException {
        return store.list(partition).stream()
                .filter(object -> topic.partitionOf(object).isPresent())
                .toList();
    }

    private void noteExpiry(StoreKeys.TopicFolder topic, long markedMs) {
        OptionalLong now = clock.trustedMillis();
        long leftMs = now.isEmpty() ? INTERVAL.toMillis() : keepDeleted.toMillis() - (now.getAsLong() - markedMs);
        if (leftMs > 0) {
            nextAfterMs = Math.min(nextAfterMs, leftMs);
        } else {
            expired.add(topic);
        }
    }

    /** The mark goes LAST, so that the next pass continues after a failure. */
    private void remove(StoreKeys.TopicFolder topic) throws StoreException {
        Deletions deletions = new Deletions(store);
        for (String partition : store.children(topic.key()).folders()) {
            for (ObjectStore.Listed object : objects(topic, partition)) {
                deletions.tryDelete(object.key());
            }
        }
        deletions.requireNoFailure();
        store.delete(topic.deletionMark());
        LOG.info("removed the deleted topic={} id={} from the store", topic.name(), topic.id());
    }
}
