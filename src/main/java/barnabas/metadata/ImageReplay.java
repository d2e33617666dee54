package barnabas.metadata;

import barnabas.metadata.MetadataRecord.SnapshotBegun;
import barnabas.metadata.MetadataRecord.SnapshotEnded;
import barnabas.metadata.MetadataRecord.TopicDeleted;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replays the metadata log into an image, beginning with the log's first record or with any snapshot (rule M8). A
 * complete snapshot replaces the image only if records before it were skipped, because otherwise the image has the same
 * content already. An incomplete snapshot, which a failed controller has left, has no effect.
 */
public final class ImageReplay {
    private MetadataImage image = MetadataImage.EMPTY;
    /** Whether nothing is missing below what was replayed. */
    private boolean whole = true;

    private @Nullable MetadataImage building;
    private int built;
    private long buildingBytes;
    private long snapshotBytes;
    private long bytesSince;

    /** Called if the records after those that were replayed are no longer in the log. A snapshot must follow. */
    public void markGap() {
        whole = false;
        building = null;
    }

    /**
     * Whether {@link #image} contains everything that was replayed. False from {@link #markGap} until the end of a
     * snapshot.
     */
    public boolean isWhole() {
        return whole;
    }

    public MetadataImage image() {
        return image;
    }

    /** Size of the records after the newest complete snapshot, or after the log's beginning. */
    public long bytesSinceSnapshot() {
        return bytesSince;
    }

    /** Size of the newest complete snapshot, 0 if there is none. */
    public long snapshotBytes() {
        return snapshotBytes;
    }

    /**
     * Replays the next record of the log.
     *
     * @param ofSnapshot whether the record is marked as part of a snapshot
     * @param bytes size of the record
     * @return the changes, in order. Usually this is the record itself. When a snapshot ends after {@link #markGap}, these
     *     are the deletions of topics that it does not contain. Empty while a snapshot is read that is not needed or
     *     not complete
     * @throws IllegalStateException if records are missing in the log
     */
    public List<MetadataRecord> replay(MetadataRecord record, boolean ofSnapshot, int bytes) {
        if (ofSnapshot) {
            return replaySnapshot(record, bytes);
        }
        building = null;
        if (!whole) {
            throw new IllegalStateException("metadata record=" + record + " found where a snapshot must begin");
        }
        bytesSince += bytes;
        image = image.replay(record);
        return List.of(record);
    }

    private List<MetadataRecord> replaySnapshot(MetadataRecord record, int bytes) {
        if (record instanceof SnapshotBegun) {
            building = MetadataImage.EMPTY;
            built = 0;
            buildingBytes = bytes;
            return List.of();
        }
        MetadataImage begun = building;
        if (begun == null) {
            return List.of(); // the rest of a snapshot whose beginning does not count
        }
        buildingBytes += bytes;
        if (!(record instanceof SnapshotEnded ended)) {
            building = begun.replay(record);
            built++;
            return List.of();
        }
        building = null;
        return ended.records() == built ? installSnapshot(begun) : List.of();
    }

    private List<MetadataRecord> installSnapshot(MetadataImage snapshot) {
        snapshotBytes = buildingBytes;
        bytesSince = 0;
        if (whole) {
            return List.of(); // the image has the same content already
        }
        // M4: if a topic was there before and is not in the snapshot, its deletion was committed in between.
        List<MetadataRecord> deletions = new ArrayList<>();
        for (TopicImage topic : image.topics().values()) {
            if (snapshot.topic(topic.id()) == null) {
                deletions.add(new TopicDeleted(topic.id()));
            }
        }
        image = snapshot;
        whole = true;
        return deletions;
    }
}
