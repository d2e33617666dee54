package barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import barnabas.config.TopicConfigs;
import barnabas.consensus.Membership;
import barnabas.consensus.ReplicaId;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.BrokerConfigChanged;
import barnabas.metadata.MetadataRecord.TopicConfigChanged;
import barnabas.metadata.MetadataRecord.TopicCreated;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import barnabas.model.TopicIdPartition;
import barnabas.partition.ReplicaCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which replicas are started and watched, and which messages they get. Probes take the place of replicas. */
class BrokerEntityTest {
    private static final BrokerId ONE = new BrokerId(1);
    private static final BrokerId TWO = new BrokerId(2);
    private static final Uuid TOPIC = new Uuid(3, 3);
    private static final PartitionId METADATA = new PartitionId("__cluster_metadata", 0, Uuid.METADATA_TOPIC_ID);
    private static final PartitionId FIRST = new PartitionId("orders", 0, TOPIC);
    private static final MetadataRecord CREATED = new TopicCreated(
            TOPIC,
            "orders",
            List.of(new PartitionImage(0, List.of(ONE)), new PartitionImage(1, List.of(TWO))),
            Map.of());

    private static final long INCARNATION = 7;

    private record Removed(Uuid topicId, Set<Integer> running) {}

    private final class AtStart implements BrokerEntity.Leftovers {
        @Override
        public List<TopicIdPartition> partitions() {
            return onDisk;
        }

        @Override
        public void markMoved(TopicIdPartition partitionKey) {
            moved.ref().tell(partitionKey);
        }

        @Override
        public void remove(Uuid topicId, Set<Integer> running) {
            removed.ref().tell(new Removed(topicId, running));
        }
    }

    private final ActorTestKit kit = ActorTestKit.create();
    private final ReplicaDirectory directory = new ReplicaDirectory();
    private final MetadataCache cache = Clusters.newCache();
    private final TestProbe<String> started = kit.createTestProbe();
    private final TestProbe<Removed> removed = kit.createTestProbe();
    private final TestProbe<TopicIdPartition> moved = kit.createTestProbe();
    private final List<TopicIdPartition> onDisk = new CopyOnWriteArrayList<>();
    private volatile Duration compactionCheck = Duration.ofHours(1);
    private ActorRef<BrokerEntity.Command> broker;

