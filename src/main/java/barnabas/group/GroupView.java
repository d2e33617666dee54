package barnabas.group;

import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import barnabas.model.TopicPartition;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;

/**
 * A snapshot of a group, for ListGroups and the management port.
 *
 * @param type Kafka's name of the type: classic, consumer or share
 * @param state Kafka's name of the state
 * @param generation for a consumer group or a share group, its epoch
 * @param protocolType empty if the group has offsets but no members
 * @param description has the members. In a share group, their assignments are encoded as those of consumers
 * @param shares the committed state of each share partition whose topic exists. Empty for other types
 */
public record GroupView(
        String id,
        String type,
        String state,
        String protocolType,
        int generation,
        DescribedGroup description,
        Map<TopicPartition, CommittedOffset> offsets,
        Map<TopicIdPartition, ShareState> shares,
        List<Rebalance> rebalances) {
    /** The type and the protocol type of a share group. */
    public static final String SHARE = "share";

    public GroupView {
        offsets = Map.copyOf(offsets);
        shares = Map.copyOf(shares);
    }

    public boolean isShare() {
        return type.equals(SHARE);
    }

    static GroupView of(Group group, Topics topics) {
        if (group.consumer != null) {
            return of(group, group.consumer, topics);
        }
        ClassicGroup classic = group.classic;
        String protocolType = classic.protocolType();
        return new GroupView(
                group.id,
                "classic",
                classic.state().kafkaName,
                protocolType == null ? "" : protocolType,
                classic.generation(),
                ClassicRequests.describe(classic),
                group.offsets,
                Map.of(),
                classic.rebalances.all());
    }

    private static GroupView of(Group group, ConsumerGroup consumer, Topics topics) {
        boolean isShare = group.shareMembers() != null;
        return new GroupView(
                group.id,
                isShare ? SHARE : "consumer",
                consumer.stateName(),
                isShare ? SHARE : Subscriptions.PROTOCOL_TYPE,
                consumer.state().epoch(),
                ConsumerDescriptions.asClassic(consumer, group.settings().consumer(), topics),
                group.offsets,
                group.shareStates(topics),
                consumer.rebalances.all());
    }
}
