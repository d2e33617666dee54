package barnabas.tier;

import barnabas.store.ObjectStore;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The objects in the folder of a partition, whether they belong to its log or not.
 *
 * @param starts the offsets of its objects {@code start-OFFSET}
 */
record PartitionListing(List<RemoteSegment> segments, NavigableSet<Long> starts) {

    static PartitionListing of(List<ObjectStore.Listed> objects) {
        List<RemoteSegment> segments = new ArrayList<>();
        NavigableSet<Long> starts = new TreeSet<>();
        for (ObjectStore.Listed object : objects) {
            RemoteSegment segment = RemoteSegment.of(object);
            if (segment != null) {
                segments.add(segment);
            }
            StoreKeys.startOffset(object.key()).ifPresent(starts::add);
        }
        return new PartitionListing(segments, starts);
    }

    /** The log start that a leader has noted last. Without a note, missing records count as lost and not as deleted. */
    long logStart() {
        return starts.isEmpty() ? 0 : starts.last();
    }
}
