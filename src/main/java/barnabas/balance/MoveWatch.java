package barnabas.balance;

import static java.util.Objects.requireNonNull;

import barnabas.balance.CopyReport.Copy;
import barnabas.balance.MoveProgress.Stall;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.FeatureLevel;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Follows the reassignments under way: how much they have copied, and since when they stand still (rule W15). */
final class MoveWatch {
    private static final long REPORT_EVERY_MS = 1_000;
    private static final long STALLED_MS = 30_000;
    private static final long HUNG_MS = 60_000;

    /** Batches are sent whole. Below this rate, a copy can wait for {@link #STALLED_MS} behind those of the others. */
    private static final long SLOW_BYTES_PER_SECOND = 1 << 20;

    /** A move makes progress when this changes. {@code copies} has the receivers that have reported. */
    private record Position(
            int epoch, @Nullable BrokerId leader, List<BrokerId> receivers, Map<BrokerId, Copy> copies) {}

    private record Since(Position position, long ms) {}

    private final Map<PartitionId, Since> positions = new HashMap<>();

    /** What each move will have copied when it ends. */
    private final Map<PartitionId, Long> expectedBytes = new HashMap<>();

    private Map<BrokerId, CopyReport> reports = Map.of();
    private long reportsDueMs = Long.MIN_VALUE;
    private List<Plan.Moving> moving = List.of();
    private long finishedBytes;

    /** The copies about which each broker is to be asked now. */
    Map<BrokerId, List<TopicIdPartition>> copiesToAskAbout(Observation seen, long nowMs) {
        Map<BrokerId, List<TopicIdPartition>> copies = new HashMap<>();
        if (nowMs >= reportsDueMs && brokersReportCopies(seen)) {
            for (PartitionId id : seen.image().moving()) {
                receivers(seen, id).stream()
                        .filter(seen.reachable()::contains)
                        .forEach(receiver -> copies.computeIfAbsent(receiver, first -> new ArrayList<>())
                                .add(id.topicIdPartition()));
            }
        }
        return copies;
    }

    private static boolean brokersReportCopies(Observation seen) {
        return seen.image().featureLevel() >= FeatureLevel.COPY_PROGRESS;
    }

    void addReports(Map<BrokerId, CopyReport> newest, long nowMs) {
        reports = Map.copyOf(newest);
        reportsDueMs = nowMs + REPORT_EVERY_MS;
    }

    /** A move or a cancellation has begun. A short one may be over before it is observed. */
    void began(Move move) {
        expectedBytes.put(move.partition(), move.bytes());
    }

    void observe(Observation seen, Usage usage, long nowMs) {
        Set<PartitionId> underWay = new HashSet<>(seen.image().moving());
        expectedBytes.forEach((id, bytes) -> finishedBytes += underWay.contains(id) ? 0 : bytes);
        expectedBytes.clear();
        positions.keySet().retainAll(underWay);
        moving = underWay.stream()
                .sorted(Comparator.comparing(PartitionId::topicPartition))
                .map(id -> observe(seen, id, usage, nowMs))
                .toList();
    }

    private Plan.Moving observe(Observation seen, PartitionId id, Usage usage, long nowMs) {
        PartitionImage image = imageOf(seen, id);
        Usage.Partition reported = usage.partitions().get(id.topicIdPartition());
        long bytes = reported == null || added(image).isEmpty() ? 0 : reported.bytes();
        expectedBytes.put(id, bytes);

        Since before = positions.get(id);
        Position position = positionOf(
                seen, id, before == null ? Map.of() : before.position().copies());
        Since since = before != null && before.position().equals(position) ? before : new Since(position, nowMs);
        positions.put(id, since);

        BrokerId leader = position.leader();
        MoveThrottle throttle = leader == null || position.receivers().isEmpty()
                ? null
                : MoveThrottle.of(seen.image(), id, leader, position.receivers(), image.reason() != null);
        Stall stall = stallOf(seen, id, position, throttle, nowMs - since.ms());
        MoveProgress progress =
                new MoveProgress(position.receivers(), meanCopied(image, position, bytes), throttle, stall);
        return new Plan.Moving(id, image.original(), image.target(), bytes, image.reason(), progress);
    }

