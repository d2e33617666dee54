package barnabas.tier;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.events.Events;
import barnabas.log.WallClock;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import barnabas.store.NoStore;
import barnabas.store.ObjectStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;

/**
 * The store of a broker, and what its tiered partitions share. It costs nothing until one of them leads. Thread-safe.
 */
public final class TieredStorage {
    private static final int READ_THREADS = 16;
    private static final int UPKEEP_THREADS = 4;
    private static final Duration HANGS_AFTER = Duration.ofMinutes(1);

    /** Footers have a part of the cache for themselves, so that a block never waits for the room of its own footer. */
    private static final int FOOTERS_DIVISOR = 8;

    /** So have the pieces that slow readers keep. Otherwise the blocks of fast readers would push them out. */
    private static final int PIECES_DIVISOR = 4;

    /** The list of a block's pieces takes about 1 KiB, so all lists add a sixty-fourth to the cache. */
    private static final int CACHE_BYTES_PER_UNFINISHED_BLOCK = 64 << 10;

    private static final int UNFINISHED_BLOCKS_MIN = 16;

    /**
     * The parts of the broker that tiered storage uses.
     *
     * @param clusterId is asked only when the cluster exists
     * @param online the brokers that are alive
     * @param confirmSwitchedOff asks the controller whether a topic is to lose its remote records (rule U20)
     * @param featureLevel the level that the cluster uses
     */
    public record Broker(
            BrokerId id,
            Supplier<String> clusterId,
            Supplier<List<BrokerId>> online,
            Function<Uuid, CompletionStage<Boolean>> confirmSwitchedOff,
            IntSupplier featureLevel,
            Events events,
            WallClock clock) {}

    private final Broker broker;
    private final WatchedStore store;
    private final Upload.Sizes sizes;
    private final StorePresence presence;
    private final StoreThreads upkeep = new StoreThreads("barnabas-store-upkeep-", UPKEEP_THREADS);
    private final LoadCache.Loads loads;
    private final LoadCache<Footer> footers;
    private final LoadCache<LoadedBlock> blocks;
    private final LoadCache<LoadedBlock> pieces;
    private final UnfinishedBlocks unfinishedBlocks;
    private final boolean hasStore;
    private final Map<String, StoreTraffic> traffic = new ConcurrentHashMap<>();

    public TieredStorage(ObjectStore store, Broker broker, long cacheBytes) {
        this(store, broker, cacheBytes, Upload.Sizes.DEFAULT);
    }

    TieredStorage(ObjectStore store, Broker broker, long cacheBytes, Upload.Sizes sizes) {
        this.broker = broker;
        this.store = new WatchedStore(store, broker.events(), broker.clock(), HANGS_AFTER);
        this.sizes = sizes;
        this.hasStore = !(store instanceof NoStore);
        this.presence = new StorePresence(this.store, broker);
        this.loads = new StoreLoads(new StoreThreads("barnabas-store-read-", READ_THREADS), this.store);
        long footerBytes = cacheBytes / FOOTERS_DIVISOR;
        long pieceBytes = cacheBytes / PIECES_DIVISOR;
        this.footers = new LoadCache<>(footerBytes, loads, System::nanoTime);
        this.pieces = new LoadCache<>(pieceBytes, loads, System::nanoTime);
        this.blocks = new LoadCache<>(cacheBytes - footerBytes - pieceBytes, loads, System::nanoTime);
        this.unfinishedBlocks = new UnfinishedBlocks(
                (int) Math.max(UNFINISHED_BLOCKS_MIN, cacheBytes / CACHE_BYTES_PER_UNFINISHED_BLOCK),
                sizes.blockBytes());
    }

    private record StoreLoads(StoreThreads threads, WatchedStore store) implements LoadCache.Loads {
        @Override
        public <T> CompletionStage<T> call(Callable<T> load) {
            return threads.call(load);
        }

        @Override
        public void afterPause(Runnable next) {
            after(store.readPause(), next);
        }

        @Override
        public void after(Duration delay, Runnable next) {
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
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

    public boolean hasStore() {
        return hasStore;
    }

    /** Completes with true only if the topic was switched off at some moment AFTER this call (rule U20). */
    public CompletionStage<Boolean> confirmSwitchedOff(Uuid topicId) {
        return broker.confirmSwitchedOff().apply(topicId);
    }

    /** How long upkeep waits after it has failed. */
    Duration upkeepPause() {
        return store.upkeepPause();
    }

    void reportDamage(PartitionId partition, RemoteDamageException damage) {
        broker.events()
                .emit(Event.of(EventKind.REMOTE_DAMAGED, broker.clock().millis(), String.valueOf(damage.getMessage()))
                        .at(partition.topic(), partition.partition()));
    }

    boolean hasGenerations() {
        return broker.featureLevel().getAsInt() >= FeatureLevel.STORE_GENERATIONS;
    }

    Broker broker() {
        return broker;
    }

    WatchedStore store() {
        return store;
    }

    ObjectStore storeOf(String topic) {
        return new CountedStore(store, traffic.computeIfAbsent(topic, first -> new StoreTraffic()));
    }

    Map<String, StoreTraffic> traffic() {
        return traffic;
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

    LoadCache<LoadedBlock> pieces() {
        return pieces;
    }

    UnfinishedBlocks unfinishedBlocks() {
        return unfinishedBlocks;
    }
}