    @BeforeEach
    void start() {
        broker = kit.spawn(BrokerEntity.create(
                ONE,
                INCARNATION,
                started.ref()::tell,
                directory,
                cache,
                METADATA,
                () -> Membership.NONE,
                topic -> TopicConfigs.settings(topic.configs(), cache.image().configLayers(ONE, Map.of())),
                new AtStart(),
                Duration.ofHours(1),
                () -> compactionCheck));
        started.expectMessage(METADATA.entityId(ONE));
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private void commit(MetadataRecord record) {
        cache.publish(cache.image().replay(record));
        broker.tell(new BrokerEntity.ImageChanged(cache.image()));
    }

    private TestProbe<ReplicaCommand> starts(PartitionId partition) {
        TestProbe<ReplicaCommand> replica = kit.createTestProbe();
        directory.starting(partition, replica.ref());
        return replica;
    }

    @Test
    void onlyReplicasOfThisBrokerAreStarted() {
        starts(METADATA);
        commit(CREATED);
        started.expectMessage(FIRST.entityId(ONE));
        // The replica does not register, so it is started again. The partition of the other broker is never started.
        started.expectMessage(FIRST.entityId(ONE));
    }

    @Test
    void aReplicaThatStopsIsRestarted() {
        starts(METADATA);
        commit(CREATED);
        started.expectMessage(FIRST.entityId(ONE));
        starts(FIRST).stop();
        started.expectMessage(FIRST.entityId(ONE));
    }

    @Test
    void aStartingReplicaGetsTheNewestSettings() {
        commit(CREATED);
        commit(new TopicConfigChanged(TOPIC, Map.of("max.message.bytes", "777")));
        assertThat(receivedSettings(starts(FIRST))).isEqualTo(777);
    }

    private static int receivedSettings(TestProbe<ReplicaCommand> replica) {
        return replica.expectMessageClass(ReplicaCommand.Reconfigure.class)
                .settings()
                .maxMessageBytes();
    }

    @Test
    void changedSettingsOfTopicOrBrokersReachTheReplicas() {
        commit(CREATED);
        TestProbe<ReplicaCommand> replica = starts(FIRST);
        receivedSettings(replica);
        commit(new BrokerConfigChanged(null, Map.of("message.max.bytes", "555")));
        assertThat(receivedSettings(replica)).isEqualTo(555);
        commit(new BrokerConfigChanged(ONE, Map.of("message.max.bytes", "666")));
        assertThat(receivedSettings(replica)).isEqualTo(666);
        commit(new TopicConfigChanged(TOPIC, Map.of("max.message.bytes", "777")));
        assertThat(receivedSettings(replica)).isEqualTo(777);
    }

    @Test
    void runningReplicasOfADeletedTopicDeleteTheirOwnFiles() {
        starts(METADATA);
        commit(CREATED);
        TestProbe<ReplicaCommand> replica = starts(FIRST);
        receivedSettings(replica);
        delete();
        replica.expectMessageClass(ReplicaCommand.Delete.class);
        removed.expectMessage(new Removed(TOPIC, Set.of(0)));
        started.expectMessage(FIRST.entityId(ONE));
        replica.stop();
        commit(new BrokerConfigChanged(null, Map.of("message.max.bytes", "555")));
        started.expectNoMessage(Duration.ofMillis(50));
    }

    @Test
    void aReplicaThatStartsAfterItsTopicWasDeletedIsDeletedToo() {
        commit(CREATED);
        started.expectMessage(FIRST.entityId(ONE));
        delete();
        removed.expectMessage(new Removed(TOPIC, Set.of(0)));
        starts(FIRST).expectMessageClass(ReplicaCommand.Delete.class);
    }

    @Test
    void filesOfADeletedTopicWithoutARunningReplicaAreDeleted() {
        delete();
        removed.expectMessage(new Removed(TOPIC, Set.of()));
    }

    private void delete() {
        commit(new MetadataRecord.TopicDeleted(TOPIC));
        broker.tell(new BrokerEntity.TopicDeleted(TOPIC));
    }

    private void register(BrokerId broker, long incarnation) {
        commit(new MetadataRecord.BrokerRegistered(
                broker, incarnation, new Uuid(0, broker.value()), "host", 9092, null));
    }

    private void place(BrokerId... replicas) {
        commit(new MetadataRecord.PartitionReassigned(TOPIC, 0, List.of(replicas), List.of(), List.of()));
    }

    /** Rule M4: a replica deletes its files after it was moved. */
    @Test
    void aReplicaThatWasMovedToAnotherBrokerLeaves() {
        register(ONE, INCARNATION);
        register(TWO, 1);
        commit(CREATED);
        TestProbe<ReplicaCommand> replica = starts(FIRST);
        assertThat(replica.expectMessageClass(ReplicaCommand.Retarget.class).voters())
                .extracting(ReplicaId::broker)
                .containsExactly(ONE);
        receivedSettings(replica);
        commit(new MetadataRecord.PartitionReassigned(TOPIC, 0, List.of(TWO, ONE), List.of(TWO), List.of(ONE)));
        assertThat(replica.expectMessageClass(ReplicaCommand.Retarget.class).voters())
                .extracting(ReplicaId::broker)
                .containsExactly(TWO);
        place(TWO);
        assertThat(replica.expectMessageClass(ReplicaCommand.Retarget.class).voters())
                .extracting(ReplicaId::broker)
                .containsExactly(TWO);
        replica.expectMessageClass(ReplicaCommand.Leave.class);
        moved.expectMessage(FIRST.topicIdPartition());
    }

    /** Rule W4: the leader then no longer keeps the old replica while a staying one is dead. */
    @Test
    void aMovingReplicaLearnsOfADrainThatBeginsLater() {
        register(ONE, INCARNATION);
        register(TWO, 1);
        commit(CREATED);
        commit(new MetadataRecord.PartitionReassigned(TOPIC, 0, List.of(TWO, ONE), List.of(TWO), List.of(ONE)));
        TestProbe<ReplicaCommand> replica = starts(FIRST);
        assertThat(replica.expectMessageClass(ReplicaCommand.Retarget.class).draining())
                .isEmpty();
        receivedSettings(replica);

        commit(new BrokerConfigChanged(null, Map.of("barnabas.balance.draining", "1")));

        assertThat(replica.expectMessageClass(ReplicaCommand.Retarget.class).draining())
                .containsExactly(ONE);
    }

    /** Rule M4: a replay from the beginning of the metadata log passes assignments that are outdated. */
    @Test
    void replayingOldReassignmentsMovesAndDeletesNothing() {
        register(ONE, INCARNATION - 1);
        commit(CREATED);
        TestProbe<ReplicaCommand> replica = starts(FIRST);
        receivedSettings(replica);
        place(TWO);
        place(ONE);
        replica.expectNoMessage(Duration.ofMillis(50));
        register(ONE, INCARNATION);
        assertThat(replica.expectMessageClass(ReplicaCommand.Retarget.class).voters())
                .extracting(ReplicaId::broker)
                .containsExactly(ONE);
    }

    @Test
    void aReplicaThatWasMovedWhileItsBrokerWasOfflineIsStartedToLeave() {
        starts(METADATA);
        onDisk.add(FIRST.topicIdPartition());
        commit(CREATED);
        started.expectMessage(FIRST.entityId(ONE));
        place(TWO);
        register(ONE, INCARNATION);
        TestProbe<ReplicaCommand> replica = starts(FIRST);
        replica.expectMessageClass(ReplicaCommand.Leave.class);
    }

    @Test
    void theMetadataReplicaStopsLast() {
        TestProbe<ReplicaCommand> metadata = starts(METADATA);
        commit(CREATED);
        TestProbe<ReplicaCommand> replica = starts(FIRST);
        receivedSettings(replica);
        broker.tell(new BrokerEntity.Stop());
        replica.expectMessageClass(ReplicaCommand.Stop.class);
        metadata.expectNoMessage(Duration.ofMillis(50));
        replica.stop();
        metadata.expectMessageClass(ReplicaCommand.Stop.class);
        metadata.stop();
        started.expectTerminated(broker);
    }

    @Test
    void aRestartedBrokerEntityKnowsTheRunningReplicas() {
        commit(CREATED);
        TestProbe<ReplicaCommand> replica = starts(FIRST);
        receivedSettings(replica);
        kit.stop(broker);
        started.expectMessage(FIRST.entityId(ONE));
        start();
        assertThat(receivedSettings(replica)).isPositive();
        assertThat(cache.image()).isNotEqualTo(Clusters.EMPTY);
    }

    @Test
    void aNewCompactionIntervalTakesEffect() {
        commit(CREATED);
        TestProbe<ReplicaCommand> replica = starts(FIRST);
        receivedSettings(replica);

        compactionCheck = Duration.ofMillis(10);
        commit(new MetadataRecord.BrokerConfigChanged(null, Map.of("log.cleaner.backoff.ms", "10")));

        receivedSettings(replica);
        replica.expectMessageClass(ReplicaCommand.Compact.class);
        replica.expectMessageClass(ReplicaCommand.Compact.class);
    }
}
