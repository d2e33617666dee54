package barnabas.tier;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Sorts the segments of a partition's folder into histories, without a log to compare them with (rule U29). */
final class Histories {
    /** Compares two segments that overlap. It may block. */
    @FunctionalInterface
    interface Comparison {
        Difference between(RemoteSegment one, RemoteSegment other) throws IOException;
    }

    /** An epoch alone does not say which is older, because an older copy of a broker uses epochs again. */
    private static final Comparator<RemoteSegment> OLDEST_FIRST = Comparator.comparingInt(RemoteSegment::recoveries)
            .thenComparingLong(RemoteSegment::storedMs)
            .thenComparing(RemoteSegment::end);

    private final List<RemoteSegment> segments;
    private final long logStart;
    private final Comparison comparison;

    Histories(List<RemoteSegment> listed, long logStart, Comparison comparison) {
        this.segments = listed.stream()
                .filter(each -> each.endOffset() > logStart)
                .sorted(Comparator.comparing(RemoteSegment::end).reversed())
                .toList();
        this.logStart = logStart;
        this.comparison = comparison;
    }

    /** A path for each history, the oldest first. Without segments, there is one empty path. */
    List<RemoteLog> paths() throws IOException {
        List<RemoteLog> paths = new ArrayList<>();
        for (RemoteSegment segment : segments) {
            if (containing(segment, paths).isEmpty()) {
                paths.add(pathTo(segment));
            }
        }
        paths.sort(Comparator.comparing(Histories::last, OLDEST_FIRST));
        return paths.isEmpty() ? List.of(new RemoteLog(List.of())) : paths;
    }

    /** The segments that belong to this path's history and to no other, in the order of their offsets. */
    List<RemoteSegment> exclusiveTo(RemoteLog path, List<RemoteLog> all) throws IOException {
        List<RemoteSegment> exclusive = new ArrayList<>();
        for (RemoteSegment segment : segments) {
            List<RemoteLog> containing = containing(segment, all);
            if (containing.size() == 1 && last(containing.get(0)).equals(last(path))) {
                exclusive.add(segment);
            }
        }
        exclusive.sort(Comparator.comparingLong(RemoteSegment::baseOffset));
        return exclusive;
    }

    /** Whether the newest history has other records than an older one in the same epoch, with no recovery between. */
    boolean hasCollision(List<RemoteLog> paths) throws IOException {
        RemoteLog newest = paths.getLast();
        for (RemoteSegment segment : segments) {
            for (RemoteSegment own : newest.overlapping(segment)) {
                boolean isReplaced = own.recoveries() > segment.recoveries() || own.generation() > segment.generation();
                if (!isReplaced && comparison.between(own, segment) == Difference.BYTES) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Equal batches at the end of a segment show that the batches before are of the same history too. */
    private List<RemoteLog> containing(RemoteSegment segment, List<RemoteLog> paths) throws IOException {
        List<RemoteLog> containing = new ArrayList<>();
        for (RemoteLog path : paths) {
            RemoteSegment there = path.at(segment.endOffset() - 1);
            if (there != null && !comparison.between(there, segment).isOfTwoHistories()) {
                containing.add(path);
            }
        }
        return containing;
    }

    /**
     * Where segments of two histories end at the same position, the path takes the one that was stored last before its
     * own last segment.
     */
    private RemoteLog pathTo(RemoteSegment last) throws IOException {
        List<RemoteSegment> usable = new ArrayList<>();
        for (List<RemoteSegment> rivals : segments.stream()
                .collect(Collectors.groupingBy(RemoteSegment::end))
                .values()) {
            RemoteSegment chosen = rivals.contains(last)
                    ? last
                    : rivals.stream()
                            .filter(each -> OLDEST_FIRST.compare(each, last) <= 0)
                            .max(OLDEST_FIRST)
                            .orElse(rivals.get(0));
            for (RemoteSegment rival : rivals) {
                if (!comparison.between(chosen, rival).isOfTwoHistories()) {
                    usable.add(rival);
                }
            }
        }
        return RemoteLog.endingAt(last.end(), usable, logStart);
    }

    private static RemoteSegment last(RemoteLog path) {
        return path.segments().getLast();
    }
}
