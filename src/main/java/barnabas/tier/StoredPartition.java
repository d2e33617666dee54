package barnabas.tier;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A partition as the store alone shows it (rule U28).
 *
 * @param histories at least one, the oldest first. There are more after records were lost that had been uploaded
 * @param hasCollision whether two histories have other records in the same epoch, and no recovery has chosen one
 * @param highestEpoch the epoch of the latest leader that has written to the store
 */
public record StoredPartition(int number, List<StoredHistory> histories, boolean hasCollision, int highestEpoch) {

    /** Reads blocks where segments overlap. Blocks. */
    static StoredPartition of(RemoteReader reader, PartitionListing listing) throws IOException {
        long logStart = listing.logStart();
        Histories found = new Histories(listing.segments(), logStart, new SegmentComparison(reader)::between);
        List<RemoteLog> paths = found.paths();
        List<StoredHistory> histories = new ArrayList<>();
        for (RemoteLog path : paths) {
            histories.add(
                    new StoredHistory(reader, logStart, histories.size() + 1, path, found.exclusiveTo(path, paths)));
        }
        return new StoredPartition(
                reader.partition().partition(), histories, found.hasCollision(paths), listing.highestEpoch());
    }

    public StoredHistory newest() {
        return histories.getLast();
    }

    /** The history with this number, or the newest one if the partition has fewer. */
    public StoredHistory history(int wanted) {
        return histories.get(Math.min(wanted, histories.size()) - 1);
    }
}
