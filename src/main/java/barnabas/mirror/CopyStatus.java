package barnabas.mirror;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far a leader has copied its partition.
 *
 * @param waitsFor why it copies nothing now; null while it copies
 * @param sourceEnd the source's high watermark in its last response; -1 before the first one
 * @param idleMs for how long responses have had this high watermark, or {@link #NOT_COMPARED}
 * @param offsetsPerSecond how fast the lag shrinks
 * @param lagMs see {@link Lag}; -1 if it is not known
 * @param sourceAgeMs the time since that response. A broker of release 0.3.0 sends 0
 * @param schemaIds see {@link CopyPosition}
 */
public record CopyStatus(
        @Nullable String waitsFor,
        long sourceStart,
        long sourceEnd,
        long idleMs,
        double offsetsPerSecond,
        long lagMs,
        long sourceAgeMs,
        List<Integer> schemaIds) {
    /** The source may have changed since its last response, and the last batch is still to be compared (rule Y12). */
    static final long NOT_COMPARED = -1;

    public CopyStatus {
        schemaIds = schemaIds == null ? List.of() : schemaIds;
    }

    public static CopyStatus waiting(String reason) {
        return new CopyStatus(reason, -1, -1, 0, 0, -1, 0, List.of());
    }

    public CopyStatus withSchemaIds(List<Integer> ids) {
        return new CopyStatus(waitsFor, sourceStart, sourceEnd, idleMs, offsetsPerSecond, lagMs, sourceAgeMs, ids);
    }

    public CopyStatus waitingFor(String reason) {
        return new CopyStatus(reason, sourceStart, sourceEnd, idleMs, offsetsPerSecond, lagMs, sourceAgeMs, schemaIds);
    }

    public CopyStatus notCompared() {
        return new CopyStatus(
                waitsFor, sourceStart, sourceEnd, NOT_COMPARED, offsetsPerSecond, lagMs, sourceAgeMs, schemaIds);
    }
}
