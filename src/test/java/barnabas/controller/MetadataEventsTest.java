package barnabas.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import barnabas.events.Event;
import barnabas.events.EventKind;
import barnabas.metadata.BalancerMove;
import barnabas.metadata.BalancerMoves;
import barnabas.metadata.MetadataImage;
import barnabas.metadata.MetadataRecord;
import barnabas.metadata.MetadataRecord.GroupConfigChanged;
import barnabas.metadata.MoveReason;
import barnabas.metadata.PartitionImage;
import barnabas.model.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MetadataEventsTest {
    @Test
    void aConfigurationChangeOfAGroupIsReportedForTheGroup() {
        List<Event> events = MetadataEvents.changes(
                new ControllerRequest.ChangeConfigs(List.of(), false),
                null,
                List.of(new GroupConfigChanged("billing", Map.of("consumer.session.timeout.ms", "50000"))),
                MetadataImage.EMPTY,
                7);

        assertThat(events)
                .containsExactly(Event.of(EventKind.CONFIG_CHANGED, 7, "requested by a client (AlterConfigs)")
                        .ofGroup("billing")
                        .with("keys", "consumer.session.timeout.ms"));
    }

    @Test
    void aMoveOfTheBalancerHasItsReasonAsTheCauseAndAnotherOrderHasNoEvent() {
        Uuid id = new Uuid(1, 1);
        MetadataImage image = MetadataImage.EMPTY
                .replay(new MetadataRecord.FeatureLevelRaised(3))
                .replay(new MetadataRecord.TopicCreated(
                        id,
                        "orders",
                        List.of(new PartitionImage(0, brokers(1, 2)), new PartitionImage(1, brokers(1, 2))),
                        Map.of()))
                .replay(new MetadataRecord.BrokerRegistered(new BrokerId(3), 1, id, "host", 9092, null));
        List<BalancerMove> moves = List.of(
                new BalancerMove(id, 0, 0, brokers(1, 2), brokers(2, 1), MoveReason.LEADER_COUNT, "many"),
                new BalancerMove(id, 1, 0, brokers(1, 2), brokers(3, 2), MoveReason.REPLICA_COUNT, "broker 3 has 0"),
                new BalancerMove(
                        Uuid.METADATA_TOPIC_ID, 0, 0, brokers(1), brokers(3), MoveReason.BROKER_GONE, "for long"));
        List<MetadataRecord> records =
                new BalancerMoves(image, brokers(1)).decide(moves).records();
        MetadataRecord ended = new MetadataRecord.PartitionReassigned(id, 1, brokers(3, 2), List.of(), List.of());

        assertThat(MetadataEvents.changes(new ControllerRequest.MoveReplicas(moves), null, records, image, 7))
                .extracting(Event::kind, Event::cause)
                .containsExactly(
                        tuple(EventKind.REPLICAS_MOVED, "replica-count: broker 3 has 0"),
                        tuple(EventKind.METADATA_VOTERS_CHANGED, "broker-gone: for long"));
        assertThat(MetadataEvents.changes(new ControllerRequest.MoveReplicas(moves), null, records, image, 7)
                        .get(0)
                        .details())
                .containsEntry("from", "[1, 2]")
                .containsEntry("target", "[3, 2]");
        assertThat(MetadataEvents.changes(
                        new ControllerRequest.EndReassignments(List.of()),
                        null,
                        List.of(ended),
                        image.replay(records.get(1)),
                        8))
                .extracting(Event::cause)
                .containsExactly("replica-count: the reassignment is complete");
    }

    private static List<BrokerId> brokers(int... ids) {
        return IntStream.of(ids).mapToObj(BrokerId::new).toList();
    }
}
