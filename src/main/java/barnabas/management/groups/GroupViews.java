package barnabas.management.groups;

import barnabas.metadata.TopicImage;
import barnabas.queue.OffsetRange;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The responses on consumer groups and share groups. Renaming a component renames a JSON field, and breaks clients. */
public final class GroupViews {

    private GroupViews() {}

    /**
     * The groups of all brokers, in order of their names. {@code incomplete} is true while a broker does not
     * answer, or is still loading its groups. The next page begins after {@code next}.
     */
    public record Groups(
            List<GroupSummary> groups,
            boolean incomplete,
            @Nullable String next) {}

    /**
     * The lags and {@code topics} are null unless the request asks for them. {@code lagRecords} is the sum over the
     * topics, and {@code lagSeconds} the highest figure. Each is also null if it is unknown for one partition.
     */
    public record GroupSummary(
            String name,
            String type,
            String state,
            int members,
            @Nullable Long lagRecords,
            @Nullable Double lagSeconds,
            @Nullable List<TopicLag> topics) {
        public static GroupSummary withoutLag(String name, String type, String state, int members) {
            return new GroupSummary(name, type, state, members, null, null, null);
        }

        GroupSummary withLags(List<TopicLag> lags) {
            TopicLag all = lags.stream().reduce(new TopicLag("", 0L, 0.0), TopicLag::plus);
            return new GroupSummary(name, type, state, members, all.lagRecords(), all.lagSeconds(), lags);
        }
    }

    /** The lag of a group in all partitions of a topic, as in {@link GroupSummary}. */
    public record TopicLag(
            String topic,
            @Nullable Long lagRecords,
            @Nullable Double lagSeconds) {
        TopicLag plus(TopicLag other) {
            return new TopicLag(
                    topic,
                    lagRecords == null || other.lagRecords == null ? null : lagRecords + other.lagRecords,
                    lagSeconds == null || other.lagSeconds == null ? null : Math.max(lagSeconds, other.lagSeconds));
        }
    }

    /** {@code protocol} is the one that the members have agreed on, and is empty until then. A share group has {@code share} in place of {@code offsets}. */
    public record Group(
            String name,
            String type,
            String state,
            int generation,
            String protocol,
            List<GroupMember> members,
            List<GroupOffset> offsets,
            List<GroupRebalance> rebalances,
            @Nullable Share share) {
        Group with(List<GroupOffset> other) {
            return new Group(name, type, state, generation, protocol, members, other, rebalances, share);
        }

        Group with(Share other) {
            return new Group(name, type, state, generation, protocol, members, offsets, rebalances, other);
        }
    }

    /** What a share group has done with its partitions (rule Q37). */
    public record Share(@Nullable String deadLetterTopic, List<SharePartition> partitions) {}

    /**
     * {@code start} is the first unfinished offset, and null if the group has not begun here. All that follows is from
     * the partition's leader, and null if that does not answer. {@code oldestSeconds} is 0 if no record is due,
     * and null if the leader had no time to read it.
     * {@code records} is also null while no consumer fetches. {@code expired} counts the offsets that were deleted
     * meanwhile, from {@code start} on. {@code full} and {@code deadLettersBlocked} name the cause of a problem.
     * {@code failed} and {@code failedRanges} are from the coordinator, so they are always known (rule Q40).
     */
    public record SharePartition(
            String topic,
            String topicId,
            int partition,
            @Nullable Long start,
            @Nullable Long end,
            @Nullable Long lagRecords,
            @Nullable Double oldestSeconds,
            @Nullable ShareRecords records,
            long expired,
            @Nullable String full,
            @Nullable String deadLettersBlocked,
            List<ShareWaiting> waits,
            long failed,
            int failedRanges) {
        public SharePartition {
            waits = Objects.requireNonNullElse(waits, List.of()); // an older broker sends none
        }

        static final Comparator<SharePartition> IN_ORDER =
                Comparator.comparing(SharePartition::topic).thenComparingInt(SharePartition::partition);

        static SharePartition withoutStatus(TopicImage topic, int partition, @Nullable Long start) {
            return new SharePartition(
                    topic.name(),
                    topic.id().toString(),
                    partition,
                    start,
                    null,
                    null,
                    null,
                    null,
                    0,
                    null,
                    null,
                    List.of(),
                    0,
                    0);
        }

        SharePartition withFailed(List<OffsetRange> ranges, long furtherExpired) {
            return new SharePartition(
                    topic,
                    topicId,
                    partition,
                    start,
                    end,
                    lagRecords,
                    oldestSeconds,
                    records,
                    expired + furtherExpired,
                    full,
                    deadLettersBlocked,
                    waits,
                    ranges.stream().mapToLong(OffsetRange::size).sum() - furtherExpired,
                    ranges.size());
        }

        SharePartition blockedBecause(String cause) {
            return new SharePartition(
                    topic,
                    topicId,
                    partition,
                    start,
                    end,
                    lagRecords,
                    oldestSeconds,
                    records,
                    expired,
                    full,
                    cause,
                    waits,
                    failed,
                    failedRanges);
        }
    }

    /** A {@link barnabas.model.ShareWait}. {@code description} says the same in words. */
    public record ShareWaiting(
            String cause,
            long records,
            long offset,
            @Nullable Long timeMs,
            String description) {}

    /** The lag by state. {@code unread} are the offsets from the cursor on. */
    public record ShareRecords(long unread, long available, long locked, long waiting, long delayed, long dead) {}

    public record GroupMember(
            String id, @Nullable String instanceId, String clientId, String host, List<String> partitions) {}

    /**
     * {@code end} and the lags are from the partition's leader, and null while there is none. {@code lagSeconds} is the
     * age of the first record that is not committed by the group, apart from aborted ones. It is also null if that
     * record does not exist any more. {@code committed} is -1 if the group has no commit, and all records count then.
     */
    public record GroupOffset(
            String topic,
            int partition,
            long committed,
            String metadata,
            @Nullable Long end,
            @Nullable Long lagRecords,
            @Nullable Double lagSeconds) {
        GroupOffset withLag(Lag lag) {
            return new GroupOffset(topic, partition, committed, metadata, lag.end(), lag.records(), lag.seconds());
        }
    }

    /** How far an offset is behind the end of its partition, as in {@link GroupOffset}. */
    public record Lag(
            @Nullable Long end,
            @Nullable Long records,
            @Nullable Double seconds) {
        public static final Lag UNKNOWN = new Lag(null, null, null);
    }

    /**
     * One of the rebalances since the coordinator took over, which are listed oldest first. {@code by} is the member
     * that caused it.
     */
    public record GroupRebalance(String cause, String by, long startedMs, long tookMs, int generation) {}

    /** The new offsets of a group. With {@code dryRun} they were not stored. */
    record Sought(String group, boolean dryRun, List<OffsetMove> partitions) {}

    /** {@code from} is null if the group had no offset. */
    record OffsetMove(String topic, int partition, @Nullable Long from, long to) {}

    record DeletedGroup(String group) {}
}
