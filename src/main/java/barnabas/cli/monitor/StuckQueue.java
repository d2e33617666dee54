package barnabas.cli.monitor;

import barnabas.cli.common.EventLines;
import barnabas.cli.common.QueueState;
import barnabas.events.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Says why the records of a share group wait, for {@code barnabas why} and {@code barnabas doctor}. */
final class StuckQueue {
    /** As for the alert BarnabasQueueLag. */
    private static final double OLD_SECONDS = 300;

    /** What is wrong, and what helps. */
    record Obstacle(String found, String advice) {}

    private StuckQueue() {}

    /** At most one for each partition. Empty if all is well. */
    private static List<Obstacle> obstacles(QueueState queue) {
        List<Obstacle> obstacles = new ArrayList<>();
        for (QueueState.Partition partition : queue.partitions()) {
            Obstacle obstacle = obstacle(queue, partition);
            if (obstacle != null) {
                obstacles.add(obstacle);
            }
        }
        return obstacles;
    }

    private static @Nullable Obstacle obstacle(QueueState queue, QueueState.Partition partition) {
        String name = partition.name();
        if (partition.deadLettersBlocked() != null) {
            return new Obstacle(
                    "dead letters of " + name + " cannot be written: " + partition.deadLettersBlocked(),
                    "repair the dead-letter topic, or name another with `barnabas group config`; no record is lost meanwhile");
        }
        if (partition.full() != null) {
            return new Obstacle(
                    "no further records of " + name + " are taken in: " + partition.full(),
                    "`barnabas group lag` shows what the records wait for; the queue goes on when some are finished");
        }
        if (partition.expired() > 0) {
            return new Obstacle(
                    partition.expired() + " offsets of " + name + " were deleted before the group had finished them",
                    "nobody fetches, and retention does not wait: start a consumer, or delete the group");
        }
        if (partition.start() != null && partition.end() == null) {
            return new Obstacle(
                    "the leader of " + name + " does not answer", "`barnabas why` with the partition shows the reason");
        }
        Double seconds = partition.oldestSeconds();
        return seconds == null || seconds <= OLD_SECONDS
                ? null
                : new Obstacle(
                        "a record of " + name + " has been due for " + EventLines.duration(Math.round(seconds * 1000)),
                        adviceOnOldRecord(queue.members(), partition.records()));
    }

    private static String adviceOnOldRecord(int members, QueueState.@Nullable Records records) {
        if (members == 0) {
            return "the group has no members: start a consumer, or delete the group";
        }
        if (records == null) {
            return "no member fetches this partition: check the subscriptions and the ACLs of the consumers";
        }
        if (records.waiting() > records.locked()) {
            return "records fail and wait for their back-off: see the log of the consumers";
        }
        return records.locked() > 0
                ? "the consumers are slow, or keep renewing a lock: add members, or see their log"
                : "no record is locked: check that the consumers still poll";
    }

    /** The state of the group in one line, and a line for each obstacle. */
    static String text(QueueState queue) {
        long lag = queue.partitions().stream()
                .map(QueueState.Partition::lag)
                .mapToLong(each -> each == null ? 0 : each)
                .sum();
        StringBuilder text = new StringBuilder(
                "Share group " + Printable.of(queue.group()) + " has " + queue.members() + " members, and a lag of "
                        + lag + " records in " + queue.partitions().size() + " partitions.\n");
        summaries(queue).forEach(each -> text.append("Problem: ")
                .append(each.found())
                .append("\n  -> ")
                .append(each.advice())
                .append('\n'));
        return text.toString();
    }

    /** Obstacles with the same remedy in one printable sentence, because a group may have hundreds of partitions. */
    static List<Obstacle> summaries(QueueState queue) {
        Map<String, List<Obstacle>> alike = new LinkedHashMap<>();
        obstacles(queue).forEach(obstacle -> alike.computeIfAbsent(obstacle.advice(), first -> new ArrayList<>())
                .add(obstacle));
        return alike.values().stream()
                .map(all -> new Obstacle(
                        Printable.of(all.get(0).found())
                                + (all.size() == 1 ? "" : "; likewise in " + (all.size() - 1) + " more partitions"),
                        all.get(0).advice()))
                .toList();
    }
}
