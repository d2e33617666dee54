package barnabas.it.streams.ordinary;

import static barnabas.it.streams.ordinary.Topic.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.stream.javadsl.Sink;
import akka.testkit.javadsl.TestKit;
import barnabas.client.AutoSubscription;
import barnabas.client.Consumer;
import barnabas.client.Consumer.Control;
import barnabas.client.ConsumerSettings;
import barnabas.client.PartitionAssignmentHandler;
import barnabas.client.RestrictedConsumer;
import barnabas.client.Subscriptions;
import barnabas.client.TopicPartitionsAssigned;
import barnabas.client.TopicPartitionsRevoked;
import barnabas.it.streams.Library;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Programs that follow their partitions with a rebalance listener or an assignment handler. */
final class Rebalances extends Programs {
    Rebalances(Setup setup) {
        super(setup);
    }

    @Case
    void aListenerLearnsWhichPartitionsComeAndGo() throws Exception {
        input.create(2);
        TestKit listener = new TestKit(system());
        read(consumer(), subscription().withRebalanceListener(listener.getRef()));
        TopicPartitionsAssigned assigned =
                listener.expectMsgClass(Duration.ofMinutes(1), TopicPartitionsAssigned.class);
        // Alpakka Kafka has Scala's sets here.
        assertThat(assigned.topicPartitions().size()).isEqualTo(2);
        assertThat(assigned.topicPartitions().contains(input.partition(1))).isTrue();

        read(consumer(), subscription());
        TopicPartitionsRevoked revoked = listener.expectMsgClass(Duration.ofMinutes(1), TopicPartitionsRevoked.class);
        // The classic protocol revokes all partitions, and the consumer protocol only the one that moves.
        assertThat(revoked.topicPartitions().size()).isEqualTo(Library.isAlpakka() ? 2 : 1);
    }

    @Case
    void aHandlerChoosesWhereToBegin() throws Exception {
        input.create(1).write(0, 0, 10);
        group().commit(input.partition(0), 2);
        read(consumer(), subscription().withPartitionAssignmentHandler(new Handler() {
            @Override
            public void onAssign(Set<TopicPartition> assigned, RestrictedConsumer consumer) {
                consumer.endOffsets(assigned).forEach((partition, end) -> consumer.seek(partition, end - 3));
            }
        }));
        awaitProcessed(numbers(7, 10));
    }

    @Case
    void aSlowHandlerCommitsBeforeAnotherMemberTakesOver() throws Exception {
        input.create(2).write(0, 0, 10).write(1, 10, 20);
        read(consumer(), subscription().withPartitionAssignmentHandler(new Handler() {
            @Override
            public void onRevoke(Set<TopicPartition> revoked, RestrictedConsumer consumer) {
                // Long enough for the other member to take over, if the source did not wait for its handler.
                LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
                commitPositions(revoked, consumer);
            }
        }));
        await().until(() -> processed.size() == 20);

        read(consumer(), subscription());
        group().awaitMembers(1, 1);
        input.write(0, 20, 21).write(1, 21, 22);
        await().until(() -> processed.containsAll(List.of("20", "21")));
        assertThat(processed).containsExactlyInAnyOrderElementsOf(numbers(0, 22));
    }

    @Case
    void aHandlerCommitsWhenItsSourceStops() throws Exception {
        input.create(1).write(0, 0, 10);
        Control control = read(consumer(), subscription().withPartitionAssignmentHandler(new Handler() {
            @Override
            public void onStop(Set<TopicPartition> owned, RestrictedConsumer consumer) {
                commitPositions(owned, consumer);
            }
        }));
        awaitProcessed(numbers(0, 10));

        got(control.shutdown());
        group().awaitMembers();
        assertThat(group().committed()).isEqualTo(10);
    }

    @Case
    void aMemberStaysAndReadsNothingWhileItsHandlerBlocks() throws Exception {
        input.create(1).write(0, 0, 10);
        read(consumerWithShortSession(), subscription().withPartitionAssignmentHandler(new Handler() {
            @Override
            public void onAssign(Set<TopicPartition> assigned, RestrictedConsumer consumer) {
                gate.pass();
                consumer.seek(input.partition(0), 5);
            }
        }));
        gate.awaitArrivals(1);
        group().assertThatMembersStayFor(Group.BEYOND_SHORT_SESSION);

        gate.open();
        awaitProcessed(numbers(5, 10));
    }

    private static void commitPositions(Set<TopicPartition> partitions, RestrictedConsumer consumer) {
        consumer.commitSync(partitions.stream()
                .collect(Collectors.toMap(
                        partition -> partition, partition -> new OffsetAndMetadata(consumer.position(partition)))));
    }

    private AutoSubscription subscription() {
        return Subscriptions.topics(input.name());
    }

    private Control read(ConsumerSettings<String, String> settings, AutoSubscription subscription) {
        return Consumer.plainSource(settings, subscription)
                .to(Sink.foreach(record -> processed.add(record.value())))
                .run(system());
    }

    private static class Handler implements PartitionAssignmentHandler {
        @Override
        public void onRevoke(Set<TopicPartition> revoked, RestrictedConsumer consumer) {}

        @Override
        public void onAssign(Set<TopicPartition> assigned, RestrictedConsumer consumer) {}

        @Override
        public void onLost(Set<TopicPartition> lost, RestrictedConsumer consumer) {}

        @Override
        public void onStop(Set<TopicPartition> owned, RestrictedConsumer consumer) {}
    }
}
