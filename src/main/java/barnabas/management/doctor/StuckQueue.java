package barnabas.management.doctor;

import barnabas.events.Durations;
import barnabas.events.Printable;
import barnabas.input.ShellWords;
import barnabas.model.ShareWait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Says why the records of a share group wait, for {@code barnabas why} and {@code barnabas doctor}. */
public final class StuckQueue {
    /** As for the alert BarnabasQueueLag. */
    private static final double OLD_SECONDS = 300;

    private static final String NO_MEMBERS = "the group has no members: start a consumer, or delete the group";

    /** What is wrong, and what helps. */
    public record Obstacle(String found, String advice) {
        public String lines(String heading) {
            return heading + ": " + found + "\n  -> " + advice + "\n";
        }
    }

    private StuckQueue() {}

    /** For each partition, at most one besides its failed records. Empty if all is well. */
    private static List<Obstacle> obstacles(QueueState queue) {
        List<Obstacle> obstacles = new ArrayList<>();
        for (QueueState.Partition partition : queue.partitions()) {
            Obstacle obstacle = obstacle(queue, partition);
            if (obstacle != null) {
                obstacles.add(obstacle);
            }
            if (partition.failed() > 0) {
                obstacles.add(new Obstacle(
                        partition.failed() + " records of " + partition.name() + " have failed in all their attempts",
                        "mend the cause, and send them back with `barnabas group redeliver "
                                + ShellWords.last(queue.group()) + "`; --discard forgets them"));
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
        for (QueueState.Wait wait : partition.waits()) {
            if (wait.cause() == ShareWait.Cause.FUTURE_TIMESTAMP) {
                return explain(partition, wait);
            }
        }
        Double seconds = partition.oldestSeconds();
        return seconds == null || seconds <= OLD_SECONDS
                ? null
                : new Obstacle(
                        "a record of " + name + " has been due for " + Durations.rounded(Math.round(seconds * 1000)),
                        adviceOnOldRecord(queue.members(), partition));
    }

    private static String adviceOnOldRecord(int members, QueueState.Partition partition) {
        QueueState.Records records = partition.records();
        if (members == 0) {
            return NO_MEMBERS;
        }
        for (QueueState.Wait wait : partition.waits()) {
            // Delayed records are not due, so they do not explain an old one.
            if (wait.cause() != ShareWait.Cause.HEADER_DELAY && wait.cause() != ShareWait.Cause.GROUP_DELAY) {
                return advice(wait.cause());
            }
        }
        if (records == null) {
            return "no member fetches this partition: check the subscriptions and the ACLs of the consumers";
        }
        if (records.waiting() > records.locked()) {
            return advice(ShareWait.Cause.BACK_OFF);
        }
        return records.locked() > 0
                ? "the consumers are slow, or keep renewing a lock: add members, or see their log"
                : "no record is locked: check that the consumers still poll";
    }

    /** What records wait for at this moment. That may be as intended, so it is no problem yet. */
    private static List<Obstacle> waits(QueueState queue) {
        List<Obstacle> waits = new ArrayList<>();
        for (QueueState.Partition partition : queue.partitions()) {
            if (queue.members() == 0
                    && Objects.requireNonNullElse(partition.lag(), 0L) > 0
                    && obstacle(queue, partition) == null) {
                waits.add(new Obstacle("nobody fetches the records of " + partition.name(), NO_MEMBERS));
            }
            partition.waits().forEach(wait -> waits.add(explain(partition, wait)));
        }
        waits.removeAll(Set.copyOf(obstacles(queue)));
        return waits;
    }

    private static Obstacle explain(QueueState.Partition partition, QueueState.Wait wait) {
        return new Obstacle("in " + partition.name() + ", " + wait.description(), advice(wait.cause()));
    }

    private static String advice(ShareWait.Cause cause) {
        return switch (cause) {
            case LOCKS ->
                "the consumers hold all locks: let them fetch less," + " or raise share.partition.max.record.locks";
            case KEY -> "the group has barnabas.share.order=key: the key goes on when its first record is finished";
            case LAST_DELIVERY -> "a last delivery needs a consumer that has finished its other records";
            case BACK_OFF -> "records fail and wait for their back-off: see the log of the consumers";
            case HEADER_DELAY -> "their producers have delayed them; barnabas.share.delay.headers=false makes all due";
            case GROUP_DELAY -> "the group has barnabas.share.delay.ms";
            case FUTURE_TIMESTAMP ->
                "barnabas.share.delay.ms counts from the timestamp: set it to 0 until that record"
                        + " is delivered, and give the topic message.timestamp.type=LogAppendTime";
            case TRANSACTION ->
                "the group reads only committed records: `barnabas why` with the partition"
                        + " names the open transaction";
        };
    }

    /** The state of the group in one line, then its obstacles, and then what records wait for. */
    public static String text(QueueState queue) {
        StringBuilder text = new StringBuilder(
                "Share group " + Printable.of(queue.group()) + " has " + queue.members() + " members, and "
                        + describeLag(queue) + " in " + queue.partitions().size() + " partitions.\n");
        summaries(queue).forEach(each -> text.append(each.lines("Problem")));
        summarize(waits(queue)).forEach(each -> text.append(each.lines("Waiting")));
        return text.toString();
    }

    private static String describeLag(QueueState queue) {
        long lag = queue.partitions().stream()
                .mapToLong(each -> Objects.requireNonNullElse(each.lag(), 0L))
                .sum();
        if (queue.partitions().stream().anyMatch(each -> each.start() != null && each.lag() == null)) {
            return lag == 0 ? "an unknown lag" : "a lag of at least " + lag + " records";
        }
        return "a lag of " + lag + " records";
    }

    /** Empty if all is well. */
    static List<Obstacle> summaries(QueueState queue) {
        return summarize(obstacles(queue));
    }

    /** Obstacles with the same remedy in one printable sentence, because a group may have hundreds of partitions. */
    private static List<Obstacle> summarize(List<Obstacle> obstacles) {
        Map<String, List<Obstacle>> alike = new LinkedHashMap<>();
        obstacles.forEach(obstacle -> alike.computeIfAbsent(obstacle.advice(), first -> new ArrayList<>())
                .add(obstacle));
        return alike.values().stream()
                .map(all -> new Obstacle(
                        Printable.of(all.get(0).found())
                                + (all.size() == 1 ? "" : "; likewise in " + (all.size() - 1) + " more partitions"),
                        all.get(0).advice()))
                .toList();
    }
}
