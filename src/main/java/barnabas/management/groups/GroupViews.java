package barnabas.management.groups;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The responses on consumer groups. Renaming a component renames a JSON field, and breaks clients. */
public final class GroupViews {

    private GroupViews() {}

    /**
     * The consumer groups of all brokers, in order of their names. {@code incomplete} is true while a broker does not
     * answer, or is still loading its groups. The next page begins after {@code next}.
     */
    public record Groups(List<GroupSummary> groups, boolean incomplete, @Nullable String next) {}

    public record GroupSummary(String name, String type, String state, int members) {}

    /** {@code protocol} is the one that the members have agreed on, and is empty until then. */
    public record Group(
            String name,
            String type,
            String state,
            int generation,
            String protocol,
            List<GroupMember> members,
            List<GroupOffset> offsets,
            List<GroupRebalance> rebalances) {
        Group with(List<GroupOffset> other) {
            return new Group(name, type, state, generation, protocol, members, other, rebalances);
        }
    }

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
    public record Lag(@Nullable Long end, @Nullable Long records, @Nullable Double seconds) {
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
