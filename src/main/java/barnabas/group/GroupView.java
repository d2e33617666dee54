package barnabas.group;

import barnabas.model.TopicPartition;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;

/**
 * A snapshot of a group, for ListGroups and the management port.
 *
 * @param type Kafka's name of the type: classic or consumer
 * @param state Kafka's name of the state
 * @param generation for a consumer group, its epoch
 * @param protocolType empty if the group has offsets but no members
 */
public record GroupView(
        String id,
        String type,
        String state,
        String protocolType,
        int generation,
        DescribedGroup description,
        Map<TopicPartition, CommittedOffset> offsets,
        List<Rebalance> rebalances) {
    public GroupView {
        offsets = Map.copyOf(offsets);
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
                classic.rebalances.all());
    }

    private static GroupView of(Group group, ConsumerGroup consumer, Topics topics) {
        return new GroupView(
                group.id,
                "consumer",
                consumer.state().stateName(),
                Subscriptions.PROTOCOL_TYPE,
                consumer.state().epoch(),
                ConsumerDescriptions.asClassic(consumer, group.settings().consumer(), topics),
                group.offsets,
                consumer.rebalances.all());
    }
}
