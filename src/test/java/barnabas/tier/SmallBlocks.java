package barnabas.tier;

import barnabas.store.ObjectStore;

/** Tiered storage in which a few batches fill a block, and a few blocks a segment or the cache. */
public final class SmallBlocks {
    public static final int BLOCK_BYTES = 300;

    /** The footers' part has room for one footer beside two that are remembered as damaged. */
    private static final int CACHE_BYTES = 20_000;

    private SmallBlocks() {}

    public static TieredStorage storage(ObjectStore store, TieredStorage.Broker broker) {
        return new TieredStorage(store, broker, CACHE_BYTES, new Upload.Sizes(800, BLOCK_BYTES));
    }

    public static long fetchedBytes(TieredStorage storage) {
        return storage.traffic().values().stream()
                .mapToLong(topic -> topic.fetchedBytes().sum())
                .sum();
    }
}
