package barnabas.management.tiering;

import barnabas.management.tiering.TieringViews.TieredPartition;
import barnabas.tier.ReaderWait;

/** Says why a reader waits for the store, for {@code barnabas doctor} and {@code barnabas why} (rule U36). */
public record WaitingReader(String finding, String remedy) {
    /** The partition must have a reader that waits. */
    public static WaitingReader of(TieredPartition partition) {
        String wait = "a reader of " + partition.topic() + "-" + partition.partition() + " has waited for "
                + partition.readerWaitMs() / 1000 + " s, because ";
        if (ReaderWait.Cause.CACHE.label().equals(partition.readerWaitsFor())) {
            return new WaitingReader(
                    wait + "other readers of old records fill the cache", "raise tiering.cache-bytes on its leader");
        }
        if (ReaderWait.Cause.LINK.label().equals(partition.readerWaitsFor())) {
            return new WaitingReader(
                    wait + "earlier loads from the store have not ended",
                    "check the store and the link to it, or read fewer partitions at once");
        }
        return new WaitingReader(wait + "the store is slow or fails", "check the store and the link to it");
    }
}
