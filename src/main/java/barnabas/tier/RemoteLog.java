package barnabas.tier;

import barnabas.model.Eras;
import barnabas.model.LeaderEpochs;
import barnabas.model.Position;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The segments in the store that make up a partition's log (rule U3). Replicas cut their segments differently, uploads
 * of former leaders arrive late, and some are of a history that was lost. So this is a path through a listing: each
 * segment begins at the position where the one before ends, or after a gap. Pure and immutable.
 *
 * @param segments in the order of their offsets
 */
public record RemoteLog(List<RemoteSegment> segments) {

    /** The lost history may have used some of the epochs that a recovery has skipped. */
    private static final int JUMP_MIN = Position.EPOCHS_PER_RECOVERY / 2;

    /** Offsets that the store should have, and has not. */
    public record Gap(long from, long to) {
        @Override
        public String toString() {
            return from + "-" + (to - 1);
        }
    }

    /** The best way to a position: its last segment, and the offset down to which it has no gap. */
    private record Way(RemoteSegment last, long fromOffset) {
        /**
         * A later leader has uploaded the same offsets again only if it could not use the earlier object. After a
         * switch off or a forced recovery, that object can have other records, so it must not even fill a gap.
         */
        static final Comparator<Way> BEST_FIRST = Comparator.<Way>comparingInt(
                        way -> -way.last().generation())
                .thenComparingInt(way -> -way.last().recoveries())
                .thenComparingLong(Way::fromOffset)
                .thenComparingInt(way -> -way.last().uploaderEpoch());
    }

    /** The path that joins a leader's log, and reaches farthest into its committed part. */
    static RemoteLog ofLeader(List<RemoteSegment> listed, LeaderEpochs epochs, LogOffsets log) {
        Position end = epochs.at(log.localStart());
        NavigableMap<Position, Way> ways = ways(withoutThoseAcross(listed, end), log.logStart());
        for (Map.Entry<Position, Way> way : ways.entrySet()) {
            long offset = way.getKey().endOffset();
            if (offset > end.endOffset()
                    && log.hasCommitted(way.getKey(), epochs)
                    && way.getValue().fromOffset() <= log.localStart()) {
                end = way.getKey();
            }
        }
        return walkBack(ways, end, log.logStart());
    }

    /**
     * The local start has moved past segments that a leader had compared with its log. A segment that reaches across
     * it could lead to others below, which nobody can compare any more (rule U32).
     */
    private static List<RemoteSegment> withoutThoseAcross(List<RemoteSegment> listed, Position localStart) {
        long offset = localStart.endOffset();
        return listed.stream().noneMatch(each -> each.end().equals(localStart))
                ? listed
                : listed.stream()
                        .filter(each -> each.endOffset() <= offset || each.baseOffset() >= offset)
                        .toList();
    }

    /** The path to a position, for those who have no log to compare it with (rule U28). */
    static RemoteLog endingAt(Position end, List<RemoteSegment> listed, long logStart) {
        return walkBack(ways(listed, logStart), end, logStart);
    }

    private static NavigableMap<Position, Way> ways(List<RemoteSegment> listed, long logStart) {
        NavigableMap<Position, Way> ways = new TreeMap<>();
        listed.stream()
                .filter(segment -> segment.endOffset() > logStart)
                .sorted(Comparator.comparingLong(RemoteSegment::endOffset))
                .forEach(segment -> {
                    Way before = ways.get(segment.base());
                    long from = before == null ? Math.max(logStart, segment.baseOffset()) : before.fromOffset();
                    ways.merge(segment.end(), new Way(segment, from), BinaryOperator.minBy(Way.BEST_FIRST));
                });
        return ways;
    }

    private static RemoteLog walkBack(NavigableMap<Position, Way> ways, Position end, long logStart) {
        List<RemoteSegment> path = new ArrayList<>();
        Position at = end;
        while (at != null && at.endOffset() > logStart) {
            Way way = ways.get(at);
            if (way != null) {
                path.add(way.last());
            }
            at = way == null ? beforeGap(ways, at) : way.last().base();
        }
        Collections.reverse(path);
        return new RemoteLog(List.copyOf(path));
    }

