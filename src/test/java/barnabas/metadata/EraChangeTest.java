package barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import barnabas.metadata.PartitionImage.Founder;
import barnabas.model.BrokerId;
import barnabas.model.Eras;
import barnabas.model.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The controller's part of rule Y5. The partition has the voters 1, 2 and 3, and moves from broker 3 to broker 4. */
class EraChangeTest {
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final int SECOND_ERA = Eras.firstEpochAfter(Eras.FIRST_MIRRORED);

    private MetadataImage image = Clusters.EMPTY;

    EraChangeTest() {
        IntStream.rangeClosed(1, 4)
                .forEach(broker -> register(broker, voter(broker).directory()));
        PartitionImage partition = PartitionImage.on(image.brokers(), 0, brokers(1, 2, 3), false);
        image = image.replay(new MetadataRecord.TopicCreated(
                        TOPIC,
                        "orders",
                        List.of(partition.inEra(Eras.FIRST_MIRRORED)),
                        Map.of(),
                        new MirroredTopic("old", new Uuid(2, 2)),
                        0))
                .replay(partition.towards(TOPIC, brokers(1, 2, 4), null, true, List.of()));
    }

    private void register(int broker, Uuid directory) {
        image = image.replay(
                new MetadataRecord.BrokerRegistered(new BrokerId(broker), 1, directory, "host", 9092, null));
    }

    private static List<BrokerId> brokers(int... ids) {
        return IntStream.of(ids).mapToObj(BrokerId::new).toList();
    }

    private static Founder voter(int broker) {
        return new Founder(new BrokerId(broker), new Uuid(7, broker));
    }

    private Errors ask(int leaderEpoch, int replicasEpoch, int... voters) {
        Decision<Outcome> decision = EraChange.decide(
                image,
                new MirrorChange.BeginEra(
                        TOPIC,
                        0,
                        leaderEpoch,
                        replicasEpoch,
                        IntStream.of(voters).mapToObj(EraChangeTest::voter).toList()));
        decision.records().forEach(record -> image = image.replay(record));
        return decision.answer().error();
    }

    private boolean isNeeded() {
        return EraChange.isNeeded(image, image.partition(TOPIC, 0));
    }

    @Test
    void eachEraTakesOneStepTowardsTheTarget() {
        assertThat(ask(Eras.FIRST_MIRRORED + 5, 1, 1, 2, 3, 4)).isEqualTo(Errors.NONE);
        assertThat(isNeeded()).isTrue();
        assertThat(ask(SECOND_ERA, 1, 1, 2, 4)).isEqualTo(Errors.NONE);

        assertThat(isNeeded()).isFalse();
        assertThat(image.partition(TOPIC, 0).firstEpochOfEra()).isEqualTo(Eras.firstEpochAfter(SECOND_ERA));
    }

    @Test
    void aBrokerWithAnotherDiskNeedsAnEra() {
        ask(Eras.FIRST_MIRRORED, 1, 1, 2, 3, 4);
        ask(SECOND_ERA, 1, 1, 2, 4);

        register(4, new Uuid(9, 9));

        assertThat(isNeeded()).isTrue();
        assertThat(ask(Eras.firstEpochAfter(SECOND_ERA), 1, 1, 2)).isEqualTo(Errors.NONE);
    }

    @Test
    void twoChangesAtOnceAndStepsAwayFromTheTargetAreRefused() {
        assertThat(ask(Eras.FIRST_MIRRORED, 1, 1, 2, 4)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(ask(Eras.FIRST_MIRRORED, 1, 1, 3)).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void aRequestThatAMoveAnEraOrThePromotionHasOvertakenIsRefused() {
        assertThat(ask(Eras.FIRST_MIRRORED, 0, 1, 2, 3, 4)).isEqualTo(Errors.FENCED_LEADER_EPOCH);

        ask(Eras.FIRST_MIRRORED, 1, 1, 2, 3, 4);
        assertThat(ask(Eras.FIRST_MIRRORED, 1, 1, 2, 4)).isEqualTo(Errors.FENCED_LEADER_EPOCH);

        image = image.replay(new MetadataRecord.TopicsPromoted(List.of(TOPIC)));
        assertThat(ask(Eras.FIRST_PROMOTED, 1, 1, 2, 4)).isEqualTo(Errors.FENCED_LEADER_EPOCH);
    }

    @Test
    void noMirroredEraFollowsTheLast() {
        int lastEra = Eras.firstEpochOf(Eras.FIRST_PROMOTED - 1);
        image = image.replay(new MetadataRecord.EraBegun(TOPIC, 0, lastEra, List.of(voter(1), voter(2), voter(3))));

        assertThat(ask(lastEra, 1, 1, 2, 3, 4)).isEqualTo(Errors.POLICY_VIOLATION);
    }
}
