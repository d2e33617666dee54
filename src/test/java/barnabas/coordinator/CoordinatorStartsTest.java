package barnabas.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import barnabas.broker.CoordinatorStarts;
import barnabas.metadata.Clusters;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import barnabas.model.PartitionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CoordinatorStartsTest {
    private static final BrokerId SELF = new BrokerId(1);
    private static final Uuid OFFSETS = new Uuid(7, 7);
    private static final PartitionId FIRST = new PartitionId(Topic.GROUP_METADATA_TOPIC_NAME, 0, OFFSETS);
    private static final PartitionId SECOND = new PartitionId(Topic.GROUP_METADATA_TOPIC_NAME, 1, OFFSETS);

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final TestProbe<PartitionId> asked = kit.createTestProbe();
    private final RunningCoordinators coordinators = new RunningCoordinators();
    private final CoordinatorKinds kinds = new CoordinatorKinds(
            Map.of(Topic.GROUP_METADATA_TOPIC_NAME, Counters::new), coordinators, Instant::now, System::nanoTime);

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    @Test
    void aPartitionThatReturnsBeforeItsCoordinatorHasStoppedGetsANewOne() {
        MetadataImage here = Clusters.EMPTY.replay(new MetadataRecord.TopicCreated(
                OFFSETS,
                Topic.GROUP_METADATA_TOPIC_NAME,
                List.of(new PartitionImage(0, List.of(SELF)), new PartitionImage(1, List.of(SELF))),
                Map.of()));
        TestProbe<PartitionCoordinator.Command> first = kit.createTestProbe();
        coordinators.started(FIRST, first.ref());
        ActorRef<CoordinatorStarts.Command> starts =
                kit.spawn(CoordinatorStarts.create(SELF, kinds, asked.ref()::tell));

        starts.tell(new CoordinatorStarts.ImageChanged(here));
        asked.expectMessage(SECOND);
        starts.tell(new CoordinatorStarts.ImageChanged(Clusters.EMPTY));
        first.expectMessageClass(PartitionCoordinator.Stop.class);
        starts.tell(new CoordinatorStarts.ImageChanged(here));
        asked.expectMessage(SECOND);

        coordinators.ended(FIRST, first.ref());
        time.timePasses(Duration.ofSeconds(2));
        assertThat(asked.receiveSeveralMessages(2)).containsExactlyInAnyOrder(FIRST, SECOND);
    }
}