    /** What lies before a gap with a forced recovery in it may be of the lost history, so it is left out (rule U4). */
    private static @Nullable Position beforeGap(NavigableMap<Position, Way> ways, Position gapEnd) {
        return ways.headMap(gapEnd, false).descendingKeySet().stream()
                .filter(before -> before.endOffset() < gapEnd.endOffset())
                .findFirst()
                .filter(before -> Eras.distance(before.epoch(), gapEnd.epoch()) < JUMP_MIN)
                .orElse(null);
    }

    /** With a segment that begins at {@link #nextUpload}. */
    RemoteLog with(RemoteSegment uploaded) {
        return new RemoteLog(
                Stream.concat(segments.stream(), Stream.of(uploaded)).toList());
    }

    /** Without the segments that end at or below a new log start. */
    RemoteLog from(long logStart) {
        int first = firstEndingAbove(logStart);
        return first == 0 ? this : new RemoteLog(List.copyOf(segments.subList(first, segments.size())));
    }

    /** With a gap in place of each of these segments. */
    RemoteLog without(Set<RemoteSegment> leftOut) {
        return new RemoteLog(
                segments.stream().filter(each -> !leftOut.contains(each)).toList());
    }

    /** The segments that share offsets with another one. */
    List<RemoteSegment> overlapping(RemoteSegment other) {
        return segments.subList(firstEndingAbove(other.baseOffset()), segments.size()).stream()
                .takeWhile(other::overlaps)
                .toList();
    }

    /** The segment that contains an offset; null in a gap. */
    @Nullable RemoteSegment at(long offset) {
        int index = firstEndingAbove(offset);
        return index < segments.size() && segments.get(index).baseOffset() <= offset ? segments.get(index) : null;
    }

    private int firstEndingAbove(long offset) {
        int low = 0;
        int high = segments.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).endOffset() > offset) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** The offset after the last segment; 0 if there is none. */
    public long endOffset() {
        return segments.isEmpty() ? 0 : segments.getLast().endOffset();
    }

    /** Where the next upload begins (rule U7). */
    long nextUpload(long localStart) {
        return Math.max(endOffset(), localStart);
    }

    /** The offsets between these two that no segment has. */
    public List<Gap> gaps(long from, long to) {
        List<Gap> gaps = new ArrayList<>();
        long covered = from;
        for (RemoteSegment segment : segments) {
            if (segment.baseOffset() > covered && covered < to) {
                gaps.add(new Gap(covered, Math.min(to, segment.baseOffset())));
            }
            covered = Math.max(covered, segment.endOffset());
        }
        if (covered < to) {
            gaps.add(new Gap(covered, to));
        }
        return gaps;
    }

    /** The size of the batches. */
    public long sizeBytes() {
        return segments.stream().mapToLong(RemoteSegment::batchBytes).sum();
    }

    /** How much of a log is kept. -1 stands for no limit. */
    public record Retention(long bytes, long oldestMs) {}

    /**
     * The log start that retention asks for, over both tiers (rule U17). Bytes that are in both count once.
     *
     * @param localBytes the size of the log on the leader's disk
     * @param localDue where that log would start by the same limits
     * @param hasOnlyMarkers is asked about a segment without a timestamp that would hold up later ones
     */
    public long startDue(
            Retention kept, LogOffsets log, long localBytes, long localDue, Predicate<RemoteSegment> hasOnlyMarkers) {
        List<RemoteSegment> older = from(log.logStart()).segments.stream()
                .filter(each -> each.baseOffset() < log.localStart())
                .toList();
        long left = localBytes
                + older.stream().mapToLong(each -> bytesOnlyHere(each, log)).sum();
        long due = log.logStart();
        for (RemoteSegment segment : older) {
            left -= bytesOnlyHere(segment, log);
            long newestMs = segment.newestMs() < 0 ? segment.storedMs() : segment.newestMs();
            if (newestMs < kept.oldestMs() || (kept.bytes() >= 0 && left >= kept.bytes())) {
                due = Math.min(segment.endOffset(), log.localStart());
            } else if (segment.newestMs() >= 0 || kept.oldestMs() < 0 || !hasOnlyMarkers.test(segment)) {
                return due;
            }
        }
        return localDue > log.localStart() ? localDue : due;
    }

    /**
     * A segment that reaches above the local start is taken for local, so that too much is kept rather than too little.
     */
    private static long bytesOnlyHere(RemoteSegment segment, LogOffsets log) {
        return segment.endOffset() <= log.localStart() ? segment.batchBytes() : 0;
    }
}
