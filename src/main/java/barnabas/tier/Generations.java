package barnabas.tier;

import barnabas.model.LeaderEpochs;
import barnabas.store.ObjectStore;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Removes the copies of local records from the store when tiering is switched off (rule U34). A deletion can arrive when
 * tiering is on again. So a new generation begins first, whose leaders neither adopt the older segments nor use their
 * names. Used by one thread at a time, where it blocks.
 */
final class Generations {
    private final RemoteReader reader;
    private final RemoteList list;
    private final LeaderEpochs epochs;
    private final BooleanSupplier areSupported;

    Generations(RemoteReader reader, RemoteList list, LeaderEpochs epochs, BooleanSupplier areSupported) {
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
        return areSupported() && list.current().local().stream().anyMatch(this::isCopy);
    }

    /** What a lost history has uploaded stays, so that it can be restored. */
    private boolean isCopy(RemoteSegment segment) {
        LogOffsets log = list.offsets();
        return segment.endOffset() > log.localStart() && log.hasCommitted(segment.end(), epochs);
    }

    /** Returns a generation that the store has recorded, and that is above those of all listed segments. */
    int beginNext() throws IOException {
        int next = list.load().generation() + 1;
        reader.store().put(reader.keys().generation(reader.partition(), next), ObjectStore.Content.EMPTY);
        list.markOutdated();
        return next;
    }

    /** See {@link RemotePartition#deleteCopiesBefore}. */
    int deleteCopiesBefore(int generation) throws IOException {
        PartitionListing listing = reader.listFolder();
        list.markOutdated();
        for (RemoteSegment segment : listing.segments()) {
            if (segment.generation() < generation && isCopy(segment)) {
                reader.store().delete(reader.keys().folder(reader.partition()) + segment.name());
            }
        }
        for (int older : listing.generations().headSet(generation)) {
            reader.store().delete(reader.keys().generation(reader.partition(), older));
        }
        return generation;
    }
}
