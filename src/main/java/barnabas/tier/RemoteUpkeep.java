package barnabas.tier;

import barnabas.log.ClosedSegment;
import barnabas.log.LogView;
import barnabas.model.BrokerId;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.store.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** Uploads and deletes the segments of a partition. Each method blocks. Used by one thread at a time. */
final class RemoteUpkeep {
    /** An upload of a former leader can arrive after the objects around it were deleted. */
    private static final Duration DELETES_AGAIN_AFTER = Duration.ofDays(1);

    private final TieredStorage shared;
    private final ObjectStore store;
    private final StoreKeys keys;
    private final PartitionId partition;
    private final RemoteReader reader;
    private final RemoteList list;
    private final CopyCheck copies;
    private final LeaderEpochs epochs;
    private long deletedBelow;
    private long deletedNanos;

    RemoteUpkeep(TieredStorage shared, RemoteReader reader, RemoteList list, CopyCheck copies, LeaderEpochs epochs) {
        this.shared = shared;
        this.store = reader.store();
        this.keys = reader.keys();
        this.partition = reader.partition();
        this.reader = reader;
        this.list = list;
        this.copies = copies;
        this.epochs = epochs;
    }

    /** Completes as {@link RemotePartition#upload} does. */
    long upload(LogView log, long lastStableOffset) throws IOException {
        return switch (copies.run(log)) {
            case PASSED -> uploadNext(log, lastStableOffset);
            case UNFINISHED -> RemotePartition.UNKNOWN;
            case STOPPED -> RemotePartition.NO_UPLOAD;
        };
    }

    /** Rule U7. */
    private long uploadNext(LogView log, long lastStableOffset) throws IOException {
        RemoteList.Known listed = list.current();
        LogOffsets offsets = list.offsets();
        if (!listed.hasStart()) {
            // Also without a segment, because a restore learns the number of partitions from their folders.
            store.put(keys.start(partition, new Position(epochs.own(), offsets.logStart())), ObjectStore.Content.EMPTY);
            list.startWritten();
        }
        long from = listed.log().nextUpload(Math.max(offsets.localStart(), log.startOffset()));
        ClosedSegment source = ClosedSegment.at(log, from);
        if (source == null || source.endOffset() > lastStableOffset) {
            return from;
        }
        Upload upload = Upload.prepare(
                partition,
                log,
                from,
                epochs,
                listed.generation(),
                shared.sizes(),
                shared.broker().clock().millis());
        store.put(keys.folder(partition) + upload.segment().name(), upload);
        copies.uploaded(upload.segment());
        list.uploaded(listed, upload.segment());
        return upload.segment().endOffset();
    }

    /**
     * Rule U8: the last local copy goes only if the store has just shown an object with the same bytes. Returns the
     * highest end of a remote segment up to which that holds, {@code due} at most.
     *
     * @param replicas the brokers with a replica
     */
    long confirmBelow(LogView log, long due, Set<BrokerId> replicas) throws IOException {
        long confirmed = list.offsets().localStart();
        if (!shared.presence().isSharedBy(replicas) || copies.run(log) != CopyCheck.Result.PASSED) {
            return confirmed;
        }
        long limit = Math.min(due, copies.uncomparedFrom());
        for (RemoteSegment segment : list.current().log().from(confirmed).segments()) {
            if (segment.baseOffset() > confirmed || segment.endOffset() > limit || !copies.confirm(segment, log)) {
                break;
            }
            confirmed = segment.endOffset();
        }
        return confirmed;
    }

    /** Rule U16: the start is written BEFORE objects are deleted, so that a restore does not take them for lost. */
    long deleteBelow(long logStart) throws IOException {
        if (logStart <= deletedBelow && System.nanoTime() - deletedNanos < DELETES_AGAIN_AFTER.toNanos()) {
            return logStart;
        }
        PartitionListing listing = reader.listFolder();
        Position own = new Position(epochs.own(), logStart);
        Position noted =
                listing.starts().isEmpty() ? Position.START : listing.starts().last();
        // A topic that was never tiered can have remote.log.delete.on.disable too, and gets no folder for that.
        boolean isInStore = !listing.starts().isEmpty() || !listing.segments().isEmpty();
        if (isInStore && noted.compareTo(own) < 0 && noted.endOffset() != logStart) {
            store.put(keys.start(partition, own), ObjectStore.Content.EMPTY);
            noted = own;
        }
        for (RemoteSegment segment : listing.segments()) {
            if (segment.endOffset() <= logStart) {
                store.delete(keys.folder(partition) + segment.name());
            }
        }
        for (Position start : listing.starts().headSet(noted)) {
            store.delete(keys.start(partition, start));
        }
        deletedBelow = logStart;
        deletedNanos = System.nanoTime();
        return logStart;
    }
}
