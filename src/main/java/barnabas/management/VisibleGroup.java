package barnabas.management;

import barnabas.access.Permissions;
import org.apache.kafka.common.resource.ResourceType;

/** Removes the topics that a visitor may not describe from a consumer group. */
final class VisibleGroup {
    private VisibleGroup() {}

    static Views.Group of(Visitor visitor, Views.Group group) {
        // Such a visitor finds the same causes in the events.
        boolean withReasons = visitor.mayDescribe(ResourceType.CLUSTER, Permissions.CLUSTER);
        return new Views.Group(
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
                                .toList());
    }

    private static Views.GroupMember of(Visitor visitor, Views.GroupMember member) {
        return new Views.GroupMember(
                member.id(),
                member.instanceId(),
                member.clientId(),
                member.host(),
                member.partitions().stream()
                        .filter(visitor::mayDescribePartition)
                        .toList());
    }

    /** After a colon, a cause has the member's own reason (KIP-800). Java's consumers name their topics in it. */
    private static Views.GroupRebalance withoutReason(Views.GroupRebalance rebalance) {
        return new Views.GroupRebalance(
                rebalance.cause().split(": ", 2)[0],
                rebalance.by(),
                rebalance.startedMs(),
                rebalance.tookMs(),
                rebalance.generation());
    }
}
