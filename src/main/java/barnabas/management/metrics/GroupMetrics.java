package barnabas.management.metrics;

import barnabas.group.GroupView;
import barnabas.management.groups.GroupViews;
import java.util.List;

/** Metrics on the consumer groups that this broker coordinates, with the names that kafka_exporter uses. */
final class GroupMetrics {
    private GroupMetrics() {}

    static void add(Families families, List<GroupViews.Group> groups) {
        families.gauge("barnabas_groups", "Groups that this broker coordinates.", groups.size());
        for (GroupViews.Group group : groups) {
            if (group.type().equals(GroupView.SHARE)) {
                families.gauge(
                        "barnabas_share_members",
                        "Members of a share group.",
                        group.members().size(),
                        "group",
                        group.name());
                continue;
            }
            families.gauge(
                    "kafka_consumergroup_members",
                    "Members of a group.",
                    group.members().size(),
                    "consumergroup",
                    group.name());
            group.offsets().forEach(offset -> add(families, group.name(), offset));
        }
    }

    private static void add(Families families, String group, GroupViews.GroupOffset offset) {
        String[] labels = {
            "consumergroup", group, "topic", offset.topic(), "partition", Integer.toString(offset.partition())
        };
        families.gauge(
                "kafka_consumergroup_current_offset", "Committed offset of the group.", offset.committed(), labels);
        if (offset.lagRecords() != null) {
            families.gauge(
                    "kafka_consumergroup_lag",
                    "Records that the group has not committed.",
                    offset.lagRecords(),
                    labels);
        }
        if (offset.lagSeconds() != null) {
            families.gauge(
                    "kafka_consumergroup_lag_seconds",
                    "Age of the first record that the group has not committed.",
                    offset.lagSeconds(),
                    labels);
        }
    }
}
