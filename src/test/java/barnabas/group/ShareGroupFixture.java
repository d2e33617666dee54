package barnabas.group;

import static barnabas.group.GroupsFixture.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import barnabas.model.OpenedShare;
import barnabas.model.ShareState;
import barnabas.model.TopicIdPartition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The members, leaders and operators of one share group. The topics are jobs with two partitions and mail with one. */
final class ShareGroupFixture {
    static final TopicIdPartition JOBS_0 = new TopicIdPartition(SomeTopics.id("jobs"), 0);
    static final TopicIdPartition JOBS_1 = new TopicIdPartition(SomeTopics.id("jobs"), 1);
    static final TopicIdPartition MAIL_0 = new TopicIdPartition(SomeTopics.id("mail"), 0);
    static final SomeTopics TOPICS = new SomeTopics().with("jobs", 2).with("mail", 1);

    final GroupsFixture groups;

    ShareGroupFixture() {
        this(GroupSettings.DEFAULTS);
    }

    ShareGroupFixture(GroupSettings settings) {
        groups = new GroupsFixture(settings).version(1);
        groups.topics = TOPICS;
    }

    static ShareGroupHeartbeatRequestData heartbeat(String member, int epoch, String... topics) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId(member)
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(topics.length == 0 ? null : List.of(topics));
    }

    ShareGroupHeartbeatResponseData send(ShareGroupHeartbeatRequestData heartbeat) {
        return ShareHeartbeats.response(
                groups.ask(ShareHeartbeats.request(heartbeat)).answer(ConsumerGroupHeartbeatResponseData.class));
    }

    ShareGroupHeartbeatResponseData join(String member, String... topics) {
        ShareGroupHeartbeatResponseData joined = send(heartbeat(member, 0, topics));
        assertThat(Errors.forCode(joined.errorCode())).isEqualTo(Errors.NONE);
        return joined;
    }

    void leave(String member) {
        assertThat(send(heartbeat(member, -1)).errorCode()).isZero();
    }

    static Set<TopicIdPartition> assigned(ShareGroupHeartbeatResponseData response) {
        return response.assignment().topicPartitions().stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(number -> new TopicIdPartition(topic.topicId(), number)))
                .collect(Collectors.toSet());
    }

    GroupsFixture.Asked askOpen(TopicIdPartition partition, long initialOffset) {
        return groups.ask(new ShareStateRequest.Open(GROUP, partition, initialOffset));
    }

    Errors openError(TopicIdPartition partition) {
        return askOpen(partition, 0).answer(OpenedShare.class).error();
    }

    ShareState open(TopicIdPartition partition, long initialOffset) {
        OpenedShare opened = askOpen(partition, initialOffset).answer(OpenedShare.class);
        assertThat(opened.error()).isEqualTo(Errors.NONE);
        return opened.state();
    }

    GroupsFixture.Asked askSave(TopicIdPartition partition, ShareState state) {
        return groups.ask(new ShareStateRequest.Save(GROUP, partition, state));
    }

    Errors save(TopicIdPartition partition, ShareState state) {
        return askSave(partition, state).answer(Errors.class);
    }

    /** A save of the leader that has opened a share partition. Its offsets and its head follow from the number. */
    static ShareState saved(ShareState opened, long sequence, @Nullable String base) {
        return new ShareState(
                opened.token(),
                sequence,
                100 * sequence,
                100 * sequence + 9,
                3,
                bytes("head " + sequence),
                base == null ? null : bytes(base));
    }

    static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    Map<TopicIdPartition, ShareState> stored() {
        return groups.view().shares();
    }

    GroupsFixture.Asked reset(String topic, int partition, long offset) {
        AlterShareGroupOffsetsRequestData request = new AlterShareGroupOffsetsRequestData().setGroupId(GROUP);
        request.topics()
                .add(new AlterShareGroupOffsetsRequestTopic()
                        .setTopicName(topic)
                        .setPartitions(List.of(new AlterShareGroupOffsetsRequestPartition()
                                .setPartitionIndex(partition)
                                .setStartOffset(offset))));
        return groups.ask(new GroupRequest.AlterShareOffsets(request));
    }

    GroupsFixture.Asked deleteOffsets(String topic) {
        return groups.ask(new GroupRequest.DeleteShareOffsets(new DeleteShareGroupOffsetsRequestData()
                .setGroupId(GROUP)
                .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName(topic)))));
    }

    GroupsFixture.Asked deleteGroup() {
        return groups.ask(new GroupRequest.Delete(GROUP));
    }
}
