package barnabas.tier;

import barnabas.log.LogView;
import barnabas.model.LeaderEpochs;
import barnabas.store.ObjectStore;
import barnabas.tier.SegmentComparison.Depth;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Removes the copies of local records from the store when tiering is switched off (rule U34). A deletion can arrive
 * when tiering is on again. So a new generation begins first, whose leaders neither adopt the older segments nor use
 * their names. Used by one thread at a time, where it blocks.
 */
final class Generations {
    private final RemoteReader reader;
    private final ListingCache list;
    private final LeaderEpochs epochs;
    private final BooleanSupplier areSupported;

    /**
     * The names of segments that have positions of this log, but other records. They stay, so that they can be
     * restored.
     */
    private final Set<String> ofLostHistory = new HashSet<>();

    Generations(RemoteReader reader, ListingCache list, LeaderEpochs epochs, BooleanSupplier areSupported) {
        this.reader = reader;
        this.list = list;
        this.epochs = epochs;
        this.areSupported = areSupported;
    }

    /** Brokers of older versions would ignore the generations. */
    boolean areSupported() {
        return areSupported.getAsBoolean();
    }

    boolean hasCopies() throws IOException {
        return areSupported()
                && list.current().aboveLocalStart().stream().anyMatch(each -> mayBeCopy(each, list.offsets()));
    }

    private boolean mayBeCopy(RemoteSegment segment, LogOffsets log) {
        return segment.endOffset() > log.localStart()
                && segment.endOffset() <= log.lastStableOffset()
                && log.hasCommitted(segment.end(), epochs)
                && !ofLostHistory.contains(segment.name());
    }

    private boolean isOfLostHistory(RemoteSegment segment, LogView log) throws IOException {
        try {
            return new SegmentComparison(reader)
                    .withLog(segment, log, Depth.SIZE_AND_LAST_BLOCK)
                    .isOfTwoHistories();
        } catch (RemoteDamageException damage) {
            return true; // in doubt, because its other blocks can be the only copy
        }
    }

    /** Returns a generation that the store has recorded, and that is above those of all listed segments. */
    int beginNext() throws IOException {
        int next = list.load().generation() + 1;
        reader.store().put(reader.keys().generation(reader.partition(), next), ObjectStore.Content.EMPTY);
        list.markOutdated();
        return next;
    }

    /** See {@link RemotePartition#deleteCopiesBefore}. */
    int deleteCopiesBefore(int generation, LogView log) throws IOException {
        PartitionListing listing = reader.listFolder();
        list.markOutdated();
        int deleted = 0;
        for (RemoteSegment segment : listing.segments()) {
            // The log may have grown beyond the view, and a segment there cannot be compared.
            if (segment.generation() >= generation
                    || !mayBeCopy(segment, list.offsets().upTo(log.endOffset()))) {
                continue;
            }
            if (isOfLostHistory(segment, log)) {
                ofLostHistory.add(segment.name());
            } else {
                reader.store().delete(reader.keys().folder(reader.partition()) + segment.name());
                deleted++;
            }
        }
        for (int older : listing.generations().headSet(generation)) {
            reader.store().delete(reader.keys().generation(reader.partition(), older));
        }
        return deleted;
    }
}
