package barnabas.tier;

import barnabas.model.Position;
import barnabas.store.ObjectStore;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One object with the batches between two positions (rule U1). Its name says all of this, so a listing of the store is
 * the list of segments.
 *
 * @param newestMs the newest timestamp of its records; -1 if they have none
 * @param batchBytes the size of the batches. The footer follows them
 * @param uploaderEpoch makes the names of two leaders differ
 * @param generation makes the names before and after a switch off differ (rule U34)
 * @param objectBytes the size with the footer
 */
public record RemoteSegment(
        Position base,
        Position end,
        long newestMs,
        int batchBytes,
        int uploaderEpoch,
        int generation,
        long objectBytes,
        long storedMs) {
    private static final Pattern NAME =
            Pattern.compile("(\\d{20})_(\\d{20})_(-?\\d+)_(-?\\d+)_(-?\\d+)_(\\d+)_(\\d+)(?:_(\\d+))?\\.segment");

    /** Null if the object is no segment. */
    static @Nullable RemoteSegment of(ObjectStore.Listed object) {
        String name = StoreKeys.name(object.key());
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return null;
        }
        try {
            RemoteSegment segment = new RemoteSegment(
                    new Position(Integer.parseInt(parts.group(3)), Long.parseLong(parts.group(1))),
                    new Position(Integer.parseInt(parts.group(4)), Long.parseLong(parts.group(2))),
                    Long.parseLong(parts.group(5)),
                    Integer.parseInt(parts.group(6)),
                    Integer.parseInt(parts.group(7)),
                    parts.group(8) == null ? 0 : Integer.parseInt(parts.group(8)),
                    object.sizeBytes(),
                    object.storedMs());
            boolean isPossible =
                    segment.baseOffset() < segment.endOffset() && segment.base.epoch() <= segment.end.epoch();
            return isPossible && segment.name().equals(name) ? segment : null;
        } catch (NumberFormatException tooLarge) {
            return null;
        }
    }

    public long baseOffset() {
        return base.endOffset();
    }

    public long endOffset() {
        return end.endOffset();
    }

    boolean overlaps(RemoteSegment other) {
        return baseOffset() < other.endOffset() && other.baseOffset() < endOffset();
    }

    /** The forced recoveries before its upload. */
    int recoveries() {
        return Position.recoveriesBefore(uploaderEpoch);
    }

    /** The names of a partition's segments are in the order of their base offsets. */
    public String name() {
        return String.format(
                Locale.ROOT,
                "%020d_%020d_%d_%d_%d_%d_%d%s.segment",
                baseOffset(),
                endOffset(),
                base.epoch(),
                end.epoch(),
                newestMs,
                batchBytes,
                uploaderEpoch,
                generation == 0 ? "" : "_" + generation);
    }
}
