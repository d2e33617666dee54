package barnabas.tier;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.log.WallClock;
import barnabas.model.BrokerId;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import barnabas.store.ObjectStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The store of a broker, and what its tiered partitions share. It costs nothing until one of them leads. Thread-safe.
 */
public final class TieredStorage {
    private static final int READ_THREADS = 16;
    private static final int UPKEEP_THREADS = 4;
    private static final Duration HANGS_AFTER = Duration.ofMinutes(1);

    /** Footers have a part of the cache for themselves, so that a block never waits for the room of its own footer. */
    private static final int FOOTERS_DIVISOR = 8;

    /**
     * The parts of the broker that tiered storage uses.
     *
     * @param clusterId is asked only when the cluster exists
     * @param online the brokers that are alive
     */
    public record Broker(
            BrokerId id, Supplier<String> clusterId, Supplier<List<BrokerId>> online, Events events, WallClock clock) {}

    private final Broker broker;
    private final WatchedStore store;
    private final Upload.Sizes sizes;
    private final StorePresence presence;
    private final StoreThreads upkeep = new StoreThreads("barnabas-store-upkeep-", UPKEEP_THREADS);
    private final LoadCache.Loads loads;
    private final LoadCache<Footer> footers;
    private final LoadCache<LoadedBlock> blocks;
    private final AtomicBoolean marking = new AtomicBoolean();

    public TieredStorage(ObjectStore store, Broker broker, long cacheBytes) {
        this(store, broker, cacheBytes, Upload.Sizes.DEFAULT);
    }

    TieredStorage(ObjectStore store, Broker broker, long cacheBytes, Upload.Sizes sizes) {
        this.broker = broker;
        this.store = new WatchedStore(store, broker.events(), broker.clock(), HANGS_AFTER);
        this.sizes = sizes;
        this.presence = new StorePresence(this.store, broker);
        this.loads = new StoreLoads(new StoreThreads("barnabas-store-read-", READ_THREADS), this.store);
        this.footers = new LoadCache<>(cacheBytes / FOOTERS_DIVISOR, loads, System::nanoTime);
        this.blocks = new LoadCache<>(cacheBytes - cacheBytes / FOOTERS_DIVISOR, loads, System::nanoTime);
    }

    private record StoreLoads(StoreThreads threads, WatchedStore store) implements LoadCache.Loads {
        @Override
        public <T> CompletionStage<T> call(Callable<T> load) {
            return threads.call(load);
        }

        @Override
        public void afterPause(Runnable next) {
            CompletableFuture.delayedExecutor(store.readPause().toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(next);
        }
    }

    /**
     * The remote side of a partition, for one leadership. The leader has committed all that it has inherited.
     *
     * @param wake runs on any thread when a load for its readers has ended
     */
    public RemotePartition lead(PartitionId partition, LeaderEpochs epochs, LogOffsets offsets, Runnable wake) {
        return new RemotePartition(this, partition, epochs, offsets, wake);
    }

    /** Shows the other brokers that this one sees the store (rule U24). Does not block. The store reports a failure. */
    public void markPresence() {
        if (marking.compareAndSet(false, true)) {
            upkeep.call(() -> {
                        presence.mark();
                        return true;
                    })
                    .whenComplete((marked, failure) -> marking.set(false));
        }
    }

    /** How long a partition waits after its upkeep has failed. */
    public Duration upkeepPause() {
        return store.upkeepPause();
    }

    void reportDamage(PartitionId partition, RemoteDamageException damage) {
        broker.events()
                .emit(Event.of(EventKind.REMOTE_DAMAGED, broker.clock().millis(), String.valueOf(damage.getMessage()))
                        .at(partition.topic(), partition.partition()));
    }

    Broker broker() {
        return broker;
    }

    WatchedStore store() {
        return store;
    }

    StoreKeys keys() {
        return new StoreKeys(broker.clusterId().get());
    }

    Upload.Sizes sizes() {
        return sizes;
    }

    StorePresence presence() {
        return presence;
    }

    StoreThreads upkeep() {
        return upkeep;
    }

    LoadCache.Loads loads() {
        return loads;
    }

    LoadCache<Footer> footers() {
        return footers;
    }

    LoadCache<LoadedBlock> blocks() {
        return blocks;
    }
}
