package barnabas.tier;

import barnabas.events.Events;
import barnabas.log.WallClock;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import barnabas.store.ObjectStore;
import java.time.Duration;
import java.util.function.Supplier;

/** The store of a broker, and what its tiered partitions share. It costs nothing until one of them leads. Thread-safe. */
public final class TieredStorage {
    private static final int UPKEEP_THREADS = 4;

    /**
     * The parts of the broker that tiered storage uses.
     *
     * @param clusterId is asked only when the cluster exists
     */
    public record Broker(Supplier<String> clusterId, Events events, WallClock clock) {}

    private final Broker broker;
    private final WatchedStore store;
    private final Upload.Sizes sizes;
    private final StoreThreads upkeep = new StoreThreads("barnabas-store-upkeep-", UPKEEP_THREADS);

    public TieredStorage(ObjectStore store, Broker broker) {
        this(store, broker, Upload.Sizes.DEFAULT);
    }

    TieredStorage(ObjectStore store, Broker broker, Upload.Sizes sizes) {
        this.broker = broker;
        this.store = new WatchedStore(store, broker.events(), broker.clock());
        this.sizes = sizes;
    }

    /** The remote side of a partition, for one leadership. The leader has committed all that it has inherited. */
    public RemotePartition lead(PartitionId partition, LeaderEpochs epochs, LogOffsets offsets) {
        return new RemotePartition(this, partition, epochs, offsets);
    }

    /** How long a partition waits after its upkeep has failed. */
    public Duration upkeepPause() {
        return store.upkeepPause();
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

    StoreThreads upkeep() {
        return upkeep;
    }
}
