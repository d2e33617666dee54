package barnabas.tier;

import barnabas.model.PartitionId;
import barnabas.model.Position;
import barnabas.store.ObjectStore;
import barnabas.store.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the segments of a partition that lie below its log start (rule U16). It remembers the folder, because a
 * listing for each move of the log start would cost more with each segment. Used by one thread at a time.
 */
final class SegmentDeleter {
    /** An upload of a former leader can arrive after the listing. */
    private static final Duration LISTED_EVERY = Duration.ofDays(1);

    /** After so many, other partitions get the thread. */
    static final int SEGMENTS_PER_TURN = 100;

    private final RemoteReader reader;
    private final StoreKeys keys;
    private final PartitionId partition;
    private final int leaderEpoch;

    /** Those of all histories. It is empty before the first listing. */
    private final NavigableSet<RemoteSegment> segments =
            new TreeSet<>(Comparator.comparingLong(RemoteSegment::endOffset).thenComparing(RemoteSegment::name));

    private final NavigableSet<Position> starts = new TreeSet<>();

    /** The next turn begins behind it, so that objects that always fail do not use up each turn. Null after the last. */
    private @Nullable RemoteSegment lastTried;

    private boolean hasListed;
    private long listedNanos;

    SegmentDeleter(RemoteReader reader, int leaderEpoch) {
        this.reader = reader;
        this.keys = reader.keys();
        this.partition = reader.partition();
        this.leaderEpoch = leaderEpoch;
    }

    /** Call this BEFORE the upload, because one that fails may still be stored. */
    void onUpload(RemoteSegment segment) {
        if (hasListed) {
            segments.add(segment);
        }
    }

    void onStartWritten(Position start) {
        starts.add(start);
    }

    /** Takes one turn, and returns whether further segments are due. Blocks. */
    boolean deleteSomeBelow(long logStart) throws IOException {
        listIfDue();
        writeStart(logStart);
        Deletions deletions = new Deletions(reader.store());
        int deleted = 0;
        NavigableSet<RemoteSegment> untried = lastTried == null ? segments : segments.tailSet(lastTried, false);
        for (Iterator<RemoteSegment> all = untried.iterator(); all.hasNext(); ) {
            RemoteSegment segment = all.next();
            if (segment.endOffset() > logStart) {
                break;
            }
            if (deleted == SEGMENTS_PER_TURN) {
                return true;
            }
            lastTried = segment;
            if (deletions.tryDelete(keys.folder(partition) + segment.name())) {
                all.remove();
                deleted++;
            }
        }
        lastTried = null;
        for (Position older : starts.isEmpty() ? List.<Position>of() : List.copyOf(starts.headSet(starts.last()))) {
            if (deletions.tryDelete(keys.start(partition, older))) {
                starts.remove(older);
            }
        }
        deletions.requireNoFailure();
        return false;
    }

    private void listIfDue() throws StoreException {
        if (!hasListed || System.nanoTime() - listedNanos >= LISTED_EVERY.toNanos()) {
            PartitionListing listing = reader.listFolder();
            segments.clear();
            segments.addAll(listing.segments());
            starts.clear();
            starts.addAll(listing.starts());
            hasListed = true;
            listedNanos = System.nanoTime();
        }
    }

    /** The start is written BEFORE objects are deleted, so that a restore does not take them for lost. */
    private void writeStart(long logStart) throws IOException {
        Position own = new Position(leaderEpoch, logStart);
        Position noted = starts.isEmpty() ? Position.START : starts.last();
        // A topic that was never tiered can have remote.log.delete.on.disable too, and gets no folder for that.
        boolean isInStore = !starts.isEmpty() || !segments.isEmpty();
        if (isInStore && noted.compareTo(own) < 0 && noted.endOffset() != logStart) {
            reader.store().put(keys.start(partition, own), ObjectStore.Content.EMPTY);
            starts.add(own);
        }
    }
}
