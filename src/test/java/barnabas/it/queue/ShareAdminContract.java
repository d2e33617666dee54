package barnabas.it.queue;

import static barnabas.it.queue.Mode.EXPLICIT_BATCHES;
import static barnabas.it.queue.Mode.IMPLICIT_BATCHES;
import static barnabas.it.queue.TestQueue.got;
import static barnabas.it.queue.Worker.deliveries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import barnabas.it.Clients;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Kafka's Admin does with share groups. With its superclasses, this is all that both brokers must pass. */
abstract class ShareAdminContract extends AcknowledgementContract {
    @Test
    void aGroupIsListedAndDescribedWithItsMembers() throws Exception {
        queue.send("a");
        queue.worker(IMPLICIT_BATCHES, Map.of("client.id", "worker", "client.rack", "east"))
                .accept(1);

        ShareGroupDescription group = queue.describe();
        assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
        assertThat(group.targetAssignmentEpoch()).isPositive().isEqualTo(group.groupEpoch());
        assertThat(group.members()).singleElement().satisfies(member -> {
            assertThat(member.clientId()).isEqualTo("worker");
            assertThat(member.host()).isEqualTo("/127.0.0.1");
            assertThat(member.rackId()).contains("east");
            assertThat(member.memberEpoch()).isEqualTo(group.groupEpoch());
            assertThat(member.assignment().topicPartitions()).containsExactly(queue.partition());
        });
        assertThat(list(ListGroupsOptions.forShareGroups()))
                .contains(new GroupListing(
                        queue.name(), Optional.of(GroupType.SHARE), "share", Optional.of(GroupState.STABLE)));
        assertThat(list(ListGroupsOptions.forConsumerGroups()))
                .extracting(GroupListing::groupId)
                .doesNotContain(queue.name());

        leave();
        assertThat(queue.describe().members()).isEmpty();
    }

    @Test
    void theStartIsTheFirstUnfinishedRecordAndTheLagCountsTheUnfinishedOnes() throws Exception {
        queue.send("ACCEPT", "RELEASE", "REJECT", "ACCEPT");
        var records = queue.worker(EXPLICIT_BATCHES).answer(4, record -> AcknowledgeType.valueOf(record.value()));
        // Kafka stores a new start only with its next write.
        long start = records.get(isKafka() ? 0 : 1).offset();
        queue.awaitOffsets(start, 1);

        leave();
        queue.send("e", "f");

        queue.awaitOffsets(start, 3);
    }

    @Test
    void beforeTheFirstAcknowledgementOnlyBarnabasShowsOffsets() throws Exception {
        queue.send("a");
        queue.worker(EXPLICIT_BATCHES).take();

        assertThat(queue.offsets()).hasSize(isKafka() ? 0 : 1);
    }

