package barnabas.tier;

import barnabas.model.LeaderEpochs;
import barnabas.model.Position;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which remote segments a leader takes for copies of its local log (rule U32). A candidate is a segment of the
 * current generation that ends above the local start. The caller compares the candidates with the log. Pure, and used
 * by one thread at a time.
 */
final class Adoption {
    /** A candidate that is no copy of the log. */
    record Mismatch(RemoteSegment segment, Difference difference) {}

    private record Compared(long endOffset, Difference difference, boolean isOwnUpload) {}

    private final LeaderEpochs epochs;

    /** By name, because a listing gives an upload another time. */
    private final Map<String, Compared> compared = new HashMap<>();

    Adoption(LeaderEpochs epochs) {
        this.epochs = epochs;
    }

    /** The candidates whose position is in the log, and whose bytes have not been compared yet. */
    List<RemoteSegment> toCompare(List<RemoteSegment> candidates, LogOffsets log) {
        compared.values().removeIf(each -> each.endOffset() <= log.localStart());
        return candidates.stream()
                .filter(each -> !compared.containsKey(each.name()) && log.hasCommitted(each.end(), epochs))
                .toList();
    }

    void compared(RemoteSegment segment, Difference difference) {
        compared.put(segment.name(), new Compared(segment.endOffset(), difference, false));
    }

    void uploaded(RemoteSegment segment) {
        compared.put(segment.name(), new Compared(segment.endOffset(), Difference.NONE, true));
    }

    boolean isOwnUpload(RemoteSegment segment) {
        Compared known = compared.get(segment.name());
        return known != null && known.isOwnUpload();
    }

    /**
     * The gravest mismatch that an upload of this leader would not replace. Without the local records, a later leader
     * could not tell which of the two is right.
     */
    Optional<Mismatch> obstacle(List<RemoteSegment> candidates) {
        return mismatches(candidates)
                .filter(mismatch -> !replaces(epochs.own(), mismatch))
                .max(Comparator.comparing(Mismatch::difference));
    }

    /** The names of the candidates that match the log, and that replace each mismatch at their offsets. */
    Set<String> adopted(List<RemoteSegment> candidates) {
        List<Mismatch> mismatches = mismatches(candidates).toList();
        return candidates.stream()
                .filter(each -> mismatches.stream()
                        .allMatch(other -> !each.overlaps(other.segment()) || replaces(each.uploaderEpoch(), other)))
                .map(RemoteSegment::name)
                .collect(Collectors.toSet());
    }

    /** A candidate that was not compared ends at a position that the log does not have. */
    private Stream<Mismatch> mismatches(List<RemoteSegment> candidates) {
        return candidates.stream()
                .map(each -> {
                    Compared known = compared.get(each.name());
                    return new Mismatch(each, known == null ? Difference.EPOCH : known.difference());
                })
                .filter(mismatch -> mismatch.difference() != Difference.NONE);
    }

    /** Whether the path prefers an upload in this epoch (rule U3). Only a forced recovery gives up a history. */
    private static boolean replaces(int uploaderEpoch, Mismatch mismatch) {
        return mismatch.difference().isOfTwoHistories()
                ? Position.recoveriesBefore(uploaderEpoch) > mismatch.segment().recoveries()
                : uploaderEpoch > mismatch.segment().uploaderEpoch();
    }
}
