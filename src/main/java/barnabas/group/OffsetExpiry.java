package barnabas.group;

import barnabas.group.GroupRecord.OffsetForgotten;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deletes expired offsets (KIP-211). The offsets of a classic group without members expire when it has been empty for
 * the retention time. Those of a consumer group without members, or of a group that never had any, expire that long
 * after their commit. The group is deleted with its last offset. A group with members keeps the offsets of the topics
 * that it subscribes to. Its other offsets expire that long after their commit. While a transaction commits an offset
 * of a partition, neither that partition's offset nor the group expires (rule X41). Share groups never expire (rule
 * Q5), and neither do the offsets of {@link RedeliveryGroups}.
 */
final class OffsetExpiry {
    static final long CHECK_INTERVAL_MS = 10 * 60 * 1000;

    private OffsetExpiry() {}

    static void expire(Group group, Topics topics, long nowMs, StepBuilder out) {
        boolean stays = group.shareMembers() != null || (RedeliveryGroups.isOne(group.id) && !group.offsets.isEmpty());
        if (group.writes > 0 || stays) {
            return;
        }
        long retentionMs = group.settings().offsetsRetention().toMillis();
        if (group.hasMembers()) {
            expireUnsubscribed(group, retentionMs, nowMs, out);
            return;
        }
        boolean isKnown = group.hadOffsets || group.classic.protocolType() != null || group.consumer != null;
        List<GroupRecord> records = new ArrayList<>();
        group.offsets.forEach((partition, offset) -> {
            // No record says when a consumer group became empty. Kafka does not use that time either.
            long since = group.classic.protocolType() != null
                    ? Math.max(group.classic.stateSinceMs(), offset.committedMs())
                    : offset.committedMs();
            long expires = offset.expireMs() >= 0 ? offset.expireMs() : since + retentionMs;
            if (expires <= nowMs && !group.pending.has(partition)) {
                records.add(new OffsetForgotten(group.id, partition));
            }
        });
        if (isKnown && records.size() == group.offsets.size() && group.pending.isEmpty()) {
            records.addAll(group.tombstones(topics, nowMs));
        }
        if (!records.isEmpty()) {
            out.write(new Write(group.id, true, records, List.of()));
        }
    }

    private static void expireUnsubscribed(Group group, long retentionMs, long nowMs, StepBuilder out) {
        Set<String> subscribed = subscribed(group);
        if (subscribed == null) {
            return;
        }
        List<GroupRecord> records = new ArrayList<>();
        group.offsets.forEach((partition, offset) -> {
            long expires = offset.expireMs() >= 0 ? offset.expireMs() : offset.committedMs() + retentionMs;
            boolean used = subscribed.contains(partition.topic()) || group.pending.has(partition);
            if (expires <= nowMs && !used) {
                records.add(new OffsetForgotten(group.id, partition));
            }
        });
        if (!records.isEmpty()) {
            out.write(new Write(group.id, true, records, List.of()));
        }
    }

    /** The topics that the group subscribes to. Null if they are not known for all members, or are just changing. */
    private static @Nullable Set<String> subscribed(Group group) {
        if (group.consumer != null) {
            return group.consumer.state().topics();
        }
        boolean known = group.classic.state() == ClassicGroup.State.STABLE && Subscriptions.areKnown(group.classic);
        return known ? Subscriptions.topicsOf(group.classic) : null;
    }
}