    @Test
    void aResetDeliversRecordsAgainWithoutTheirAttempts() throws Exception {
        queue.send("ACCEPT", "REJECT", "RELEASE");
        var records = queue.worker(EXPLICIT_BATCHES).answer(3, record -> AcknowledgeType.valueOf(record.value()));
        leave();

        got(queue.reset(queue.partition(), records.get(1).offset()));

        assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(2))).containsExactly("REJECT#1", "RELEASE#1");
    }

    @Test
    void aResetCreatesTheGroup() throws Exception {
        queue.send("a", "b", "c");
        long second = queue.firstOffset() + 1;

        got(queue.reset(queue.partition(), second));

        assertThat(queue.describe().groupState()).isEqualTo(GroupState.EMPTY);
        queue.awaitOffsets(second, 2);
        assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(2))).containsExactly("b#1", "c#1");
    }

    @Test
    void afterItsOffsetsOrTheGroupAreDeletedItBeginsAnew() throws Exception {
        queue.send("a");
        queue.worker(IMPLICIT_BATCHES).accept(1);
        leave();

        got(deleteOffsets(queue.name()));
        assertThat(queue.offsets()).isEmpty();
        assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(1))).containsExactly("a#1");
        leave();

        got(deleteGroup());
        assertThatThrownBy(queue::describe).hasCauseInstanceOf(GroupIdNotFoundException.class);
        queue.set("share.auto.offset.reset", "earliest");
        assertThat(deliveries(queue.worker(IMPLICIT_BATCHES).accept(1))).containsExactly("a#1");
    }

    @Test
    void aGroupWithAMemberCannotBeResetOrDeleted() throws Exception {
        queue.send("a");
        queue.worker(IMPLICIT_BATCHES).accept(1);

        assertFails(queue.reset(queue.partition(), 0), GroupNotEmptyException.class);
        assertFails(deleteOffsets(queue.name()), GroupNotEmptyException.class);
        assertFails(deleteGroup(), GroupNotEmptyException.class);
        queue.assertNothingIsLeft();
    }

    @Test
    void unknownGroupsTopicsAndPartitionsAreRefused() throws Exception {
        assertThatThrownBy(queue::describe).hasCauseInstanceOf(GroupIdNotFoundException.class);
        assertFails(deleteOffsets(queue.name()), GroupIdNotFoundException.class);
        assertFails(deleteGroup(), GroupIdNotFoundException.class);
        assertThat(queue.offsets()).isEmpty();

        got(queue.reset(queue.partition(), 0));
        assertFails(queue.reset(new TopicPartition("unknown", 0), 0), UnknownTopicOrPartitionException.class);
        assertFails(queue.reset(new TopicPartition(queue.name(), 1), 0), UnknownTopicOrPartitionException.class);
        assertFails(deleteOffsets("unknown"), UnknownTopicOrPartitionException.class);
    }

    @Test
    void aShareGroupsNameIsRefusedToConsumers() throws Exception {
        got(queue.reset(queue.partition(), 0));

        assertThatThrownBy(() -> join("classic")).isInstanceOf(InconsistentGroupProtocolException.class);
        assertThatThrownBy(() -> join("consumer")).isInstanceOf(GroupIdNotFoundException.class);
        assertFails(commitAsConsumerGroup(), GroupIdNotFoundException.class);
        assertFails(queue.admin().describeConsumerGroups(List.of(queue.name())).all(), GroupIdNotFoundException.class);
    }

    @Test
    void aConsumerGroupsNameIsRefusedToShareConsumers() throws Exception {
        got(commitAsConsumerGroup());

        assertThatThrownBy(queue.worker(IMPLICIT_BATCHES)::take).isInstanceOf(GroupIdNotFoundException.class);
        assertFails(queue.reset(queue.partition(), 0), GroupIdNotFoundException.class);
        assertThatThrownBy(queue::describe).hasCauseInstanceOf(GroupIdNotFoundException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "share.auto.offset.reset, none",
        "share.auto.offset.reset, by_duration:-PT1H",
        "share.isolation.level, serializable",
        "share.record.lock.duration.ms, 60001",
        "share.delivery.count.limit, 1",
        "share.delivery.count.limit, 11",
        "share.partition.max.record.locks, 99",
        "share.partition.max.record.locks, 4001",
        "share.session.timeout.ms, 60001",
        "share.heartbeat.interval.ms, 15001"
    })
    void aSettingOutsideItsBoundsIsRefused(String setting, String value) {
        assertThatThrownBy(() -> queue.set(setting, value)).hasCauseInstanceOf(InvalidConfigurationException.class);
    }

    private void join(String protocol) {
        try (var consumer =
                new Clients(bootstrap()).consumer(Map.of("group.id", queue.name(), "group.protocol", protocol))) {
            consumer.subscribe(List.of(queue.name()));
            consumer.poll(Duration.ofMinutes(1));
        }
    }

    private void leave() {
        queue.closeWorkers();
        await().until(() -> queue.describe().groupState() == GroupState.EMPTY);
    }

    private Collection<GroupListing> list(ListGroupsOptions options) throws Exception {
        return got(queue.admin().listGroups(options).all());
    }

    private Future<Void> deleteOffsets(String topic) {
        return queue.admin()
                .deleteShareGroupOffsets(queue.name(), Set.of(topic))
                .all();
    }

    private Future<Void> deleteGroup() {
        return queue.admin().deleteShareGroups(List.of(queue.name())).all();
    }

    private Future<Void> commitAsConsumerGroup() {
        return queue.admin()
                .alterConsumerGroupOffsets(queue.name(), Map.of(queue.partition(), new OffsetAndMetadata(0)))
                .all();
    }

    private static void assertFails(Future<?> call, Class<? extends Exception> error) {
        assertThatThrownBy(() -> got(call)).cause().isInstanceOf(error);
    }
}