    /** A receiver that has not answered keeps its {@code former} copy, or each missed answer would count as progress. */
    private Position positionOf(Observation seen, PartitionId id, Map<BrokerId, Copy> former) {
        List<BrokerId> receivers = receivers(seen, id);
        Map<BrokerId, Copy> copies = new TreeMap<>();
        for (BrokerId receiver : receivers) {
            CopyReport report = reports.get(receiver);
            Copy copy = report == null ? former.get(receiver) : report.copies().get(id.topicIdPartition());
            if (copy != null) {
                copies.put(receiver, copy);
            }
        }
        return new Position(imageOf(seen, id).epoch(), seen.leader(id), receivers, copies);
    }

    private static long meanCopied(PartitionImage image, Position position, long bytes) {
        int added = added(image).size();
        long complete = (added - position.receivers().size()) * bytes;
        long partial = position.copies().values().stream()
                .mapToLong(copy -> Math.min(bytes, copy.bytes()))
                .sum();
        return (complete + partial) / Math.max(1, added);
    }

    /** Null if the move makes progress, or may do so without this controller's knowledge. */
    private @Nullable Stall stallOf(
            Observation seen, PartitionId id, Position position, @Nullable MoveThrottle throttle, long stillMs) {
        if (stillMs < STALLED_MS) {
            return null;
        }
        String lead = "its move has made no progress for " + Amounts.time(stillMs) + ": ";
        String obstacle = obstacle(seen, id, position);
        if (obstacle != null) {
            return new Stall(lead + obstacle, false);
        }
        if (position.copies().size() < position.receivers().size()) {
            return null;
        }
        BrokerId receiver = position.receivers().get(0);
        if (Copy.NOT_OPEN.equals(position.copies().get(receiver))) {
            return new Stall(lead + "broker " + receiver + " has not opened the replica", stillMs >= HUNG_MS);
        }
        if (throttle != null && throttle.bytesPerSecond() < SLOW_BYTES_PER_SECOND) {
            return new Stall(lead + "it is throttled by " + throttle.describe(), false);
        }
        return new Stall(
                lead + "broker " + receiver + " stores nothing from broker " + position.leader(), stillMs >= HUNG_MS);
    }

    /** What keeps the move from ending, whatever the receivers report; null if they should be copying. */
    private @Nullable String obstacle(Observation seen, PartitionId id, Position position) {
        if (position.leader() == null) {
            return "it has no leader";
        }
        if (position.receivers().isEmpty()) {
            return imageOf(seen, id).target().stream()
                    .filter(replica -> !seen.inSync(id).contains(replica))
                    .findFirst()
                    .map(replica -> "the old replica stays until broker " + replica + " is back or replaced")
                    .orElse("its leader has not completed the change of the voters");
        }
        for (BrokerId receiver : position.receivers()) {
            if (!seen.reachable().contains(receiver)) {
                return "broker " + receiver + " is offline";
            }
            if (brokersReportCopies(seen) && !reports.containsKey(receiver)) {
                return "broker " + receiver + " does not answer the controller";
            }
        }
        return null;
    }

    private static List<BrokerId> receivers(Observation seen, PartitionId id) {
        Set<BrokerId> inSync = seen.inSync(id);
        return added(imageOf(seen, id)).stream()
                .filter(broker -> !inSync.contains(broker))
                .toList();
    }

    private static List<BrokerId> added(PartitionImage image) {
        return image.target().stream().filter(image.adding()::contains).toList();
    }

    private static PartitionImage imageOf(Observation seen, PartitionId id) {
        return requireNonNull(seen.image().partition(id.topicId(), id.partition()));
    }

    List<Plan.Moving> moving() {
        return moving;
    }

    /** By the moves under way, and by those that have ended since {@link #resetCopiedBytes}. */
    long copiedBytes() {
        return finishedBytes
                + moving.stream()
                        .mapToLong(move -> move.progress().copiedBytes())
                        .sum();
    }

    void resetCopiedBytes() {
        finishedBytes = 0;
    }
}
