package barnabas.broker.mirror;

import org.jspecify.annotations.Nullable;

/**
 * How far a leader has copied its partition.
 *
 * @param waitsFor why it copies nothing now; null while it copies
 * @param sourceEnd the source's high watermark in its last response; -1 before the first one
 * @param offsetsPerSecond how fast the lag shrinks
 */
public record CopyStatus(@Nullable String waitsFor, long sourceStart, long sourceEnd, double offsetsPerSecond) {
    public static CopyStatus waiting(String reason) {
        return new CopyStatus(reason, -1, -1, 0);
    }

    /** The offsets that a copy with this end lacks, as far as the source still has them. */
    public long lagAt(long end) {
        return lag(sourceStart, sourceEnd, end);
    }

    static long lag(long sourceStart, long sourceEnd, long end) {
        return Math.max(0, sourceEnd - Math.max(sourceStart, end));
    }

    public CopyStatus waitingFor(String reason) {
        return new CopyStatus(reason, sourceStart, sourceEnd, offsetsPerSecond);
    }
}
