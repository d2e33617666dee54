package barnabas.tier;

import barnabas.model.Position;
import barnabas.store.ObjectStore;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The objects in the folder of a partition, whether they belong to its log or not.
 *
 * @param starts what its objects {@code start-OFFSET-EPOCH} say
 * @param generations what its objects {@code generation-N} say
 */
record PartitionListing(
        List<RemoteSegment> segments, NavigableSet<Position> starts, NavigableSet<Integer> generations) {

    static PartitionListing of(List<ObjectStore.Listed> objects) {
        List<RemoteSegment> segments = new ArrayList<>();
        NavigableSet<Position> starts = new TreeSet<>();
        NavigableSet<Integer> generations = new TreeSet<>();
        for (ObjectStore.Listed object : objects) {
            RemoteSegment segment = RemoteSegment.of(object);
            if (segment != null) {
                segments.add(segment);
            }
            StoreKeys.startOf(object.key()).ifPresent(starts::add);
            StoreKeys.generationOf(object.key()).ifPresent(generations::add);
        }
        return new PartitionListing(segments, starts, generations);
    }

    /** The generation in which leaders upload now (rule U34). */
    int generation() {
        return segments.stream()
                .mapToInt(RemoteSegment::generation)
                .reduce(generations.isEmpty() ? 0 : generations.last(), Math::max);
    }

    /** The epoch of the latest leader that has written here. */
    int highestEpoch() {
        return segments.stream()
                .mapToInt(RemoteSegment::uploaderEpoch)
                .reduce(starts.isEmpty() ? Position.NO_EPOCH : starts.last().epoch(), Math::max);
    }

    /** The log start that a leader has noted last. Without a note, missing records count as lost and not as deleted. */
    long logStart() {
        return starts.isEmpty() ? 0 : starts.last().endOffset();
    }

    /**
     * Whether a leader has to note its log start. It can be below that of an earlier leader after a forced recovery,
     * and a restore would then skip the records in between.
     */
    boolean misleads(Position ofLeader) {
        return starts.isEmpty() || (starts.last().epoch() < ofLeader.epoch() && logStart() > ofLeader.endOffset());
    }
}
