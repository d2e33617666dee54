package barnabas.management.groups;

import barnabas.access.Permissions;
import barnabas.management.http.Visitor;
import org.apache.kafka.common.resource.ResourceType;

/** Removes the topics that a visitor may not describe from a group. */
final class VisibleGroup {
    private static final String HIDDEN_CAUSE = "the cause needs DESCRIBE on the dead-letter topic";

    private VisibleGroup() {}

    /** A hidden topic does not count for the lag either. */
    static GroupViews.GroupSummary of(Visitor visitor, GroupViews.GroupSummary group) {
        return group.topics() == null
                ? group
                : group.withLags(group.topics().stream()
                        .filter(lag -> visitor.mayDescribe(ResourceType.TOPIC, lag.topic()))
                        .toList());
    }

    static GroupViews.Group of(Visitor visitor, GroupViews.Group group) {
        // Such a visitor finds the same causes in the events.
        boolean withReasons = visitor.mayDescribe(ResourceType.CLUSTER, Permissions.CLUSTER);
        return new GroupViews.Group(
                group.name(),
                group.type(),
                group.state(),
                group.generation(),
                group.protocol(),
                group.members().stream().map(member -> of(visitor, member)).toList(),
                group.offsets().stream()
                        .filter(offset -> visitor.mayDescribe(ResourceType.TOPIC, offset.topic()))
                        .toList(),
                withReasons
                        ? group.rebalances()
                        : group.rebalances().stream()
                                .map(VisibleGroup::withoutReason)
                                .toList(),
                group.share() == null ? null : of(visitor, group.share()));
    }

    private static GroupViews.Share of(Visitor visitor, GroupViews.Share share) {
        String deadLetterTopic = share.deadLetterTopic();
        boolean hidden = deadLetterTopic != null && !visitor.mayDescribe(ResourceType.TOPIC, deadLetterTopic);
        return new GroupViews.Share(
                hidden ? null : deadLetterTopic,
                share.partitions().stream()
                        .filter(partition -> visitor.mayDescribe(ResourceType.TOPIC, partition.topic()))
                        // The cause names the dead-letter topic.
                        .map(partition -> hidden && partition.deadLettersBlocked() != null
                                ? partition.blockedBecause(HIDDEN_CAUSE)
                                : partition)
                        .toList());
    }

    private static GroupViews.GroupMember of(Visitor visitor, GroupViews.GroupMember member) {
        return new GroupViews.GroupMember(
                member.id(),
                member.instanceId(),
                member.clientId(),
                member.host(),
                member.partitions().stream()
                        .filter(visitor::mayDescribePartition)
                        .toList());
    }

    /** After a colon, a cause has the member's own reason (KIP-800). Java's consumers name their topics in it. */
    private static GroupViews.GroupRebalance withoutReason(GroupViews.GroupRebalance rebalance) {
        return new GroupViews.GroupRebalance(
                rebalance.cause().split(": ", 2)[0],
                rebalance.by(),
                rebalance.startedMs(),
                rebalance.tookMs(),
                rebalance.generation());
    }
}
