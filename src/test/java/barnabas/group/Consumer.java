package barnabas.group;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.TopicIdPartition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a client in a consumer group. It keeps the epoch from the last response, and revokes partitions that are no
 * longer assigned to it.
 */
final class Consumer {
    final String id;
    private final GroupsFixture groups;
    private List<String> topics = List.of("orders");
    private @Nullable String regex;
    private @Nullable String assignor;
    private @Nullable String instanceId;
    private @Nullable String rack;
    int epoch;
    /** From the last response. */
    int heartbeatIntervalMs;

    final Set<TopicIdPartition> owned = new HashSet<>();
    private Set<TopicIdPartition> assigned = Set.of();
    /** Whether the member keeps reading partitions that it must revoke. */
    boolean stubborn;
    /** Whether the response to the last heartbeat was lost. */
    private boolean unsure;

    Consumer(GroupsFixture groups, String id) {
        this.groups = groups;
        this.id = id;
    }

    Consumer topics(String... names) {
        topics = List.of(names);
        return this;
    }

    Consumer regex(String expression) {
        topics = List.of();
        regex = expression;
        return this;
    }

    Consumer assignor(String name) {
        assignor = name;
        return this;
    }

    Consumer rack(String name) {
        rack = name;
        return this;
    }

    Consumer instance(String name) {
        instanceId = name;
        return this;
    }

    /** The request to join, with all fields. */
    ConsumerGroupHeartbeatRequestData joining() {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(GroupsFixture.GROUP)
                .setMemberId(id)
                .setMemberEpoch(0)
                .setInstanceId(instanceId)
                .setRackId(rack)
                .setRebalanceTimeoutMs(GroupsFixture.REBALANCE_MS)
                .setSubscribedTopicNames(topics)
                .setSubscribedTopicRegex(regex)
                .setServerAssignor(assignor)
                .setTopicPartitions(List.of());
    }

    /** Sends a heartbeat with the owned partitions, and applies the response. */
    Errors heartbeat() {
        return tell(epoch == 0 ? joining() : staying());
    }

    ConsumerGroupHeartbeatRequestData staying() {
        return (unsure ? joining() : new ConsumerGroupHeartbeatRequestData())
                .setGroupId(GroupsFixture.GROUP)
                .setMemberId(id)
                .setMemberEpoch(epoch)
                .setInstanceId(instanceId)
                .setTopicPartitions(TopicIdPartition.byTopic(
                        owned,
                        (topic, partitions) ->
                                new TopicPartitions().setTopicId(topic).setPartitions(partitions)));
    }

    Errors tell(ConsumerGroupHeartbeatRequestData request) {
        return take(groups.ask(new GroupRequest.ConsumerHeartbeat(request))
                .answer(ConsumerGroupHeartbeatResponseData.class));
    }

    /**
     * Sends a heartbeat. If there is no response at once, it counts as lost. The next heartbeat has all fields then, as
     * with real clients.
     */
    void heartbeatIfAnswered() {
        GroupsFixture.Asked asked = groups.ask(new GroupRequest.ConsumerHeartbeat(epoch == 0 ? joining() : staying()));
        unsure = !asked.isAnswered();
        if (asked.isAnswered()) {
            take(asked.answer(ConsumerGroupHeartbeatResponseData.class));
        }
    }

    private Errors take(ConsumerGroupHeartbeatResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        if (error == Errors.NONE) {
            unsure = false;
            epoch = answer.memberEpoch();
            heartbeatIntervalMs = answer.heartbeatIntervalMs();
            if (answer.assignment() != null) {
                Set<TopicIdPartition> told = new HashSet<>();
                answer.assignment()
                        .topicPartitions()
                        .forEach(topic -> topic.partitions()
                                .forEach(number -> told.add(new TopicIdPartition(topic.topicId(), number))));
                assigned = told;
            }
            if (!stubborn) {
                owned.retainAll(assigned);
            }
            owned.addAll(assigned);
        } else if (error == Errors.FENCED_MEMBER_EPOCH || error == Errors.UNKNOWN_MEMBER_ID) {
            epoch = 0;
            assigned = Set.of();
            owned.clear();
        }
        return error;
    }

    /** Subscribes to other topics. */
    Errors subscribe(String... names) {
        topics(names);
        return tell(staying().setSubscribedTopicNames(topics));
    }

    Errors leave() {
        return goWith(-1);
    }

    /** Stops a static member that is going to restart. */
    Errors pause() {
        return goWith(CurrentAssignment.LEFT_TEMPORARILY_EPOCH);
    }

    private Errors goWith(int leaving) {
        return leaving(leaving).error();
    }

    /** Leaves the group, and does not wait for the response. */
    GroupsFixture.Asked leaving(int with) {
        GroupsFixture.Asked asked =
                groups.ask(new GroupRequest.ConsumerHeartbeat(staying().setMemberEpoch(with)));
        owned.clear();
        assigned = Set.of();
        epoch = 0;
        return asked;
    }

    /** The partitions of a topic that the member owns. */
    Set<Integer> has(String topic) {
        Uuid topicId = SomeTopics.id(topic);
        Set<Integer> numbers = new TreeSet<>();
        owned.stream().filter(each -> each.topicId().equals(topicId)).forEach(each -> numbers.add(each.partition()));
        return numbers;
    }

    static void settle(Consumer... members) {
        for (int i = 0; i < 10; i++) {
            for (Consumer member : members) {
                assertThat(member.heartbeat()).as(member.id).isEqualTo(Errors.NONE);
            }
        }
    }
}
