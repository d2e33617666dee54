package barnabas.cli.group;

import barnabas.cli.common.CommandFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Reads and resets share groups, for which Kafka's protocol has other requests than for consumer groups. */
final class ShareGroups {
    private ShareGroups() {}

    /** Null if the name is unused or belongs to another kind of group, or if the brokers have no share groups. */
    static @Nullable ShareGroupDescription describe(Admin admin, String group)
            throws ExecutionException, InterruptedException {
        try {
            return admin.describeShareGroups(List.of(group)).all().get().get(group);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException
                    || e.getCause() instanceof UnsupportedVersionException) {
                return null;
            }
            throw e;
        }
    }

    static boolean exists(Admin admin, String group) throws ExecutionException, InterruptedException {
        try {
            return describe(admin, group) != null;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TopicAuthorizationException) {
                return true; // its members read a topic that this user may not describe
            }
            throw e;
        }
    }

    /** The start offset and the lag of each partition in which the group has begun. */
    static Map<TopicPartition, SharePartitionOffsetInfo> offsets(Admin admin, String group)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, SharePartitionOffsetInfo> offsets =
                new HashMap<>(admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(group)
                        .get());
        offsets.values().removeIf(Objects::isNull);
        return offsets;
    }

    static Map<TopicPartition, Long> startOffsets(Admin admin, String group)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> starts = new HashMap<>();
        offsets(admin, group).forEach((partition, info) -> starts.put(partition, info.startOffset()));
        return starts;
    }

    /** Sets the start offsets, and creates the group if there is none (rule Q8). */
    static void reset(Admin admin, String group, Map<TopicPartition, Long> offsets)
            throws ExecutionException, InterruptedException {
        try {
            admin.alterShareGroupOffsets(group, offsets).all().get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupNotEmptyException) {
                throw CommandFailure.failed("The group has members; stop them first.", e);
            }
            throw e;
        }
    }
}
