package barnabas.tier;

import barnabas.model.LeaderEpochs;
import barnabas.model.Position;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the segments below the local start for which the store also has other records in the same epoch (rule U33). The
 * leader has nothing to compare them with, so it serves neither. Thread-safe.
 */
final class Collisions {
    private final SegmentComparison comparison;
    private final LeaderEpochs epochs;

    Collisions(SegmentComparison comparison, LeaderEpochs epochs) {
        this.comparison = comparison;
        this.epochs = epochs;
    }

    /** The segments of the path that collide, each with one of its rivals. Blocks. */
    Map<RemoteSegment, RemoteSegment> find(RemoteLog path, List<RemoteSegment> listed, long localStart)
            throws IOException {
        Set<Integer> ofThisLog = recoveriesOf(path);
        Map<RemoteSegment, RemoteSegment> colliding = new HashMap<>();
        for (RemoteSegment rival : listed) {
            for (RemoteSegment own : path.overlapping(rival)) {
                boolean isInDoubt = own.endOffset() <= localStart
                        && !colliding.containsKey(own)
                        && !isSettled(own, rival, ofThisLog);
                if (isInDoubt && comparison.between(own, rival) == Difference.BYTES) {
                    colliding.put(own, rival);
                }
            }
        }
        return colliding;
    }

    /** Each forced recovery has appended a batch, and no segment reaches across one. */
    private Set<Integer> recoveriesOf(RemoteLog path) {
        Stream<Integer> remote = path.segments().stream().map(each -> each.end().epoch());
        Stream<Integer> local = Stream.concat(Stream.of(epochs.base().epoch()), epochs.starts().values().stream());
        return Stream.concat(remote, local).map(Position::recoveriesBefore).collect(Collectors.toSet());
    }

    /** Whether a leader of this log has replaced the rival, or the rival is of a recovery that this log lacks. */
    private static boolean isSettled(RemoteSegment own, RemoteSegment rival, Set<Integer> ofThisLog) {
        return ofThisLog.contains(own.recoveries())
                && (own.generation() > rival.generation()
                        || own.recoveries() > rival.recoveries()
                        || !ofThisLog.contains(rival.recoveries()));
    }
}
