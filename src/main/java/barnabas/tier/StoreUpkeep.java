package barnabas.tier;

import barnabas.config.TieringRows;
import barnabas.metadata.TopicImage;
import barnabas.model.BrokerId;
import barnabas.store.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker's work on the store that belongs to no partition: its own mark (rule U24), and deleted topics (rule U19). No
 * method blocks. Thread-safe.
 */
public final class StoreUpkeep {
    /** Each broker remembers deletions, because it may become the controller before they are marked. */
    private static final int DELETIONS_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(StoreUpkeep.class);

    /** What the broker knows of its cluster. */
    public record Cluster(BooleanSupplier isController, Predicate<Uuid> hasTopic) {}

    /** Work that runs on the store's threads, one run at a time. After a failure, it is still due. */
    private final class Job {
        private final Callable<Duration> work;
        private boolean running;
        private boolean requested = true;
        private long dueNanos;

        /** @param work returns when it is due again */
        Job(Callable<Duration> work) {
            this.work = work;
        }

        synchronized void request() {
            requested = true;
        }

        synchronized void beginIfDue() {
            if (!running && (requested || System.nanoTime() - dueNanos >= 0)) {
                running = true;
                requested = false;
                storage.upkeep().call(work).whenComplete(this::onEnded);
            }
        }

        private synchronized void onEnded(@Nullable Duration pause, @Nullable Throwable failure) {
            running = false;
            dueNanos = System.nanoTime() + (pause == null ? storage.upkeepPause() : pause).toNanos();
            if (failure != null && !(failure instanceof StoreException)) { // the store reports its own
                LOG.warn("the upkeep of the store has failed: {}", failure.toString());
            }
        }
    }

    private final TieredStorage storage;
    private final Cluster cluster;
    private final Duration presenceInterval;
    private final Duration keepDeleted;
    private final Job presence = new Job(this::refreshPresence);
    private final Job sweeping = new Job(this::sweep);
    private final Set<Uuid> deleted = new LinkedHashSet<>();
    private volatile boolean probed;
    private volatile List<BrokerId> absentBrokers = List.of();
    private volatile List<BrokerId> notSharedWith = List.of();
    private volatile List<String> unknownTopics = List.of();

    /** @param presenceInterval how often the broker looks for its mark, because the store may have been replaced */
    public StoreUpkeep(TieredStorage storage, Cluster cluster, Duration presenceInterval, Duration keepDeleted) {
        this.storage = storage;
        this.cluster = cluster;
        this.presenceInterval = presenceInterval;
        this.keepDeleted = keepDeleted;
    }

    /** Begins what is due. Call this every few seconds, AFTER the broker has read the past of the metadata log. */
    public void tick() {
        if (storage.store().needsProbe()) {
            probed = false;
            presence.request();
        }
        presence.beginIfDue();
        if (cluster.isController().getAsBoolean()) {
            sweeping.beginIfDue();
        } else {
            unknownTopics = List.of();
            sweeping.request();
        }
    }

    private Duration refreshPresence() throws IOException {
        if (!probed) {
            storage.presence().probe();
            probed = true;
        }
        // A broker that has just started may not have written its mark yet, so it has to be missing twice.
        List<BrokerId> before = absentBrokers;
        absentBrokers = storage.presence().refresh();
        notSharedWith = absentBrokers.stream().filter(before::contains).toList();
        return absentBrokers.isEmpty() ? presenceInterval : Duration.ZERO;
    }

    private Duration sweep() throws IOException {
        TopicSweep.Result result = new TopicSweep(
                        storage.store(), storage.broker().clock(), keepDeleted)
                .run(storage.keys(), this::stateOf);
        unknownTopics = result.unknown();
        return result.nextAfter();
    }

    private synchronized TopicSweep.TopicState stateOf(Uuid topicId) {
        if (cluster.hasTopic().test(topicId)) {
            return TopicSweep.TopicState.EXISTS;
        }
        return deleted.contains(topicId) ? TopicSweep.TopicState.DELETED : TopicSweep.TopicState.UNKNOWN;
    }

    /**
     * The deletion of a topic is committed. One that was tiered only in the past waits for the hourly pass.
     *
     * @param former null if the broker's last image did not have it
     */
    public void topicDeleted(Uuid topicId, @Nullable TopicImage former) {
        synchronized (this) {
            deleted.add(topicId);
            if (deleted.size() > DELETIONS_MAX) {
                deleted.remove(deleted.iterator().next());
            }
        }
        if (former != null) {
            storage.traffic().remove(former.name());
        }
        if (former == null || TieringRows.ENABLED.ofTopic(former.configs()) != null) {
            sweeping.request();
        }
    }

    public StoreHealth health() {
        // Without a store, no request can succeed. So the failure ends when the broker no longer needs one.
        boolean hasEnded = !storage.hasStore() && storage.store().needsProbe();
        return new StoreHealth(
                storage.hasStore() ? storage.store().toString() : null,
                hasEnded ? null : storage.store().failure(),
                notSharedWith,
                unknownTopics,
                Map.copyOf(storage.traffic()));
    }
}
