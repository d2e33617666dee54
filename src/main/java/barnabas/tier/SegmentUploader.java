package barnabas.tier;

import barnabas.log.ClosedSegment;
import barnabas.log.LogView;
import barnabas.model.BrokerId;
import barnabas.model.LeaderEpochs;
import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Uploads the segments of a partition, and confirms their copies. Used by one thread at a time, which it blocks. */
final class SegmentUploader {
    private final TieredStorage shared;
    private final ObjectStore store;
    private final StoreKeys keys;
    private final PartitionId partition;
    private final ListingCache list;
    private final CopyCheck copies;
    private final LeaderEpochs epochs;
    private final SegmentDeleter deleter;

    /** When the first of the uploads failed that have failed in a row. Null after a success. */
    private volatile @Nullable Long failingSinceNanos;

    SegmentUploader(
            TieredStorage shared,
            RemoteReader reader,
            ListingCache list,
            CopyCheck copies,
            LeaderEpochs epochs,
            SegmentDeleter deleter) {
        this.deleter = deleter;
        this.shared = shared;
        this.store = reader.store();
        this.keys = reader.keys();
        this.partition = reader.partition();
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
        ListingCache.Known listed = list.current();
        LogOffsets offsets = list.offsets();
        if (!listed.hasStart()) {
            // Also without a segment, because a restore learns the number of partitions from their folders.
            Position start = new Position(epochs.own(), offsets.logStart());
            store.put(keys.start(partition, start), ObjectStore.Content.EMPTY);
            deleter.onStartWritten(start);
            list.startWritten();
        }
        long from = listed.log().nextUpload(Math.max(offsets.localStart(), log.startOffset()));
        ClosedSegment source = ClosedSegment.at(log, from);
        if (source == null || source.endOffset() > lastStableOffset) {
            return from;
        }
        shared.store().probeIfWritesFail(keys.broker(shared.broker().id()));
        Upload upload = Upload.prepare(
                partition,
                log,
                from,
                epochs,
                listed.generation(),
                shared.sizes(),
                shared.broker().clock().millis());
        deleter.onUpload(upload.segment());
        put(upload);
        copies.uploaded(upload.segment());
        list.uploaded(listed, upload.segment());
        return upload.segment().endOffset();
    }

    private void put(Upload upload) throws IOException {
        try {
            store.put(keys.folder(partition) + upload.segment().name(), upload);
            failingSinceNanos = null;
        } catch (StoreException failed) {
            failingSinceNanos = Objects.requireNonNullElse(failingSinceNanos, System.nanoTime());
            throw failed;
        }
    }

    /** The store may refuse only this partition's objects, and then has no outage. Does not block. */
    Duration pauseAfterFailure() {
        Long since = failingSinceNanos;
        return WatchedStore.pauseAfter(since == null ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since));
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
}
