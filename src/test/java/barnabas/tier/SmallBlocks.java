package barnabas.tier;

import barnabas.store.ObjectStore;

/** Tiered storage in which a few batches fill a block, and a few blocks a segment or the cache. */
public final class SmallBlocks {
    public static final int BLOCK_BYTES = 300;

    private SmallBlocks() {}

    public static TieredStorage storage(ObjectStore store, TieredStorage.Broker broker) {
        return new TieredStorage(store, broker, 16_000, new Upload.Sizes(800, BLOCK_BYTES));
    }

    public static long fetchedBytes(TieredStorage storage) {
        return storage.traffic().values().stream()
                .mapToLong(topic -> topic.fetchedBytes().sum())
                .sum();
    }
}
