package barnabas.cli.group;

import barnabas.cli.common.CommandFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;

/** Reads the offsets of groups. */
final class GroupOffsets {
    private GroupOffsets() {}

    /** The committed offsets; empty if the group does not exist or has committed none. */
    static Map<TopicPartition, Long> committed(Admin admin, String group)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, offset) -> {
                    if (offset != null) {
                        offsets.put(partition, offset.offset());
                    }
                });
        return offsets;
    }

    /** Where a group of either kind continues. For a share group, these are its start offsets. */
    static Map<TopicPartition, Long> positions(Admin admin, String group, boolean share)
            throws ExecutionException, InterruptedException {
        return share ? ShareGroups.startOffsets(admin, group) : committed(admin, group);
    }

    /** @throws CommandFailure if there are none */
    static void requireSome(String group, Map<TopicPartition, Long> offsets) {
        if (offsets.isEmpty()) {
            throw CommandFailure.failed(
                    "Group '" + group + "' has committed no offsets: `barnabas group list` shows the groups.");
        }
    }
}
